"""The erasure of a person as a whole. Each table has its case in test_table_erasures.py."""

import pytest

from association.privacy.services.erasure import erase_person, erase_subject, get_erasure_plan
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.privacy.table_policies import Erasure
from tests.association.people.services.helpers import create_staff
from tests.association.privacy.services.erasure_helpers import EMAIL, WARNING, get_type
from tests.association.privacy.services.factories import assert_deleted, assert_unchanged, create_row
from tests.effects import record_effects

pytestmark = pytest.mark.usefixtures("few_tables")


def test_plan_groups_the_tables_by_what_becomes_of_them(subject, person):
    create_row("people.InterestDeclaration", person=person)

    plan = get_erasure_plan(subject)

    assert [[line.policy.model for line in plan.get_lines_for(erasure)] for erasure in Erasure] == [
        ["people.User"],
        ["people.Person"],
        ["people.InterestDeclaration"],
    ]


def test_account_closed_by_a_merge_is_erased_and_counted_with_the_person(person, user):
    closed = create_row("people.User", is_active=False)
    create_row("merging.Merge", survivor_id=person.pk, journal={"entries": [], "accounts": [closed.pk]})

    with record_effects() as effects:
        outcome = erase_person(person=person)

    assert_deleted(person, user, closed)
    assert outcome == {
        "people.User": ["delete", 2],
        "people.Person": ["anonymise", 1],
        "merging.Merge": ["anonymise", 1],
    }
    assert effects.emails == []


def test_purge_spares_a_contact_at_the_same_address_but_a_request_does_not(subject):
    contact = create_row("organisations.OrganisationContact", email=EMAIL, role="billing")

    with assert_unchanged(contact):
        erase_subject(subject, is_purge=True)
    erase_subject(subject)

    assert_deleted(contact)


def test_erasure_waits_for_staff_to_leave_and_for_a_warning_to_be_sent(person):
    create_row(
        "outbox.Message", kind=WARNING, recipient_type=get_type("people.Person"), recipient_id=person.pk
    )

    with pytest.raises(BusinessRuleError, match="confiez ses tâches"):
        erase_person(user=create_staff())
    with pytest.raises(BusinessRuleError, match="en cours d’envoi"):
        erase_person(person=person)


def test_log_entries_of_other_people_keep_their_values(subject):
    entry = audit.record(create_row("people.Person"), "wagtail.edit", changes={"notes": ["Cadre", ""]})

    with assert_unchanged(entry):
        erase_subject(subject)
