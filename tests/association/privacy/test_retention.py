"""The purge, nightly or on demand. Each rule has its own case in services/test_retention_rules.py."""

from datetime import timedelta

import pytest
import time_machine
from dateutil.relativedelta import relativedelta
from django.core.exceptions import ImproperlyConfigured
from django.utils import timezone

from association.people.models import InterestDeclaration, Person, User
from association.people.services.declarations import declare_interests
from association.privacy.models import Purge
from association.privacy.services import inactivity, periods
from association.privacy.services.expiring import get_expiring_people
from association.privacy.services.periods import set_retention_period
from association.privacy.services.purge import get_expired_rows, purge
from association.privacy.tasks import nightly_purge
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.privacy import retention
from cms.privacy.retention import declare_retention
from tests import factories
from tests.cms.mail.helpers import get_emails_to

pytestmark = pytest.mark.django_db

START = "2026-03-02 10:00 +0100"


@pytest.fixture
def clock():
    with time_machine.travel(START, tick=False) as traveller:
        yield traveller


def advance_clock(clock, *, months=0, days=0):
    clock.move_to(timezone.now() + relativedelta(months=months) + timedelta(days=days))


def get_due_rows(code):
    return next(purge.rows for purge in get_expired_rows() if purge.rule.code == code)


def test_every_rule_has_reason_and_matches_nothing_in_empty_database():
    for due_purge in get_expired_rows():
        assert due_purge.rule.label and due_purge.rule.basis, due_purge.rule.code
        assert due_purge.row_count == 0, due_purge.rule.code


def test_anonymised_record_is_purged_once_unreferenced(clock):
    person = factories.create_person()
    declare_interests(person=person, nothing_to_declare=True, source="space")
    advance_clock(clock, months=37)
    purge()
    assert str(Person.objects.get()).startswith("Personne effacée")
    advance_clock(clock, months=12 + 120 - 37, days=1)
    purge()
    assert not InterestDeclaration.objects.exists()
    assert not Person.objects.exists()


def test_an_idle_account_is_warned_once_then_deleted(clock, create_staff_user):
    idle = factories.UserFactory(email="idle@chu.invalid", last_login=timezone.now())
    person = factories.create_person(user=idle, email="idle@chu.invalid")
    returning_user = factories.UserFactory(email="back@chu.invalid", last_login=timezone.now())
    staff_user = create_staff_user(Role.TRAINING_MANAGER, last_login=timezone.now())
    advance_clock(clock, months=24)
    assert inactivity.warn_inactive_accounts() == 0
    advance_clock(clock, days=1)
    assert inactivity.warn_inactive_accounts() == 2
    assert inactivity.warn_inactive_accounts() == 0, "written once"
    assert "02/03/2029" not in get_emails_to("idle@chu.invalid")[0].text
    assert "2 mars 2029" in get_emails_to("idle@chu.invalid")[0].text
    User.objects.filter(pk=returning_user.pk).update(last_login=timezone.now())
    advance_clock(clock, months=12)
    assert list(get_due_rows("people.inactive_accounts")) == [idle]
    nightly_purge()
    assert set(User.objects.all()) == {returning_user, staff_user}
    person.refresh_from_db()
    assert person.user is None and person.preferred_email == "idle@chu.invalid", (
        "the record is not the account"
    )


def test_account_is_not_deleted_without_warning(clock):
    idle = factories.UserFactory(last_login=timezone.now())
    advance_clock(clock, months=50)
    nightly_purge()
    assert User.objects.get(pk=idle.pk).inactivity_warned_at
    advance_clock(clock, days=29)
    nightly_purge()
    assert User.objects.filter(pk=idle.pk).exists()
    advance_clock(clock, days=1)
    nightly_purge()
    assert not User.objects.filter(pk=idle.pk).exists()


def test_shortened_period_lists_people_for_thirty_days_before_it_erases_them(clock):
    code = "people.former_contacts"
    person = factories.create_person()
    advance_clock(clock, months=20)
    set_retention_period(code=code, length=24, by=None)
    advance_clock(clock, days=10)
    set_retention_period(code=code, length=12, by=None)
    assert [listed for expiring in get_expiring_people() for listed in expiring.rows] == [person]
    advance_clock(clock, days=29)
    set_retention_period(code=code, length=12, by=None)
    assert not get_due_rows(code).exists()
    advance_clock(clock, days=1)
    assert list(get_due_rows(code)) == [person]
    set_retention_period(code=code, length=48, by=None)
    assert not get_due_rows(code).exists()


def test_period_shortened_twice_keeps_the_first_one_during_the_notice(clock):
    factories.create_person()
    advance_clock(clock, months=30)
    for length in (24, 12):
        set_retention_period(code="people.former_contacts", length=length, by=None)
    assert not get_due_rows("people.former_contacts").exists()


def test_account_is_warned_again_when_a_shortened_period_brings_its_deletion_forward(clock):
    idle = factories.UserFactory(last_login=timezone.now())
    advance_clock(clock, months=25)
    assert inactivity.warn_inactive_accounts() == 1
    advance_clock(clock, days=1)
    set_retention_period(code="people.inactive_accounts", length=12, by=None)
    advance_clock(clock, days=30)
    assert not get_due_rows("people.inactive_accounts").exists()
    assert [inactivity.warn_inactive_accounts() for _ in range(2)] == [1, 0]
    assert len(get_emails_to(idle.email)) == 2
    advance_clock(clock, days=30)
    assert list(get_due_rows("people.inactive_accounts")) == [idle]


def test_a_second_purge_finds_nothing(clock):
    factories.UserFactory(verified=False)
    person = factories.create_person()
    declare_interests(person=person, nothing_to_declare=True, source="space")
    advance_clock(clock, months=40)
    assert purge().counts
    assert [due_purge.rule.code for due_purge in get_expired_rows() if due_purge.row_count] == []
    assert purge() is None
    assert Purge.objects.count() == 1


def test_retention_rule_requires_exactly_one_unit():
    for lengths in ({}, {"months": 1, "days": 1}):
        with pytest.raises(ImproperlyConfigured, match="in months, or else in days"):
            declare_retention("x.y", "x", basis="x", find_expired=Person.objects.filter, **lengths)


def test_retention_rule_requires_a_code_of_its_own():
    with pytest.raises(ImproperlyConfigured, match="Two retention rules"):
        declare_retention("pages.forms", "x", basis="x", find_expired=Person.objects.filter, days=1)


def test_purge_started_by_staff_is_recorded_even_if_nothing_expired():
    user = factories.UserFactory()
    purge_run = purge(by=user)
    assert (purge_run.ran_by, purge_run.counts) == (user, {})


def test_failing_rule_does_not_block_others(monkeypatch):
    first, *others = retention.get_retention_rules()

    def purge_rows(rule, rows):
        if rule == first:
            raise LookupError
        return 1

    monkeypatch.setattr(type(first), "purge_rows", purge_rows)
    with pytest.raises(LookupError):
        purge()
    assert len(Purge.objects.get().counts) == len(others)


@pytest.mark.parametrize(("code", "length"), [("backoffice.security_events", 5), ("billing.documents", 119)])
def test_security_log_and_invoice_periods_below_minimum_are_rejected(code, length):
    with pytest.raises(BusinessRuleError, match="La durée doit être comprise entre"):
        periods.set_retention_period(code=code, length=length, by=None)
