"""Invalid and out-of-range dates in query strings and forms."""

import pytest
from django.contrib.auth.models import AnonymousUser
from django.core.exceptions import ValidationError
from django.urls import reverse, reverse_lazy
from hypothesis import given
from hypothesis import strategies as st
from wagtail.admin.forms.models import formfield_for_dbfield
from wagtail.models import Page

from association.groups.forms import MeetingForm
from association.membership.backoffice import membership_forms
from association.membership.backoffice.event_forms import LeavingForm
from association.membership.dues.backoffice import dues_actions
from association.membership.representatives.backoffice.representative_actions import EndRepresentativeForm
from association.people.interest_link_forms import InterestLinkForm
from cms.backoffice.fields import (
    IMPLAUSIBLE_DATE_MESSAGE,
    MAX_PLAUSIBLE_DATE,
    MIN_PLAUSIBLE_DATE,
    DateField,
    parse_plausible_date,
)
from cms.site.pages.models import AlertBanner
from tests import factories
from tests.factories import OrganisationFactory
from tests.project.crawl import skip_rendering
from tests.shared_fixtures import shared_fixture

BAD = [
    "9999-12-31",
    "0001-01-01",
    "31/12/9999",
    "2026-02-31",
    "1900-12-31",
    "\x00",
    "²",
    "a" * 5000,
    "9" * 23,
    "9" * 5000,
]
#: List views share one parser, and so do reports. The first of each is tested with every value in BAD, and
#: the others with this subset.
SOME_BAD = ["9999-12-31", "\x00", "²", "9" * 5000]
LISTS = [
    "organisation:index",
    "due:index",
    "group:index",
    "grouprole:index",
    "groupmeeting:index",
    "person:index",
    "mandate:index",
    "meeting:index",
    "ruleset:index",
]
#: The list filters that take the ID of a related record.
CHOICES = ["college", "department", "group", "type", "body", "professions"]
REPORTS = [
    "/admin/groupes/composition/",
    "/admin/groupes/participation/",
    reverse_lazy("members_by_territory"),
]
#: Views whose query string takes search terms, a page number or a choice, but no date.
OTHERS = ["/admin/declarations/", reverse_lazy("due:rates", args=[2026])]


@shared_fixture
def records():
    factories.create_member(factories.OrganisationFactory())
    factories.create_working_group(name="Sein", slug="sein")
    factories.create_person(first_name="Éva", last_name="Durand", email="eva@chu.invalid")


@pytest.fixture
def superuser(client, records):
    client.force_login(factories.UserFactory(is_superuser=True, is_staff=True))
    return client


@pytest.mark.parametrize("name", LISTS)
def test_list_view_handles_any_date_parameter(superuser, name):
    """The lists share their parsing, so only the first gets every value."""
    for bad in BAD if name == LISTS[0] else SOME_BAD[:1]:
        for parameter_names in (["on"], ["q"], ["since", "until", "year", *CHOICES, "p"]):
            with skip_rendering():
                response = superuser.get(reverse(name), dict.fromkeys(parameter_names, bad))
            assert response.status_code in (200, 404), (parameter_names, bad[:10])
        assert superuser.get(reverse(name), {"on": bad, "export": "csv"}).status_code in (200, 302), bad[:10]


@pytest.mark.parametrize("address", [*REPORTS, *OTHERS])
def test_report_handles_any_date_parameter(superuser, address):
    for bad in BAD if address == REPORTS[0] else SOME_BAD:
        for parameter_names in (
            ["le"],
            ["departement"],
            ["q", "etat", "annee", "par", "groupe", "nature", "p"],
        ):
            with skip_rendering():
                response = superuser.get(str(address), dict.fromkeys(parameter_names, bad))
            assert response.status_code in (200, 400, 404), (parameter_names, bad[:10])
        response = superuser.get(str(address), {"le": bad, "export": "csv"})
        assert response.status_code in (200, 400), bad[:10]


@pytest.mark.parametrize("address", REPORTS)
def test_out_of_range_date_shows_error(superuser, address):
    assert IMPLAUSIBLE_DATE_MESSAGE in superuser.get(str(address), {"le": "9999-12-31"}).text


def build_resignation_form(data):
    data = data | {"cause": "resignation"}
    return LeavingForm(data, record=OrganisationFactory(), user=AnonymousUser())


@pytest.mark.parametrize("bad", ["9999-12-31", "0001-01-01", "2201-01-01", "1900-12-31"])
@pytest.mark.parametrize(
    ("form", "field"),
    [
        (MeetingForm, "on"),
        (EndRepresentativeForm, "on"),
        (InterestLinkForm, "start_on"),
        (membership_forms.EffectiveDateForm, "on"),
        (build_resignation_form, "letter_date"),
        (dues_actions.DeadlineForm, "due_on"),
    ],
)
def test_form_rejects_out_of_range_date(db, form, field, bad):
    assert form({field: bad}).errors[field] == [IMPLAUSIBLE_DATE_MESSAGE]


@given(st.dates(MIN_PLAUSIBLE_DATE, MAX_PLAUSIBLE_DATE))
def test_dates_within_three_centuries_are_accepted(day):
    assert DateField().clean(day.isoformat()) == day
    assert parse_plausible_date(day.isoformat()) == day


@given(st.text() | st.dates().map(str))
def test_dates_outside_range_are_rejected(text):
    parsed_date = parse_plausible_date(text)
    assert parsed_date is None or MIN_PLAUSIBLE_DATE <= parsed_date <= MAX_PLAUSIBLE_DATE


@pytest.mark.parametrize("typed", ["01/01/0001 00:00", "9999-12-31T23:59:59-12:00"])
def test_forms_reject_datetimes_that_cannot_be_loaded(typed):
    """Every page loads the banner, so an unreadable date in it would break the whole site."""
    for model, name in ((AlertBanner, "starts_at"), (Page, "go_live_at")):
        with pytest.raises(ValidationError, match="entre 1901 et 2200"):
            formfield_for_dbfield(model._meta.get_field(name)).clean(typed)
