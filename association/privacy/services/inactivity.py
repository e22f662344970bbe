"""Deletion of accounts that were never confirmed or, after a warning, have been inactive for years."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Any

from dateutil.relativedelta import relativedelta
from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.db.models.functions import Coalesce, Greatest
from django.urls import reverse
from django.utils import timezone

from association.people.models import PersonEmail, RoleAssignment, User
from association.people.services.account_linking import is_rpps_trusted
from association.privacy.models import RetentionPeriod
from association.privacy.services.erasure import erase_subject
from association.privacy.services.periods import get_period_lengths
from cms.core.dated import ends_after_q, today
from cms.mail.models import Message
from cms.mail.services import queue_email
from cms.privacy.subjects import Subject

RETENTION_RULE_CODE = "people.inactive_accounts"
#: The warning is sent this long before the deletion, or halfway through a short retention period.
WARNING_LEAD_MONTHS = 12
#: An account is never deleted sooner than this after the warning.
MIN_NOTICE_PERIOD = timedelta(days=30)
SIGNED_IN_AT = Coalesce("last_login", "date_joined")
#: When an account was last used: its last sign-in or else its creation, unless staff have kept it since.
LAST_SEEN_AT = Greatest(SIGNED_IN_AT, Coalesce("last_used_at", SIGNED_IN_AT))
#: The e-mails with which the owner of a new account confirms it.
CONFIRMATION_KINDS = ("people.confirm_address", "people.sign_in_code")
SHORTENED_SINCE_WARNING = Exists(
    RetentionPeriod.objects.filter(
        code=RETENTION_RULE_CODE, shortened_at__gt=OuterRef("inactivity_warned_at")
    )
)
#: A warning stands until the account is used, or until a shorter period outdates the day that it announced.
IS_WARNED = Q(inactivity_warned_at__gt=LAST_SEEN_AT) & ~SHORTENED_SINCE_WARNING


def get_non_staff_accounts() -> QuerySet[User]:
    has_role = Exists(RoleAssignment.objects.filter(ends_after_q(today()), user=OuterRef("pk")))
    return User.objects.filter(~has_role, is_superuser=False, groups=None)


def get_unconfirmed_accounts(cutoff: datetime) -> QuerySet[User]:
    """Return the accounts never used, verified or linked to a person, nor asked for since the cutoff."""
    asked_again = Message.objects.filter(kind__in=CONFIRMATION_KINDS, created_at__gte=cutoff)
    confirmed = Q(emailaddress__verified=True) | Q(socialaccount__isnull=False) | Q(person__isnull=False)
    unused = get_non_staff_accounts().filter(last_login=None, date_joined__lt=cutoff)
    return unused.exclude(confirmed).exclude(email__in=asked_again.values("address"))


def get_idle_accounts(cutoff: datetime) -> QuerySet[User]:
    """Return the accounts unused since the cutoff, whether or not they were warned."""
    return get_non_staff_accounts().annotate(last_seen_at=LAST_SEEN_AT).filter(last_seen_at__lt=cutoff)


def get_expired_accounts(cutoff: datetime) -> QuerySet[User]:
    """Return the accounts unused since the cutoff that were warned in time.

    Closed accounts need no warning, because their owner cannot keep them by signing in.
    """
    warned = IS_WARNED & Q(inactivity_warned_at__lte=timezone.now() - MIN_NOTICE_PERIOD)
    return get_idle_accounts(cutoff).filter(warned | Q(is_active=False))


def delete_accounts(rows: Iterable[User]) -> int:
    """Delete the accounts and their data, but not their Person records, and return their number."""
    users = list(rows)
    for user in users:
        # The account is the only evidence that the RPPS number was self-declared, so the number goes with it.
        person = getattr(user, "person", None)
        if person and not is_rpps_trusted(person):
            person.rpps = None
            person.save(update_fields=["rpps", "search_text"])
        # An unverified address may belong to somebody else, such as a newsletter subscriber.
        is_verified = user.emailaddress_set.filter(email=user.email, verified=True).exists()
        is_person_email = PersonEmail.objects.filter(address=user.email).exists()
        emails = (user.email.lower(),) if is_verified and not is_person_email else ()
        erase_subject(Subject(user_id=user.pk, emails=emails), is_purge=True)
    return len(users)


def warn_inactive_accounts() -> int:
    """Warn the accounts due for deletion, once per last sign-in and period, and return their number."""
    now = timezone.now()
    length = get_period_lengths()[RETENTION_RULE_CODE]
    since = now - relativedelta(months=max(length - WARNING_LEAD_MONTHS, length // 2, 1))
    inactive: QuerySet[Any] = get_idle_accounts(since).filter(is_active=True).exclude(IS_WARNED)
    count = 0
    for user in inactive.order_by("pk"):
        _send_warning(user, user.last_seen_at, now, length)
        count += 1
    return count


@transaction.atomic
def _send_warning(user: User, last_seen_at: datetime, now: datetime, retention_months: int) -> None:
    User.objects.filter(pk=user.pk).update(inactivity_warned_at=now)
    queue_email(
        kind="privacy.inactive_account",
        to=user.email,
        template="association/privacy/emails/inactive_account.html",
        context={
            "seen": user.last_login or user.date_joined,
            "ends_on": max(last_seen_at + relativedelta(months=retention_months), now + MIN_NOTICE_PERIOD),
            "login": reverse("account_login"),
        },
        recipient=user,
        key=f"privacy.inactive:{user.pk}:{last_seen_at.isoformat()}:{retention_months}",
    )
