"""The querysets that every app shares: dated rows and the audit log."""

import pytest
from django.contrib.auth.models import Permission

from association.people.models import Affiliation
from cms.core.models import AuditEntry
from tests import factories
from tests.care.factories import days_from_today

pytestmark = pytest.mark.django_db


def test_dated_row_is_active_from_its_start_until_the_day_before_its_end():
    starting = factories.create_affiliation(start_on=days_from_today(0))
    ending = factories.create_affiliation(end_on=days_from_today(1))
    future = factories.create_affiliation(start_on=days_from_today(1))
    ended = factories.create_affiliation(end_on=days_from_today(0))
    rows = Affiliation.objects
    for on, active in (
        (None, {starting, ending}),
        (days_from_today(-1), {ending, ended}),
        (days_from_today(1), {starting, future}),
    ):
        assert set(rows.active(on)) == {row for row in rows.all() if row.is_active(on)} == active
    assert set(rows.open()) == {starting, future}


def test_restricted_audit_action_is_shown_only_with_its_permission():
    person = factories.create_person()
    reader = factories.UserFactory()
    reader.user_permissions.add(Permission.objects.get(codename="read_interestdeclaration"))
    for action in ("wagtail.edit", "people.read_interests"):
        AuditEntry.objects.log_action(person, action)
    entries = AuditEntry.objects.for_instance(person).values_list("action", flat=True)
    assert set(entries.exclude_restricted(reader)) == {"wagtail.edit", "people.read_interests"}
    assert set(entries.exclude_restricted(factories.UserFactory())) == {"wagtail.edit"}
