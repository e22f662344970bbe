"""What the security log keeps of an erased account."""

from datetime import timedelta

import pytest
from django.db.models import Q
from django.utils import timezone

from cms.privacy.retention import get_retention_rules
from cms.privacy.subjects import Subject
from cms.security.models import SecurityEvent
from cms.security.personal_data import OWN_DATA_PATH, anonymise_events
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db

Kind = SecurityEvent.Kind
IP = "203.0.113.7"


def create_event(kind, user, actor=None, **details):
    return SecurityEvent.objects.create(kind=kind, user=user, actor=actor, ip=IP, details=details)


def anonymise(user):
    """Anonymise the events of an account, and return what is left of every event."""
    anonymise_events(SecurityEvent.objects.filter(Q(user=user) | Q(actor=user)), Subject(user_id=user.pk))
    return list(SecurityEvent.objects.order_by("pk").values_list("user", "actor", "ip", "details"))


def test_member_stays_accountable_only_for_exports_of_other_peoples_data():
    user, other = UserFactory(), UserFactory(was_staff=True)
    create_event(Kind.SIGNED_IN, user, other, method="code")
    create_event(Kind.EXPORTED, user, path=f"{OWN_DATA_PATH}tout.zip")
    create_event(Kind.EXPORTED, user, path="/espace/groupe/")
    create_event(Kind.EXPORTED, other, user, path="/espace/groupe/")
    assert anonymise(user) == [
        (None, other.pk, None, {}),
        (None, None, None, {}),
        (None, None, IP, {"path": "/espace/groupe/", "account": user.pk}),
        (other.pk, None, None, {"path": "/espace/groupe/"}),
    ]


def test_member_of_staff_stays_accountable_for_every_event():
    user, other = UserFactory(was_staff=True), UserFactory()
    create_event(Kind.SIGNED_IN, user)
    create_event(Kind.ROLE_GRANTED, other, user)
    assert anonymise(user) == [
        (user.pk, None, IP, {"account": user.pk}),
        (other.pk, user.pk, IP, {"by": user.pk}),
    ]


def test_only_events_older_than_the_cutoff_expire():
    now = timezone.now()
    old, _ = (SecurityEvent.objects.create(created_at=date) for date in (now - timedelta(seconds=1), now))
    [rule] = [rule for rule in get_retention_rules() if rule.code == "backoffice.security_events"]
    assert list(rule.find_expired(now)) == [old]
