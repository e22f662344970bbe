"""The yearly e-mail that asks people to confirm their profile."""

from datetime import date, datetime, time, timedelta

from django.db.models import Exists, OuterRef, Q
from django.utils import timezone

from association.people.models import Affiliation, Person
from cms.core.dated import active_on_q, today
from cms.mail.models import Message
from cms.mail.services import queue_email

ONE_YEAR = timedelta(days=365)
MESSAGE_KEY_PREFIX = "people.profile:"


def send_profile_reminders(on: date | None = None) -> int:
    """E-mail people whose profile has not been confirmed for a year, and return the number of e-mails.

    Only people with an active account and a current affiliation are reminded, once a year. The message's
    idempotency key combines the person, the date of their last confirmation (or else of their record's
    creation) and the years elapsed since.
    """
    on = on or today()
    since = on - ONE_YEAR
    created_before = timezone.make_aware(datetime.combine(since + timedelta(days=1), time.min))
    current_affiliations = Affiliation.objects.filter(active_on_q(on), person=OuterRef("pk"))
    due = Person.objects.filter(
        Exists(current_affiliations),
        Q(profile_confirmed_on__lte=since) | Q(profile_confirmed_on=None, created_at__lt=created_before),
        user__is_active=True,
    )
    existing_keys = set(
        Message.objects.filter(key__startswith=MESSAGE_KEY_PREFIX).values_list("key", flat=True)
    )
    count = 0
    for person in due.prefetch_related("emails").order_by("pk"):
        last_confirmed_on = person.profile_confirmed_on or timezone.localtime(person.created_at).date()
        key = (
            f"{MESSAGE_KEY_PREFIX}{person.pk}:{last_confirmed_on.isoformat()}:"
            f"{(on - last_confirmed_on) // ONE_YEAR}"
        )
        if key in existing_keys or not person.preferred_email:
            continue
        queue_email(
            kind="people.profile_reminder",
            to=person.preferred_email,
            template="association/people/emails/profile_reminder.html",
            context={"person": person},
            recipient=person,
            key=key,
        )
        count += 1
    return count
