"""The querysets that every app shares: dated rows, the audit log, e-mails and workers."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import Permission
from django.contrib.contenttypes.models import ContentType

from association.people.models import Affiliation
from cms.core.models import AuditEntry
from cms.mail.models import COMPOSITION_ERROR, Message
from cms.ops.jobs.models import Worker
from tests import factories
from tests.care.factories import days_from_today

pytestmark = pytest.mark.django_db


def message(address="anne@exemple.invalid", **fields):
    return Message.objects.create(address=address, message_id=Message.objects.count(), **fields)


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


def test_messages_of_a_record_are_those_sent_to_it_or_to_its_addresses():
    person = factories.create_person()
    person_type, other_type = (ContentType.objects.get_for_model(model) for model in (person, Affiliation))
    own = {message(recipient_type=person_type, recipient_id=person.pk), message("paul@exemple.invalid")}
    message(recipient_type=person_type, recipient_id=person.pk + 1)
    message(recipient_type=other_type, recipient_id=person.pk)
    assert set(Message.objects.sent_to(person, ["Paul@exemple.invalid"])) == own


def test_message_matches_if_its_address_or_subject_has_every_word():
    found = message(subject="Convocation")
    message(subject="Facture")
    message("paul@exemple.invalid", subject="Convocation")
    assert list(Message.objects.matching("ANNE convocation")) == [found]


def test_message_is_blocked_while_it_is_queued_after_a_composition_error():
    blocked = message(reply=f"{COMPOSITION_ERROR} KeyError")
    message(reply="Boîte pleine")
    message(reply=COMPOSITION_ERROR, state="cancelled")
    assert list(Message.objects.blocked()) == [blocked]


def test_worker_is_alive_for_a_minute_and_kept_an_hour_if_stopped_or_a_day_if_crashed():
    def worker(stopped=False, **ago):
        seen_at = factories.now() - timedelta(**ago)
        return Worker.objects.create(pid=1, seen_at=seen_at, stopped_at=seen_at if stopped else None)

    alive = worker(seconds=1)
    crashed = {worker(seconds=61), worker(hours=23)}
    long_crashed = worker(hours=25)
    long_stopped = worker(stopped=True, minutes=61)
    worker(stopped=True, seconds=1)
    worker(stopped=True, minutes=55)
    assert set(Worker.objects.alive()) == {alive}
    assert set(Worker.objects.crashed()) == {*crashed, long_crashed}
    assert set(Worker.objects.past_retention()) == {long_crashed, long_stopped}
