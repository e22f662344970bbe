"""Retention rules purge expired data only, nightly or on demand."""

from datetime import date, timedelta

import pytest
import time_machine
from dateutil.relativedelta import relativedelta
from django.contrib.sessions.backends.db import SessionStore
from django.contrib.sessions.models import Session
from django.core.exceptions import ImproperlyConfigured
from django.core.files.base import ContentFile
from django.core.management import call_command
from django.utils import timezone

from association.membership.models import ChangeProposal
from association.membership.representatives.models import Representative
from association.people.models import InterestDeclaration, Invitation, Person, RppsEntry, User
from association.people.services.declarations import declare_interests
from association.privacy.models import InactivityWarning, Purge
from association.privacy.services import inactivity, periods, requests
from association.privacy.services.periods import set_retention_period
from association.privacy.services.purge import get_expired_rows, purge
from association.privacy.tasks import nightly_purge
from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.imports.models import ImportBatch, ImportRow
from cms.mail import services as outbox
from cms.mail.models import Message
from cms.privacy import retention
from cms.privacy.retention import declare_retention
from newsletter.audiences.models import Contact
from tests import factories
from tests.cms.mail.reading import mailed
from tests.queries import CapturedQueries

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


def test_every_required_retention_period_is_declared():
    default = {
        rule.code: rule.format_period(rule.default).replace("\u00a0", " ")
        for rule in retention.get_retention_rules()
    }
    assert default["people.former_contacts"] == "36 mois"
    assert default["people.inactive_accounts"] == "36 mois"
    assert default["people.unconfirmed_accounts"] == "7 jours"
    assert default["people.interest_declarations"] == "120 mois"
    assert default["people.invitations"] == "6 mois"
    assert default["membership.proposals"] == "6 mois"
    assert default["backoffice.audit_values"] == "12 mois"
    assert default["backoffice.imports"] == "12 mois"
    assert default["outbox.messages"] == "12 mois"


def test_former_contacts_are_purged_after_three_years(clock):
    expired, recent, with_account, representative = (factories.person() for _ in range(4))
    factories.affiliation(expired, start_on=date(2020, 1, 1), end_on=date(2025, 1, 1))
    factories.affiliation(recent, start_on=date(2020, 1, 1), end_on=date(2026, 3, 10))
    Person.objects.filter(pk=with_account.pk).update(user=factories.UserFactory(last_login=timezone.now()))
    Representative.objects.create(organisation=factories.OrganisationFactory(), person=representative)
    advance_clock(clock, months=36)
    assert not get_due_rows("people.former_contacts").exists(), "not a minute before"
    advance_clock(clock, days=1)
    assert list(get_due_rows("people.former_contacts")) == [expired]
    purge()
    assert set(Person.objects.all()) == {recent, with_account, representative}
    advance_clock(clock, days=9)
    assert list(get_due_rows("people.former_contacts")) == [recent]


def test_anonymised_record_is_purged_once_unreferenced(clock):
    person = factories.person()
    declare_interests(person=person, nothing_to_declare=True, source="space")
    advance_clock(clock, months=37)
    purge()
    assert str(Person.objects.get()).startswith("Personne effacée")
    advance_clock(clock, months=12 + 120 - 37, days=1)
    purge()
    assert not InterestDeclaration.objects.exists()
    assert not Person.objects.exists()


def test_declarations_are_purged_ten_years_after_expiry(clock):
    person = factories.person(user=factories.UserFactory())
    declare_interests(person=person, nothing_to_declare=True, source="space")
    expires_on = InterestDeclaration.objects.get().valid_until
    clock.move_to(
        timezone.make_aware(timezone.datetime(expires_on.year + 10, expires_on.month, expires_on.day, 12))
    )
    assert not get_due_rows("people.interest_declarations").exists()
    advance_clock(clock, days=1)
    assert get_due_rows("people.interest_declarations").count() == 1


def test_unconfirmed_account_is_purged_after_seven_days(clock, staff):
    unconfirmed = factories.UserFactory(verified=False)
    retained_users = [
        factories.UserFactory(),
        factories.UserFactory(verified=False, last_login=timezone.now()),
        factories.UserFactory(verified=False, is_superuser=True),
        staff(Role.TRAINING_MANAGER, verified=False),
    ]
    subscriber = Contact.objects.create(address=unconfirmed.email, source="Abonnement du site")
    advance_clock(clock, days=7)
    assert not get_due_rows("people.unconfirmed_accounts").exists()
    advance_clock(clock, days=1)
    assert list(get_due_rows("people.unconfirmed_accounts")) == [unconfirmed]
    purge()
    assert set(User.objects.all()) == set(retained_users)
    assert Contact.objects.get() == subscriber, "somebody else may have typed their address"


def test_an_idle_account_is_warned_once_then_deleted(clock, staff):
    idle = factories.UserFactory(email="idle@chu.invalid", last_login=timezone.now())
    person = factories.person(user=idle, email="idle@chu.invalid")
    returning_user = factories.UserFactory(email="back@chu.invalid", last_login=timezone.now())
    staff_user = staff(Role.TRAINING_MANAGER, last_login=timezone.now())
    advance_clock(clock, months=24)
    assert inactivity.warn_inactive_accounts() == 0
    advance_clock(clock, days=1)
    assert inactivity.warn_inactive_accounts() == 2
    assert inactivity.warn_inactive_accounts() == 0, "written once"
    assert "02/03/2029" not in mailed("idle@chu.invalid")[0].text
    assert "2 mars 2029" in mailed("idle@chu.invalid")[0].text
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
    assert User.objects.filter(pk=idle.pk).exists()
    assert InactivityWarning.objects.filter(user=idle).exists()
    advance_clock(clock, days=29)
    nightly_purge()
    assert User.objects.filter(pk=idle.pk).exists()
    advance_clock(clock, days=1)
    nightly_purge()
    assert not User.objects.filter(pk=idle.pk).exists()


def test_warning_is_repeated_after_new_inactivity(clock):
    user = factories.UserFactory(last_login=timezone.now())
    advance_clock(clock, months=25)
    inactivity.warn_inactive_accounts()
    User.objects.filter(pk=user.pk).update(last_login=timezone.now())
    assert inactivity.warn_inactive_accounts() == 0
    advance_clock(clock, months=25)
    assert inactivity.warn_inactive_accounts() == 1
    assert InactivityWarning.objects.count() == 1


def test_import_purge_removes_file_and_rows_but_keeps_counts(clock):
    def made(status):
        batch = ImportBatch.objects.create(
            format="facilities", file=ContentFile(b"id\n", name="a.csv"), file_name="a.csv",
            sha256="0" * 64, status=status, counts={"new": 3},
        )  # fmt: skip
        ImportRow.objects.create(batch=batch, line=2, state="new", raw={"id": "1"})
        return batch

    finished, running = made("confirmed"), made("analysing")
    advance_clock(clock, months=12, days=1)
    assert list(get_due_rows("backoffice.imports")) == [finished]
    purge()
    finished.refresh_from_db()
    assert (bool(finished.file), finished.rows.count(), finished.counts) == (False, 0, {"new": 3})
    assert running.rows.count() == 1
    assert not get_due_rows("backoffice.imports").exists()


def test_audit_log_values_are_purged_after_a_year_but_events_kept(clock):
    person = factories.person()
    organisation = factories.OrganisationFactory()
    audit.record(person, "people.confirm_profile")
    audit.record(organisation, "backoffice.edit", changes={"city": ["Albi", "Foix"]})
    advance_clock(clock, months=12)
    assert not get_due_rows("backoffice.audit_values").exists()
    advance_clock(clock, days=1)
    audit.record(person, "people.add_email", changes={"emails": [None, "a@b.invalid"]})
    purge()
    assert not get_due_rows("backoffice.audit_values").exists()
    old = AuditEntry.objects.for_instance(organisation).get()
    assert (old.values, old.data) == (None, {"fields": ["city"]})
    assert AuditEntry.objects.get(action="people.confirm_profile").label == f"n° {person.pk}"
    assert AuditEntry.objects.get(action="people.add_email").values == {"emails": [None, "a@b.invalid"]}


def test_minor_retention_rules_purge_expired_rows(clock):
    now = timezone.now()
    organisation = factories.OrganisationFactory()
    Invitation.objects.create(
        email="a@b.invalid", first_name="A", last_name="B", key_hash="x", expires_at=now
    )
    for state in ("declined", "withdrawn", "accepted"):
        ChangeProposal.objects.create(organisation=organisation, state=state, decided_at=now)
    RppsEntry.objects.create(number="1", last_name="A", first_name="B", profession_code="10",
                             file_date=now.date(), search_text="a b")  # fmt: skip
    message = outbox.queue_raw_email(kind="outbox.other", to="a@b.invalid", subject="x", text="x")
    Message.objects.update(state="accepted", settled_at=now)
    advance_clock(clock, months=6)
    purge()
    assert (Invitation.objects.count(), ChangeProposal.objects.count(), RppsEntry.objects.count()) == (
        1,
        3,
        1,
    )
    advance_clock(clock, days=1)
    purge()
    assert not Invitation.objects.exists() and not RppsEntry.objects.exists()
    assert ChangeProposal.objects.get().state == "accepted"
    advance_clock(clock, months=6)
    purge()
    assert not Message.objects.filter(pk=message.pk).exists()


def test_expired_sessions_are_purged(clock):
    session = SessionStore()
    session.set_expiry(3600)
    session.save()
    valid_session = SessionStore()
    valid_session.save()
    advance_clock(clock, days=2)
    purge()
    assert [stored_session.session_key for stored_session in Session.objects.all()] == [
        valid_session.session_key
    ]


def test_withdrawn_erasure_request_expires_after_three_years(clock):
    pending_user, withdrawing_user = (factories.UserFactory(last_login=timezone.now()) for _ in range(2))
    requests.request_erasure(user=pending_user)
    erasure_request = requests.request_erasure(user=withdrawing_user)
    requests.withdraw_request(request=erasure_request, user=withdrawing_user)
    advance_clock(clock, months=36, days=1)
    assert list(get_due_rows("privacy.erasure_requests")) == [erasure_request]


def test_retention_periods_are_configurable(clock, staff):
    set_retention_period(code="people.unconfirmed_accounts", length=3, by=staff(Role.NETWORK_ADMINISTRATOR))
    factories.UserFactory(verified=False)
    advance_clock(clock, days=4)
    assert get_due_rows("people.unconfirmed_accounts").count() == 1


def test_a_dry_run_writes_nothing(clock, capsys):
    factories.UserFactory(verified=False)
    advance_clock(clock, days=8)
    with CapturedQueries() as queries:
        call_command("purge", dry_run=True)
    assert not [query for query in queries if not query["sql"].lstrip().startswith("SELECT")]
    assert "Comptes jamais confirmés (7 jours) : 1" in capsys.readouterr().out
    call_command("purge")
    assert "Comptes jamais confirmés : 1" in capsys.readouterr().out
    call_command("purge")
    assert "Rien à effacer." in capsys.readouterr().out


def test_a_second_purge_finds_nothing(clock):
    factories.UserFactory(verified=False)
    person = factories.person()
    declare_interests(person=person, nothing_to_declare=True, source="space")
    advance_clock(clock, months=40)
    assert purge().counts
    assert [due_purge.rule.code for due_purge in get_expired_rows() if due_purge.row_count] == []
    assert purge() is None
    assert Purge.objects.count() == 1


def test_retention_rule_requires_exactly_one_unit():
    for lengths in ({}, {"months": 1, "days": 1}):
        with pytest.raises(ImproperlyConfigured):
            declare_retention("x.y", "x", basis="x", find_expired=Person.objects.filter, **lengths)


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
