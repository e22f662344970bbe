"""Tests of what the register of members erases and forgets."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.membership.joining.personal_data import (
    REDACTED_PLACEHOLDER,
    erase_from_applications,
)
from association.membership.joining.rules.applications import ERASED_CONTACT_EMAIL
from association.membership.models import Application, ChangeProposal, Representative
from association.privacy.services.endings import end_all_held_by
from cms.privacy.retention import get_retention_rules
from cms.privacy.subjects import Subject
from tests import factories
from tests.association.finance.rows import ago
from tests.association.membership.rows import SINCE, create_application, create_term, reload

pytestmark = pytest.mark.django_db


def find_expired(code):
    """Return the rows that a rule would purge if its cutoff were yesterday."""
    [rule] = [rule for rule in get_retention_rules() if rule.code == code]
    return set(rule.find_expired(timezone.now() - timedelta(days=1)))


def age(record, *fields):
    type(record).objects.filter(pk=record.pk).update(
        **dict.fromkeys(fields, timezone.now() - timedelta(days=2))
    )
    return record


def test_erasure_ends_the_current_terms_today_and_deletes_those_that_have_not_run_a_day():
    hospital = factories.OrganisationFactory()
    for period in ({}, {"end_on": ago(5)}, {"start_on": ago(0)}):
        create_term(hospital, kind="deputy", **period)
    for term in Representative.objects.all():
        end_all_held_by(term.person, None)
    assert set(hospital.representatives.values_list("start_on", "end_on")) == {
        (SINCE, ago(0)),
        (SINCE, ago(5)),
    }


def test_erasure_removes_one_person_from_an_application_in_each_of_their_roles():
    address = "paul@essais.invalid"
    application = create_application(
        deputy_last_name="Titulaire", deputy_email=address, billing_email=address
    )
    erase_from_applications(Application.objects.all(), Subject(emails=(address,)))
    erased = reload(application)
    assert (erased.holder_first_name, erased.holder_function, erased.holder_email) == (
        "",
        "",
        ERASED_CONTACT_EMAIL,
    )
    assert erased.holder_name == erased.deputy_name == REDACTED_PLACEHOLDER
    assert (erased.deputy_email, erased.billing_email, erased.contact_name) == ("", "", "Anne Contact")


def test_only_old_declined_or_withdrawn_proposals_expire():
    hospital = factories.OrganisationFactory()

    def create(state):
        return ChangeProposal.objects.create(organisation=hospital, state=state, decided_at=timezone.now())

    expired = {age(create("declined"), "decided_at"), age(create("withdrawn"), "proposed_at")}
    age(create("declined"), "proposed_at")
    age(create("accepted"), "proposed_at", "decided_at")
    create("withdrawn")
    assert find_expired("membership.proposals") == expired


def test_only_old_unconfirmed_refused_or_withdrawn_applications_expire():
    states = ("unconfirmed", "refused", "withdrawn", "received")
    old = [age(create_application(state), "created_at", "updated_at") for state in states]
    create_application("unconfirmed")
    age(create_application("refused"), "created_at")
    assert find_expired("membership.applications_unconfirmed") == set(old[:1])
    assert find_expired("membership.applications_over") == set(old[1:3])
