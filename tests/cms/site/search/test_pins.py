"""Tests of the results that staff pin for a search."""

import pytest
from django.urls import reverse
from wagtail.contrib.search_promotions.models import Query, SearchPromotion
from wagtail.models import PageViewRestriction

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.site.pages.models import StandardPage
from cms.site.search import failed_searches, pins
from cms.site.search.models import FailedSearch, SearchSettings
from tests.cms.site.search.helpers import get_entry
from tests.public_site import publish


@pytest.fixture
def page(site, run_on_commit):
    with run_on_commit():
        return publish(site.home, StandardPage(title="Vanadium", slug="vanadium"))


def pin(text, title):
    pins.pin_result(text=text, entry=get_entry(title), user=None)


def test_pin_ignores_case_accents_and_punctuation_and_replaces_the_previous_one(page, search_source):
    search_source.put("Dépliant")
    search_source.store()
    failed_searches.add_failed_searches({"l'été, où ?": 2, "l ete ou": 1, "été": 1})
    pin("L’été : où ?", "Vanadium")
    assert pins.get_pinned_id("l'ETE ou") == get_entry("Vanadium").pk
    assert pins.get_pinned_id("été") is None
    assert [search.text for search in FailedSearch.objects.all()] == ["été"]
    pin("l ete ou", "Dépliant")
    assert [pin.entry.title for pin in pins.get_pins()] == ["Dépliant"]
    with pytest.raises(BusinessRuleError, match="au moins un mot"):
        pin("?", "Vanadium")


def test_pin_covers_the_other_forms_of_its_words_unless_they_have_their_own(page, search_source):
    search_source.put("Dépliant")
    search_source.store()
    failed_searches.add_failed_searches({"abstracts": 1})
    pin("abstract", "Vanadium")
    assert not FailedSearch.objects.exists()
    assert pins.get_pinned_id("Abstracts") == get_entry("Vanadium").pk
    assert pins.get_pinned_id("abstracts 2027") is None
    pin("abstracts", "Dépliant")
    assert pins.get_pinned_id("abstracts") == get_entry("Dépliant").pk
    assert pins.get_pinned_id("abstract") == get_entry("Vanadium").pk


@pytest.mark.parametrize(
    "hide",
    [
        lambda page: page.unpublish(),
        lambda page: page.delete(),
        lambda page: PageViewRestriction.objects.create(page=page, restriction_type="login"),
    ],
    ids=["draft", "deleted", "private"],
)
def test_page_that_is_no_longer_public_is_not_shown(page, run_on_commit, hide):
    pin("xylophone", "Vanadium")
    assert pins.get_pinned_id("xylophone")
    with run_on_commit():
        hide(page)
    assert pins.get_pinned_id("xylophone") is None


def test_officer_pins_a_page_from_a_failed_search_then_unpins_it(client, page, create_staff_user):
    client.force_login(create_staff_user(Role.COMMUNICATION_OFFICER))
    failed_searches.add_failed_searches({"xylophone": 3})
    SearchSettings.load()
    settings_url = reverse("wagtailsettings:edit", args=["search", "searchsettings"])
    url = f"{reverse('search_pin')}?q=xylophone"
    assert url in client.get(settings_url, follow=True).text
    assert "Épingler Vanadium" in client.post(url, {"text": "xylophone", "words": "vanadium"}).text
    assert "plus en ligne" in client.post(url, {"text": "xylophone", "entry": 999_999}).text
    assert not Query.objects.exists()

    for text in ("xylophone", "vanadium"):
        client.post(url, {"text": text, "entry": get_entry("Vanadium").pk})
        response = client.get("/recherche/", {"q": text.upper()})
        assert [result["url"] for result in response.context["results"]] == ["/vanadium/"]
        assert "Recommandé" in response.text
        assert "Aucun contenu" not in response.text
        assert not response.context["counts_as_failed"]

    unpin_url = reverse("search_unpin", args=[SearchPromotion.objects.get(description="xylophone").pk])
    assert unpin_url in client.get(settings_url, follow=True).text
    client.post(unpin_url)
    assert client.get("/recherche/", {"q": "xylophone"}).context["results"] == []
