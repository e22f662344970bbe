"""Tests of the « À la date du » filter on memberships, organisations and representatives."""

from datetime import date, timedelta
from urllib.parse import unquote

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.membership.conditions import IS_ACTIVE
from association.membership.models import (
    FoundingText,
    Membership,
    MembershipEvent,
    Signature,
)
from association.membership.rules.lifecycle import (
    DatedEvent,
    EventKind,
    compute_membership_state,
    get_activation_date,
    get_end_date,
)
from association.membership.services.memberships import suspend
from association.questions.question import Group, dump_question
from tests import factories
from tests.examples import few_examples
from tests.factories import REQUIRED_TEXTS
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

FIRST = date(2024, 1, 1)
DAYS = st.integers(0, 30).map(lambda number: FIRST + timedelta(days=number))
KINDS = st.sampled_from(EventKind.values)


def rows(page):
    return list(page.context["object_list"])


def table(page):
    """Return the HTML of the listing's table body, which excludes the filters."""
    return page.text.split("<tbody>")[1].split("</tbody>")[0]


def on(day):
    return {"on": f"{day:%d/%m/%Y}"}


@shared_fixture
def suspended():
    """Return a membership that became active in 2024 and was suspended on 1 June 2026."""
    hospital = factories.OrganisationFactory(display_name="Clinique des Essais")
    membership = factories.create_member(
        hospital, factories.CollegeFactory(name="Cliniques", short_name="Cliniques")
    )
    suspend(membership=membership, on=date(2026, 6, 1), reason="Cotisation")
    return membership


def test_memberships_are_exported_as_of_date(backoffice_client, suspended):
    response = backoffice_client.get("/admin/organisation/", on(date(2026, 5, 31)) | {"export": "csv"})
    assert "Organisations au 2026-05-31.csv" in _filename(response)
    line = response.getvalue().decode("utf-8-sig").splitlines()[1].split(";")
    assert "Actif" in line
    assert line[-1] == "31/05/2026"


def _filename(response):
    return unquote(response.headers["Content-Disposition"])


def test_member_organisations_are_listed_as_of_date(backoffice_client, suspended):
    params = {"question": dump_question(Group([IS_ACTIVE]))}
    assert len(rows(backoffice_client.get("/admin/organisation/", params | on(date(2026, 5, 31))))) == 1
    assert rows(backoffice_client.get("/admin/organisation/", params | on(date(2026, 6, 1)))) == []
    response = backoffice_client.get("/admin/organisation/", on(date(2026, 5, 31)))
    assert rows(response)[0].membership_status == "active"


@few_examples
@given(
    events=st.lists(st.tuples(DAYS, KINDS), max_size=6),
    signatures=st.dictionaries(st.sampled_from(["founding_agreement", "network_charter"]), DAYS),
    day=DAYS,
)
def test_status_on_date_matches_event_replay(db, events, signatures, day):
    """The SQL status matches the Python rule for any events, even sequences that the services reject."""
    Membership.objects.all().delete()
    dated_events = [DatedEvent(kind, when) for when, kind in sorted(events, key=lambda event: event[0])]
    membership = Membership.objects.create(
        organisation=factories.OrganisationFactory(),
        active_from=get_activation_date(dated_events, signatures, REQUIRED_TEXTS),
        ended_on=get_end_date(dated_events),
    )
    for dated_event in dated_events:
        MembershipEvent.objects.create(membership=membership, kind=dated_event.kind, on=dated_event.on)
    row = Membership.objects.with_status(day).get()
    expected = compute_membership_state(dated_events, signatures, day, REQUIRED_TEXTS).status
    assert row.status_on == expected
    assert Membership.objects.active(day).exists() == (expected == "active")


def test_missing_requirements_as_of_date(backoffice_client, db):
    hospital = factories.OrganisationFactory()
    membership = factories.create_member(hospital, factories.CollegeFactory())
    signed = Signature.objects.get(
        membership=membership, text__kind=FoundingText.Kind.NETWORK_CHARTER
    ).signed_on
    MembershipEvent.objects.filter(membership=membership).update(on=signed - timedelta(days=2))
    page = backoffice_client.get("/admin/organisation/", on(signed - timedelta(days=1)) | {"question": "[]"})
    assert "la charte du réseau signée" in table(page)
    assert "la charte du réseau signée" not in table(backoffice_client.get("/admin/organisation/"))


def test_posts_export_as_of_date(backoffice_client):
    first = factories.OrganisationFactory()
    second = factories.OrganisationFactory()
    person = factories.create_person(last_name="Durand")
    factories.create_affiliation(person, first, date(2022, 1, 3), end_on=date(2025, 9, 1))
    factories.create_affiliation(person, second, date(2024, 1, 1))
    url = "/admin/imports/people/export.csv"

    def lines(parameters):
        return backoffice_client.get(url, parameters).content.decode("utf-8-sig").splitlines()[1:]

    assert len(lines({})) == 2
    assert len(lines({"on": "2025-08-31"})) == 2
    assert len(lines({"on": "2025-09-01"})) == 1
    assert second.display_name in lines({"on": "2025-09-01"})[0]
    assert lines({"on": "2021-12-31"}) == []
    assert (
        "people-au-2025-09-01.csv" in backoffice_client.get(url, {"on": "2025-09-01"})["Content-Disposition"]
    )
    assert backoffice_client.get(url, {"on": "2025-02-31"}).status_code == 404
    assert "à la date du" in backoffice_client.get("/admin/imports/people/nouveau/").text
