"""Tests of the bulk writes of the membership import, and of their undoing."""

from datetime import date

import pytest

from association.life_events.models import LifeEvent
from association.membership.dues.services.dues import call_due
from association.membership.models import Membership
from association.membership.services.membership_import import (
    MembershipPlan,
    MembershipToUndo,
    find_undo_blockers,
    remove_additions,
    write_memberships,
)
from tests import factories
from tests.association.finance.factories import reload_invoice, set_finance_settings
from tests.association.membership.rows import SINCE, create_due, create_membership, create_term, reload
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
MOVE = date(2022, 1, 1)
END = date(2024, 1, 1)


@shared_fixture
def member():
    membership = create_membership()
    create_term(membership.organisation, "direction@ch.invalid")
    return membership


def events(**days):
    return [{"kind": kind, "on": str(day), "decision": "", "reason": ""} for kind, day in days.items()]


def enter(day, before=""):
    college = factories.CollegeFactory(name=f"Collège {day}")
    return {
        "college": college.pk,
        "start_on": str(day),
        "decision": "",
        "before": before,
        "name": college.name,
    }


def write(membership, **plan):
    [written] = write_memberships(
        [MembershipPlan(membership.organisation_id, membership.pk, **plan)], user=None
    )
    return written


def undo(written):
    return remove_additions(
        [MembershipToUndo(written.membership.pk, written.created, written.snapshot)], user=None
    )


def get_periods(membership):
    return list(membership.college_periods.values_list("start_on", "end_on"))


def test_new_membership_is_written_with_its_history_and_its_undoing_deletes_it_alone(member):
    organisation = factories.OrganisationFactory()
    term = create_term(organisation)
    history = events(application=SINCE, admission=SINCE, resignation=END)
    with record_effects() as effects:
        [written] = write_memberships(
            [MembershipPlan(organisation.pk, events=history, period=enter(SINCE))], user=None
        )
    new = organisation.memberships.get()
    assert (new.status, new.active_from, get_periods(new)) == ("resigned", SINCE, [(SINCE, END)])
    assert [action for action, _ in written.audit_entries] == [f"membership.{row['kind']}" for row in history]
    assert (reload(term).end_on, effects.emails) == (None, [])
    assert [row.is_deleted for row in undo(written)] == [True]
    assert (list(Membership.objects.all()), member.events.count()) == ([member], 2)


def test_end_and_change_of_college_of_a_member_are_written_then_undone(member):
    neighbour = create_membership()
    neighbour.college_periods.update(end_on=END)
    written = write(member, events=events(resignation=END), period=enter(MOVE, before="Hôpitaux"))
    term = member.organisation.representatives.get()
    assert (reload(member).status, get_periods(member)) == ("resigned", [(SINCE, MOVE), (MOVE, END)])
    assert (term.end_on, set(LifeEvent.objects.values_list("kind", flat=True))) == (
        END,
        {"college", "leaving"},
    )
    assert [row.is_deleted for row in undo(written)] == [False]
    assert (reload(member).status, reload(member).updated_at) == ("active", member.updated_at)
    assert (get_periods(member), get_periods(neighbour)) == ([(SINCE, None)], [(SINCE, END)])
    assert reload(term).end_on is None


def test_future_end_of_a_new_membership_is_an_event_that_its_undoing_takes_back():
    organisation = factories.OrganisationFactory()
    history = events(application=SINCE, admission=SINCE, resignation=date(2100, 1, 1))
    [written] = write_memberships(
        [MembershipPlan(organisation.pk, events=history, period=enter(SINCE))], user=None
    )
    assert (LifeEvent.objects.get().state, written.membership.ended_on) == ("planned", date(2100, 1, 1))
    undo(written)
    assert (LifeEvent.objects.get().state, organisation.memberships.exists()) == ("cancelled", False)


def test_undone_end_reopens_the_last_college_only(member):
    member.college_periods.update(end_on=MOVE)
    member.college_periods.create(college=factories.CollegeFactory(), start_on=MOVE)
    written = write(member, events=events(resignation=END))
    assert get_periods(member) == [(SINCE, MOVE), (MOVE, END)]
    undo(written)
    assert get_periods(member) == [(SINCE, MOVE), (MOVE, None)]


def test_member_without_a_current_college_enters_one_and_keeps_its_representative(member):
    member.college_periods.update(end_on=MOVE)
    write(member, period=enter(END))
    assert get_periods(member) == [(SINCE, MOVE), (END, None)]
    assert member.organisation.representatives.get().end_on is None


def test_event_of_a_running_membership_leaves_its_college_open_and_a_former_one_may_have_none(member):
    former = create_membership()
    former.college_periods.update(end_on=MOVE)
    for membership, kind in ((member, "suspension"), (former, "resignation")):
        assert write(membership, events=events(**{kind: END})).snapshot["reopened"] == []
    assert (get_periods(member), get_periods(former)) == ([(SINCE, None)], [(SINCE, MOVE)])


def test_undoing_is_blocked_by_what_was_added_to_the_membership_since(member):
    create_due(member, year=2020)
    text = factories.FoundingTextFactory()
    signature = member.signatures.create(text=text, signed_on=SINCE)
    create_membership().signatures.create(text=text, signed_on=SINCE, scan="autre.pdf")
    created = write(member, period=enter(MOVE)).created
    with_signature = {member.pk: created | {"signatures": [signature.pk]}}
    assert find_undo_blockers(with_signature) == {}
    member.signatures.update(scan="charte.pdf")
    assert find_undo_blockers({member.pk: created}) == {}
    assert "exemplaire signé" in find_undo_blockers(with_signature)[member.pk]
    create_due(member, year=2021)
    assert "cotisation" in find_undo_blockers({member.pk: created})[member.pk]
    member.events.create(kind="suspension", on=END)
    assert "l’adhésion de" in find_undo_blockers({member.pk: created})[member.pk]


@pytest.mark.parametrize(
    ("start", "end", "overlaps"), [(MOVE, None, False), (SINCE, None, True), (date(2019, 1, 1), SINCE, False)]
)
def test_two_new_memberships_overlap_if_they_share_a_day(start, end, overlaps):
    first = MembershipPlan(1, events=events(application=SINCE, resignation=MOVE))
    second = MembershipPlan(1, events=events(application=start) + (events(refusal=end) if end else []))
    assert first.overlaps(second) == second.overlaps(first) == overlaps


@pytest.mark.usefixtures("blank_invoices")
def test_end_cancels_the_calls_of_later_years_and_cannot_then_be_undone(member):
    set_finance_settings()
    calls = [call_due(due=create_due(member, 100, year), send=False).invoice for year in (2023, 2024)]
    written = write(member, events=events(resignation=END))
    assert [reload_invoice(call).outstanding for call in calls] == [100, 0]
    assert "annulez-le depuis sa fiche" in find_undo_blockers({member.pk: written.created})[member.pk]
