"""A whole erasure, in a database where one person has a row in every table."""

import pytest
from wagtail.models import Revision

from association.people.models import Person, User
from association.privacy.services.erasure import erase_person, get_erasure_plan
from association.privacy.services.subjects import build_subject
from cms.core.models import AuditEntry
from cms.mail.models import Message, State
from cms.privacy.table_policies import Erasure, get_table_policies
from tests import factories
from tests.association.privacy import canary_person
from tests.association.privacy.canary_person import (
    CANARY,
    find_tables_containing,
    get_retained_tables,
    to_searchable_text,
)
from tests.table_rows import get_primary_keys, read_rows

pytestmark = pytest.mark.django_db


def test_erasure_follows_its_plan_and_leaves_only_retained_data():
    known = canary_person.create_canary_person()
    plan = get_erasure_plan(build_subject(user=known.user))
    assert [line.policy for line in plan.lines] == get_table_policies(), "the person is in every table"
    assert [{line.policy.erasure for line in lines} for _, lines in plan.groups] == [
        {kind} for kind in Erasure
    ]
    assert len(find_tables_containing(CANARY)) > 20
    logged_count = AuditEntry.objects.count()

    outcome = erase_person(person=known.person, user=known.user)

    assert outcome == {line.policy.model: [line.policy.erasure, line.number] for line in plan.lines}
    assert find_tables_containing(CANARY) - get_retained_tables() == set()
    old_revisions = Revision.objects.exclude(pk=known.page.latest_revision_id)
    assert not any(CANARY in to_searchable_text(revision.content) for revision in old_revisions)
    assert not Message.objects.filter(state=State.QUEUED).exists()
    assert not User.objects.filter(pk=known.user.pk).exists()
    assert AuditEntry.objects.count() >= logged_count
    person = Person.objects.get(pk=known.person.pk)
    assert str(person) == f"Personne effacée n° {person.pk}"
    assert (person.declarations.count(), person.representations.count()) == (1, 1)


def test_erasure_changes_no_row_of_a_bystander():
    canary_person.create_canary_person()
    before = read_rows(get_primary_keys())
    relative = factories.create_person(
        last_name=canary_person.LAST,
        email="paul@hopital.invalid",
        rpps="10001234567",
        user=factories.UserFactory(),
    )
    outcome = erase_person(person=relative)
    after = read_rows(before)
    assert outcome.keys() == {"people.Person", "people.PersonEmail", "people.User", "account.EmailAddress"}
    changed = [
        table for table, rows in before.items() if any(after[table].get(pk) != rows[pk] for pk in rows)
    ]
    assert changed == []
