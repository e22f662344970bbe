"""Tests of which bodies, seat holders and decisions the public site lists."""

import pytest

from association.governance.bodies import public_directory
from association.governance.models import Body, GovernancePage, RegisterEntry, Resolution
from association.governance.register.public_decisions import get_erased_candidate_names, get_public_decisions
from association.governance.search import get_search_entries
from association.people.models import Person
from tests import factories
from tests.association.governance import row_factories
from tests.association.row_factories import create_member, create_membership, create_profile, days_from_today
from tests.public_site import add_page

pytestmark = pytest.mark.django_db


def test_only_published_bodies_in_use_are_listed_and_searched_while_the_page_is_public(site):
    board = row_factories.create_body()
    other = row_factories.create_body()
    row_factories.create_body(published=False)
    row_factories.create_body(in_use=False)
    page = add_page(site.home, GovernancePage(title="Gouvernance", slug="gouvernance"))
    ids = Body.objects.exclude(pk=other.pk).values("pk")
    assert set(public_directory.get_published_bodies()) == {board, other}
    assert [entry.record_id for entry in get_search_entries(ids)] == [board.pk]
    page.view_restrictions.create(restriction_type="login")
    assert not list(get_search_entries(ids))


def test_body_shows_its_current_seats_and_holders_and_only_its_filled_offices():
    board = row_factories.create_body()
    president = row_factories.create_seat(board, office="president")
    vacant = row_factories.create_seat(board, office="treasurer")
    plain = row_factories.create_seat(board)
    holder = row_factories.create_mandate(on=president, end_on=days_from_today(1))
    other = row_factories.create_mandate(on=plain, start_on=days_from_today(0))
    row_factories.create_mandate(on=vacant, end_on=days_from_today(0))
    row_factories.create_mandate(on=vacant, start_on=days_from_today(1))
    row_factories.create_seat(board, end_on=days_from_today(0))
    row_factories.create_seat()
    (public,) = public_directory.build_public_bodies([board])
    assert [(row.seat, row.holder and row.holder.name) for row in public.chairs] == [
        (president, str(holder.person)),
        (vacant, None),
        (plain, str(other.person)),
    ]
    assert [(office, row.name) for office, row in public.offices] == [("president", str(holder.person))]


def test_seat_holder_is_linked_only_to_a_public_profile_and_a_current_member():
    board = row_factories.create_body()
    college = factories.CollegeFactory()
    published = create_profile()
    hospital = create_member(college)
    row_factories.create_mandate(
        published.person, row_factories.create_seat(board, college=college), organisation=hospital
    )
    former = create_membership(college=college, end=0).organisation
    row_factories.create_mandate(
        create_profile(published=False).person,
        row_factories.create_seat(board, college=college),
        organisation=former,
    )
    row_factories.create_mandate(
        on=row_factories.create_seat(board), organisation=factories.OrganisationFactory()
    )
    (public,) = public_directory.build_public_bodies([board])
    links = [(row.holder.profile, row.holder.member) for row in public.chairs]
    assert links == [(published.slug, hospital.slug), ("", ""), ("", "")]
    assert public.chairs[1].holder.organisation == str(former)


def test_decision_is_public_if_its_item_is_once_the_minutes_of_a_publishing_body_are_approved():
    def hold_meeting(**fields):
        meeting = row_factories.create_meeting(
            row_factories.create_body(**{"publishes_decisions": True} | fields), -9, "approved"
        )
        RegisterEntry.objects.create(
            body=meeting.body, meeting=meeting, position=1, year=2030, number=1, record={}
        )
        return meeting

    def decide(meeting, state="adopted", audience="everyone"):
        return row_factories.create_resolution(row_factories.create_item(meeting, audience=audience), state)

    meeting = hold_meeting()
    public = {decide(meeting, state) for state in ("adopted", "rejected", "proclaimed")}
    for state in ("prepared", "withdrawn"):
        decide(meeting, state)
    for audience in ("body", "confidential"):
        decide(meeting, audience=audience)
    decide(row_factories.create_meeting(meeting.body, -5, "drafted"))
    for flag in ("publishes_decisions", "published", "in_use"):
        decide(hold_meeting(**{flag: False}))
    of_another_body = decide(hold_meeting())
    assert set(Resolution.objects.public()) == public | {of_another_body}
    assert set(get_public_decisions(meeting.body)) == public


def test_only_the_names_of_erased_candidates_are_hidden_and_not_those_of_their_lists():
    election = row_factories.create_resolution(state="proclaimed", kind="election")
    options = {}
    for name, source, list_name in (
        ("Anne", "", ""),
        ("Marc", Person.ERASED, ""),
        ("Liste A", Person.ERASED, "A"),
    ):
        candidate = election.candidates.create(
            person=factories.create_person(source=source), list_name=list_name
        )
        options[candidate.pk] = name
    election.ballots.create(opened_at=factories.now(), state="closed", result_sheet={"options": options})
    assert get_erased_candidate_names([election]) == ["Marc"]
