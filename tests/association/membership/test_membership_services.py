"""Tests of the membership services."""

from datetime import date, timedelta
from functools import partial

import pytest
from django.db import IntegrityError, transaction
from hypothesis import given
from hypothesis import strategies as st
from hypothesis.extra.django import TestCase

from association.membership.models import CollegePeriod, Membership
from association.membership.rules.lifecycle import Status
from association.membership.services import memberships
from association.membership.services.statuses import explain_not_member
from association.membership.tasks import refresh_ended_membership_statuses
from association.organisations.models import Organisation, Partnership
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests.concurrency import run_concurrently
from tests.examples import few_examples
from tests.factories import (
    CollegeFactory,
    OrganisationFactory,
    UserFactory,
    create_candidate,
    create_founding_texts,
    create_member,
    sign_founding_texts,
    today,
)

pytestmark = pytest.mark.django_db


def test_a_member_is_active_after_both_signatures_then_the_decision():
    membership = sign_founding_texts(create_candidate())
    assert membership.status == Status.CANDIDATE
    membership = memberships.admit(membership=membership, on=date(2024, 3, 15), decision="CA n° 2024-03")
    assert (membership.status, membership.active_from) == (Status.ACTIVE, date(2024, 3, 15))


def test_a_member_is_active_after_the_decision_then_both_signatures():
    create_founding_texts()
    membership = memberships.admit(
        membership=create_candidate(), on=date(2024, 1, 20), decision="CA n° 2024-01"
    )
    assert membership.status == Status.ADMITTED
    assert sign_founding_texts(membership, on=date(2024, 2, 1)).status == Status.ACTIVE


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


def test_a_text_is_signed_once_by_a_member():
    membership = sign_founding_texts(create_candidate())
    with pytest.raises(BusinessRuleError, match="a déjà signé"):
        sign_founding_texts(membership)


def test_ineligible_applicant_is_refused_with_reason():
    site = OrganisationFactory(kind="site", parent=OrganisationFactory(display_name="CHU d’essai"))
    partner = OrganisationFactory()
    Partnership.objects.create(organisation=partner, kind="network", start_on=date(2020, 1, 1))
    for organisation, expected in (
        (site, "c’est son entité juridique, « CHU d’essai », qui adhère"),
        (partner, "partenaire"),
        (create_candidate().organisation, "a déjà une adhésion en cours"),
    ):
        with pytest.raises(BusinessRuleError, match=expected):
            create_candidate(organisation=organisation)


def test_site_without_legal_entity_can_apply():
    site = OrganisationFactory(kind=Organisation.Kind.SITE)
    assert create_candidate(organisation=site).status == Status.CANDIDATE
    assert site.is_site_without_parent


def test_resigned_member_can_rejoin_with_new_membership():
    first = memberships.resign(membership=create_member(), on=date(2025, 1, 1))
    second = create_candidate(organisation=first.organisation, on=date(2025, 6, 1))
    assert second.pk != first.pk
    assert first.status == Status.RESIGNED


def test_future_resignation_takes_effect_on_its_date():
    end = today() + timedelta(days=30)
    membership = memberships.resign(membership=create_member(), on=end)
    assert membership.status == Status.ACTIVE
    assert membership in Membership.objects.active(end - timedelta(days=1))
    assert membership not in Membership.objects.active(end)
    with pytest.raises(BusinessRuleError, match="se termine déjà"):
        memberships.suspend(membership=membership, on=today(), reason="essai")


def test_nightly_task_updates_status_after_end_date(time_machine):
    end = today() + timedelta(days=30)
    membership = memberships.resign(membership=create_member(), on=end)
    time_machine.move_to(end + timedelta(days=1))
    refresh_ended_membership_statuses()
    membership.refresh_from_db()
    assert membership.status == Status.RESIGNED


def test_a_suspended_member_is_not_active_until_reinstated():
    membership = memberships.suspend(
        membership=create_member(), on=date(2025, 1, 1), reason="dossier incomplet"
    )
    assert membership.status == Status.SUSPENDED
    assert membership not in Membership.objects.active(date(2025, 1, 1))
    assert membership in Membership.objects.active(date(2024, 12, 31))
    membership = memberships.reinstate(membership=membership, on=date(2025, 2, 1))
    assert membership in Membership.objects.active(date(2025, 2, 1))
    assert membership not in Membership.objects.active(date(2025, 1, 31))


def test_college_change_creates_new_period():
    old = CollegeFactory()
    new = CollegeFactory()
    membership = create_member(college=old)
    memberships.change_college(membership=membership, college=new, on=date(2025, 1, 1), decision="AG 2024")
    assert Membership.objects.with_college(date(2024, 12, 31)).get().college_name == old.name
    assert Membership.objects.with_college(date(2025, 1, 1)).get().college_name == new.name
    assert membership.college_periods.count() == 2


def test_action_at_invalid_time_is_refused():
    with pytest.raises(BusinessRuleError, match="Suspension impossible"):
        memberships.suspend(membership=create_candidate(), on=date(2024, 6, 1), reason="essai")
    membership = create_member(on=date(2024, 3, 15))
    with pytest.raises(BusinessRuleError, match="ne peut pas être plus ancienne"):
        memberships.resign(membership=membership, on=date(2024, 3, 1))
    memberships.change_college(membership=membership, college=CollegeFactory(), on=date(2025, 1, 1))
    with pytest.raises(BusinessRuleError, match="doit être postérieure"):
        memberships.resign(membership=membership, on=date(2024, 6, 1))


def test_each_action_is_logged_with_user_and_separate_values():
    user = UserFactory()
    membership = sign_founding_texts(create_candidate())
    memberships.admit(membership=membership, on=date(2024, 3, 15), decision="CA n° 2024-03", user=user)
    entry = AuditEntry.objects.get(action="membership.admission")
    assert entry.user == user
    assert "CA n° 2024-03" not in str(entry.data)
    assert entry.values["decision"] == [None, "CA n° 2024-03"]


def test_college_member_count_depends_on_date():
    college = CollegeFactory()
    create_member(college=college, on=date(2024, 3, 15))
    create_candidate(college=college)
    count = type(college).objects.with_member_count
    assert count(date(2024, 3, 14)).get(pk=college.pk).member_count == 0
    assert count(date(2024, 3, 15)).get(pk=college.pk).member_count == 1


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


class OneCollegeAtATime(TestCase):
    """Property test: after any sequence of college changes, a member has exactly one college per day."""

    @few_examples
    @given(st.lists(st.tuples(st.integers(0, 2), st.integers(0, 700)), max_size=8), st.integers(0, 900))
    def test_exactly_one_college_on_any_day(self, changes, probe):
        colleges = [CollegeFactory() for _ in range(3)]
        membership = create_member(college=colleges[0], on=date(2024, 1, 1))
        for index, days in changes:
            try:
                memberships.change_college(
                    membership=membership, college=colleges[index], on=date(2024, 1, 1) + timedelta(days=days)
                )
            except BusinessRuleError:
                continue
        day = date(2024, 1, 1) + timedelta(days=probe)
        assert membership.college_periods.active(day).count() == 1


@pytest.mark.django_db(transaction=True)
def test_concurrent_admissions_apply_once():
    membership = sign_founding_texts(create_candidate())
    admit = partial(memberships.admit, membership=membership, on=date(2024, 3, 15), decision="CA n° 2024-03")
    outcomes = run_concurrently(*[admit] * 5)
    assert outcomes == ["done", "refused", "refused", "refused", "refused"]
    assert membership.events.filter(kind="admission").count() == 1


def test_admitted_organisation_is_told_to_record_its_signatures():
    create_founding_texts()
    membership = memberships.admit(membership=create_candidate(), on=date(2024, 3, 15), decision="CA")
    explanation = explain_not_member(membership.organisation, date(2024, 6, 1))
    assert "Enregistrer une signature" in explanation and "Règles d’adhésion" in explanation
