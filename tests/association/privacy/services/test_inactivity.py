"""The warning sent to an inactive account, and what goes with the account when it is deleted."""

import pytest
from dateutil.relativedelta import relativedelta
from django.utils.formats import date_format

from association.people.models import User
from association.privacy.models import RetentionPeriod
from association.privacy.services import inactivity
from cms.core import audit
from cms.mail.models import Message
from cms.privacy.subjects import Subject
from tests import factories
from tests.association.privacy.services.factories import DAY, MINUTE, assert_stored, create_row
from tests.association.row_factories import build_period


@pytest.mark.parametrize(("period", "months_before_warning"), [(36, 24), (12, 6)])
def test_warning_is_sent_once_a_year_before_deletion_or_halfway(now, period, months_before_warning):
    RetentionPeriod.objects.create(code="people.inactive_accounts", length=period)
    limit = now - relativedelta(months=months_before_warning)
    idle, idle_again, _ = (
        create_row("people.User", last_login=limit - MINUTE, inactivity_warned_at=warned_at)
        for warned_at in (None, limit - DAY, limit + DAY)
    )
    never_used = create_row("people.User", date_joined=limit - MINUTE)
    create_row("people.User", last_login=limit + MINUTE, date_joined=limit - MINUTE)
    create_row("people.User", last_login=limit - MINUTE, is_active=False)
    create_row("people.User", last_login=limit - MINUTE, is_superuser=True)

    assert [inactivity.warn_inactive_accounts() for _ in range(2)] == [3, 0]
    assert {message.address for message in Message.objects.all()} == {
        user.email for user in (idle, idle_again, never_used)
    }
    assert set(User.objects.filter(inactivity_warned_at=now)) == {idle, idle_again, never_used}


def test_warning_announces_end_of_period_but_gives_at_least_thirty_days(now):
    idle, overdue = (create_row("people.User", last_login=now - days * DAY) for days in (800, 2000))
    inactivity.warn_inactive_accounts()
    for user, deleted_at in ((idle, idle.last_login + relativedelta(years=3)), (overdue, now + 30 * DAY)):
        text = " ".join(Message.objects.get(address=user.email).text.split())
        assert date_format(deleted_at, "F Y") in text
        assert str(user.last_login.year) in text


def test_unconfirmed_account_is_kept_if_its_owner_has_asked_for_it_again(now):
    cutoff = now - 7 * DAY
    asked_again, asked_earlier, written_to = (
        create_row("people.User", date_joined=cutoff - DAY) for _ in range(3)
    )
    create_row("people.User", date_joined=cutoff)
    for user, kind, created_at in (
        (asked_again, "people.confirm_address", cutoff),
        (asked_earlier, "people.confirm_address", cutoff - MINUTE),
        (written_to, "outbox.other", now),
    ):
        create_row("outbox.Message", kind=kind, address=user.email, created_at=created_at)

    assert set(inactivity.get_unconfirmed_accounts(cutoff)) == {asked_earlier, written_to}


def test_only_accounts_whose_roles_have_ended_can_be_purged():
    former, _, _ = (create_row("people.User") for _ in range(3))
    for user, days in zip(User.objects.order_by("pk"), ((-9, 0), (-9, 1), (1, None)), strict=True):
        user.role_assignments.create(role="training_manager", **build_period(*days))

    assert list(inactivity.get_non_staff_accounts()) == [former]


class TestAccountDeletion:
    @pytest.fixture
    def erased_subjects(self, monkeypatch):
        subjects = []
        monkeypatch.setattr(inactivity, "erase_subject", lambda subject, is_purge: subjects.append(subject))
        return subjects

    def test_address_is_erased_only_if_verified_and_not_on_a_record(self, erased_subjects):
        verified, with_record = factories.UserFactory.create_batch(2)
        factories.create_person(user=with_record, email=with_record.email)
        unverified = factories.UserFactory(verified=False)
        create_row("account.EmailAddress", user=unverified, email=unverified.email, verified=False)
        create_row("account.EmailAddress", user=unverified, verified=True)
        inactivity.delete_accounts([verified, with_record, unverified])
        assert erased_subjects == [
            Subject(user_id=verified.pk, emails=(verified.email,)),
            Subject(user_id=with_record.pk),
            Subject(user_id=unverified.pk),
        ]

    def test_record_loses_only_a_self_declared_rpps_number(self, erased_subjects):
        declared, trusted = (
            factories.create_person(user=create_row("people.User"), rpps=rpps)
            for rpps in ("10003456786", "10001234567")
        )
        audit.record(declared, "people.edit_own_profile", user=declared.user, data={"fields": ["rpps"]})
        inactivity.delete_accounts([declared.user, trusted.user])
        assert_stored(declared, rpps=None)
        assert_stored(trusted, rpps="10001234567")
