"""Tests that needs, finders, dates and names of tumours lead to their page."""

from datetime import UTC, datetime

import pytest
from wagtail.models import PageViewRestriction

from association.organisations.models import TumourSite
from care.care_services.needs import NEEDS_BY_CODE
from care.models import FacilitiesPage, HelpPage
from cms.site.pages.models import EventIndexPage
from cms.site.search.models import SearchEntry
from knowledge.cancers.models import CancerIndexPage, CancerPage
from knowledge.cancers.tumour_names import get_tumour_names
from tests.cms.site.search.helpers import search_items, search_titles
from tests.public_site import add_event, add_page, publish

pytestmark = pytest.mark.search_index


def test_each_need_is_a_result_while_the_finder_is_public(site, run_on_commit):
    needs = SearchEntry.objects.filter(source="needs")
    with run_on_commit():
        page = publish(site.home, HelpPage(title="Aide", slug="aide"))
    assert {entry.url for entry in needs.all()} == {f"/aide/?pour={code}" for code in NEEDS_BY_CODE}
    assert search_items(q="loyer")[0]["url"] == "/aide/?pour=demarches"
    assert search_items(q="alopécie")[0]["url"] == "/aide/?pour=image"
    assert search_items(q="tumorothèques")[0]["url"] == "/aide/?type=tumorotheques"
    assert search_items(q="figurer")[0]["url"] == "/annuaires/rejoindre/"
    with run_on_commit():
        PageViewRestriction.objects.create(page=page, restriction_type=PageViewRestriction.LOGIN)
    assert not needs.exists()


def test_finder_without_introduction_is_found_by_its_purpose(site, reindex):
    publish(site.home, FacilitiesPage(title="Autorisations", slug="autorisations"))
    reindex()
    assert search_titles(q="curiethérapie") == search_titles(q="choisir hôpital") == ["Autorisations"]


def test_event_is_found_by_its_local_month_and_year(site, reindex):
    agenda = add_page(site.home, EventIndexPage(title="Agenda", slug="agenda"))
    night = datetime(2030, 12, 31, 23, 30, tzinfo=UTC)
    add_event(agenda, starts_at=night, ends_at=night)
    reindex()
    assert search_titles(q="2031") == search_titles(q="janvier") == ["Journée régionale"]


def test_name_of_a_tumour_finds_the_page_of_its_site_or_theme(site, reindex):
    publish(site.home, CancerIndexPage(title="Index", slug="index"))  # It creates the default pages.
    CancerPage.objects.filter(localisation__slug="neurologie").update(localisation=None)
    CancerPage.objects.filter(localisation__slug="hematologie").update(tumour_site=None)
    reindex()
    assert search_titles(q="méningiome") == search_titles(q="glioblastome") == ["Tumeurs du cerveau"]
    assert search_titles(q="lymphome") == search_titles(q="Waldenström") == ["Cancers du sang"]
    assert set(get_tumour_names()) <= set(TumourSite.objects.values_list("code", flat=True))
