"""The warning sent to an inactive account, and what goes with the account when it is deleted."""

import pytest
from dateutil.relativedelta import relativedelta
from django.utils.formats import date_format

from association.privacy.models import RetentionPeriod
from association.privacy.services import inactivity
from cms.core import audit
from cms.mail.models import Message
from cms.privacy.subjects import Subject
from tests import factories
from tests.association.privacy.services.factories import DAY, MINUTE, assert_stored, create_row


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


def test_warning_announces_end_of_period_but_gives_at_least_thirty_days(now):
    idle, overdue = (create_row("people.User", last_login=now - days * DAY) for days in (800, 2000))
    inactivity.warn_inactive_accounts()
    for user, deleted_at in ((idle, idle.last_login + relativedelta(years=3)), (overdue, now + 30 * DAY)):
        assert date_format(deleted_at, "F Y") in Message.objects.get(address=user.email).text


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
