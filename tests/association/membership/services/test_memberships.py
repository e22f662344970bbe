"""Tests of the membership services."""

from contextlib import nullcontext
from datetime import date, timedelta
from functools import partial

import pytest
from django.core.files.base import ContentFile
from django.db import IntegrityError, transaction

from association.membership.models import CollegePeriod, Membership
from association.membership.rules.lifecycle import EventKind, Status
from association.membership.services import memberships
from association.membership.tasks import refresh_ended_membership_statuses
from association.organisations.models import Organisation, Partnership
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests.association.finance.rows import ago
from tests.association.membership.rows import SINCE, create_membership, create_term, reload
from tests.concurrency import run_concurrently
from tests.effects import record_effects
from tests.factories import (
    CollegeFactory,
    FoundingTextFactory,
    OrganisationFactory,
    UserFactory,
    create_candidate,
    create_founding_texts,
    create_member,
    sign_founding_texts,
    today,
)
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
HOLDER = "direction@ch.invalid"


def test_member_stays_admitted_until_last_text_is_signed():
    membership = create_candidate()
    agreement, charter = create_founding_texts()
    memberships.admit(membership=membership, on=date(2024, 1, 20), decision="CA n° 2024-01")
    signing = {"signed_on": date(2024, 2, 1), "signatory": "Dominique Petit", "capacity": "directrice"}
    membership = memberships.sign_text(membership=membership, text=agreement, **signing)
    assert membership.status == Status.ADMITTED
    assert not Membership.objects.active().exists()
    assert memberships.sign_text(membership=membership, text=charter, **signing).status == Status.ACTIVE
    assert Membership.objects.active().get() == membership


def test_site_without_legal_entity_can_apply():
    site = OrganisationFactory(kind=Organisation.Kind.SITE)
    assert create_candidate(organisation=site).status == Status.CANDIDATE
    assert site.is_site_without_parent


def test_nightly_task_updates_status_after_end_date(time_machine):
    end = today() + timedelta(days=30)
    membership = memberships.resign(membership=create_member(), on=end)
    time_machine.move_to(end + timedelta(days=1))
    refresh_ended_membership_statuses()
    membership.refresh_from_db()
    assert membership.status == Status.RESIGNED


def test_each_action_is_logged_with_user_and_separate_values():
    user = UserFactory()
    membership = sign_founding_texts(create_candidate())
    memberships.admit(membership=membership, on=date(2024, 3, 15), decision="CA n° 2024-03", user=user)
    entry = AuditEntry.objects.get(action="membership.admission")
    assert entry.user == user
    assert "CA n° 2024-03" not in str(entry.data)
    assert entry.values["decision"] == [None, "CA n° 2024-03"]


@pytest.mark.postgresql
def test_postgresql_itself_refuses_two_colleges_on_one_day():
    membership = create_member()
    CollegePeriod.objects.filter(membership=membership).update(end_on=date(2025, 1, 1))
    with pytest.raises(IntegrityError), transaction.atomic():
        CollegePeriod.objects.create(
            membership=membership,
            college=CollegeFactory(),
            start_on=date(2024, 12, 31),
            end_on=date(2025, 6, 1),
        )


@pytest.mark.django_db(transaction=True)
def test_concurrent_admissions_apply_once():
    membership = sign_founding_texts(create_candidate())
    admit = partial(memberships.admit, membership=membership, on=date(2024, 3, 15), decision="CA n° 2024-03")
    outcomes = run_concurrently(*[admit] * 5)
    assert outcomes == ["done", "refused", "refused", "refused", "refused"]
    assert membership.events.filter(kind="admission").count() == 1


@shared_fixture
def member():
    membership = create_membership()
    create_term(membership.organisation, HOLDER)
    return membership


def get_periods(membership):
    return list(membership.college_periods.values_list("start_on", "end_on"))


def test_application_opens_a_membership_in_a_college():
    with record_effects() as effects:
        memberships.apply_for_membership(
            organisation=OrganisationFactory(), college=CollegeFactory(), on=ago(3)
        )
    membership = Membership.objects.get()
    assert (membership.status, get_periods(membership)) == (Status.CANDIDATE, [(ago(3), None)])
    assert (effects.actions, effects.emails) == (["membership.application"], [])


@pytest.mark.parametrize(
    ("fields", "ends", "partnership", "message"),
    [
        ({"parent": Organisation(pk=1)}, [], None, "est un site"),
        ({"closed_on": SINCE}, [], None, "fermée"),
        ({}, [None], None, "en cours"),
        ({}, [date(2019, 1, 1), date(2020, 1, 2)], None, "court jusqu’au 01/01/2020"),
        ({}, [], (SINCE, None), "partenaire"),
        ({"closed_on": date(2020, 1, 2)}, [SINCE], (date(2019, 1, 1), SINCE), ""),
        ({}, [], (date(2020, 1, 2), None), ""),
    ],
)
def test_site_closed_organisation_member_and_partner_cannot_apply(fields, ends, partnership, message):
    partnerships = [Partnership(start_on=partnership[0], end_on=partnership[1])] if partnership else []
    with pytest.raises(BusinessRuleError, match=message) if message else nullcontext():
        memberships.check_can_apply(Organisation(**fields), SINCE, ends, partnerships)


def test_text_is_signed_once_and_from_the_day_of_its_adoption(member):
    text = FoundingTextFactory(adopted_on=ago(5))
    with pytest.raises(BusinessRuleError, match="adopté que le"):
        memberships.sign_text(membership=member, text=text, signed_on=ago(6))
    with record_effects() as effects:
        memberships.sign_text(
            membership=member, text=text, signed_on=ago(5), scan=ContentFile(b"%PDF", "a.pdf")
        )
    assert member.signatures.get().scan
    assert (member.signatures.get().signed_on, effects.actions, effects.emails) == (
        ago(5),
        ["membership.sign"],
        [],
    )
    with pytest.raises(BusinessRuleError, match="déjà signé"):
        memberships.sign_text(membership=member, text=text, signed_on=ago(5))


def test_holder_is_told_of_a_suspension_without_its_reason_and_not_of_its_end(member):
    with record_effects() as effects:
        memberships.suspend(membership=member, on=SINCE, reason="Impayé")
        assert reload(member).status == Status.SUSPENDED
        memberships.reinstate(membership=member, on=ago(0))
    assert (reload(member).status, member.organisation.representatives.get().end_on) == (Status.ACTIVE, None)
    assert effects.actions == ["membership.suspension", "membership.reinstated"]
    assert [entry.data["fields"] for entry in effects.entries] == [["on", "reason"], ["on"]]
    assert effects.emails == [("membership.suspended", HOLDER)]
    assert "Impayé" not in effects.messages[0].text


@pytest.mark.parametrize(
    ("end", "options", "status"),
    [
        (memberships.resign, {}, Status.RESIGNED),
        (
            memberships.end,
            {"kind": EventKind.EXCLUSION, "reason": "Manquement", "decision": "CA"},
            Status.EXCLUDED,
        ),
        (memberships.end, {"kind": EventKind.DISSOLUTION}, Status.DISSOLVED),
    ],
)
def test_departure_ends_the_college_and_the_holder_is_told(member, end, options, status):
    with record_effects() as effects:
        end(membership=member, on=ago(0), **options)
    assert (reload(member).status, get_periods(member)) == (status, [(SINCE, ago(0))])
    assert effects.emails == [("membership.representatives_changed", HOLDER)]
    with pytest.raises(BusinessRuleError, match="est terminée"):
        memberships.check_not_ended(reload(member))


def test_member_that_will_merge_stays_active_and_cannot_end_twice():
    member = create_membership()
    into = OrganisationFactory()
    with pytest.raises(BusinessRuleError, match="elle-même"):
        memberships.merge(membership=member, into=member.organisation, on=ago(-1))
    with record_effects() as effects:
        memberships.merge(membership=member, into=into, on=ago(-1))
    member = reload(member)
    assert (member.status, member.merged_into, effects.actions) == (
        Status.ACTIVE,
        into,
        ["membership.merger"],
    )
    with pytest.raises(BusinessRuleError, match="se termine déjà"):
        memberships.resign(membership=member, on=ago(0))


def test_candidate_that_is_refused_on_the_day_of_its_application_was_in_no_college():
    candidate = create_membership("candidate")
    memberships.refuse(membership=candidate, on=SINCE, reason="Hors région")
    assert (reload(candidate).status, get_periods(candidate)) == (Status.REFUSED, [])


def test_end_closes_only_the_open_college_period(member):
    member.college_periods.update(end_on=ago(9))
    member.college_periods.create(college=CollegeFactory(), start_on=ago(9))
    member.events.create(kind="resignation", on=ago(2))
    memberships.refresh_status(member)
    assert (reload(member).ended_on, get_periods(member)) == (ago(2), [(SINCE, ago(9)), (ago(9), ago(2))])


def test_event_is_refused_from_the_wrong_status_or_on_the_wrong_day(member):
    member.college_periods.update(start_on=ago(5))
    for action, on, message in (
        (memberships.reinstate, ago(0), "impossible"),
        (memberships.suspend, ago(-1), "futur"),
        (memberships.resign, date(2019, 12, 31), "plus ancienne"),
        (memberships.resign, SINCE, "Membre depuis"),
        (memberships.resign, ago(6), "Dans le collège"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            action(membership=member, on=on, reason="Motif")


def test_change_of_college_closes_one_period_and_opens_the_next(member):
    first = member.college_periods.get().college
    second = CollegeFactory()
    for college, on, message in (
        (first, ago(5), "déjà dans"),
        (second, SINCE, "ultérieure"),
        (CollegeFactory(in_use=False), ago(5), "plus en vigueur"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            memberships.change_college(membership=member, college=college, on=on)
    with record_effects() as effects:
        memberships.change_college(membership=member, college=second, on=ago(5))
        memberships.change_college(membership=member, college=first, on=ago(2))
    assert get_periods(member) == [(SINCE, ago(5)), (ago(5), ago(2)), (ago(2), None)]
    assert (effects.actions, effects.emails) == (["membership.change_college"] * 2, [])


def test_member_without_a_college_enters_one_and_may_leave(member):
    member.college_periods.all().delete()
    memberships.change_college(membership=member, college=CollegeFactory(), on=ago(5))
    assert get_periods(member) == [(ago(5), None)]
    member.college_periods.all().delete()
    assert memberships.resign(membership=member, on=ago(5)).status == Status.RESIGNED


def test_territorial_network_is_logged_only_if_it_changes(member):
    with record_effects() as effects:
        for _ in range(2):
            memberships.set_territorial_network(membership=member, territorial_network="Onco 81")
    assert (reload(member).territorial_network, effects.actions) == ("Onco 81", ["membership.note_network"])


def test_withdrawn_end_gives_back_the_status_and_the_college(member):
    memberships.resign(membership=member, on=ago(5))
    with record_effects() as effects:
        memberships.withdraw_end(ending=member.events.get(kind=EventKind.RESIGNATION))
    assert (reload(member).status, reload(member).ended_on) == (Status.ACTIVE, None)
    assert get_periods(member) == [(SINCE, None)]
    assert (effects.actions, effects.emails) == (["membership.withdraw_end"], [])


def test_former_college_goes_on_in_place_of_a_withdrawn_one(member):
    for days in (5, 2):
        memberships.change_college(membership=member, college=CollegeFactory(), on=ago(days))
    with record_effects() as effects:
        memberships.withdraw_college_change(period=member.college_periods.get(start_on=ago(5)))
    assert get_periods(member) == [(SINCE, ago(2)), (ago(2), None)]
    assert (effects.actions, effects.emails) == (["membership.withdraw_college_change"], [])
