"""Lookup of the e-mail address to which a person's newsletters are sent."""

from __future__ import annotations

from collections.abc import Iterable

from django.db.models import QuerySet

from association.people.models import Person, PersonEmail
from newsletter.audiences.models import Contact


def get_emails_by_person(people: Iterable[int] | QuerySet) -> dict[int, str]:
    """Return, by person ID, the preferred trusted e-mail address, or else the oldest one, in lower case."""
    rows = PersonEmail.objects.trusted().filter(person__in=people).order_by("preferred", "-pk")
    return {person: address.lower() for person, address in rows.values_list("person", "address")}


def get_subscriber_email(subscriber: Person | Contact) -> str:
    """Return the e-mail address that receives a subscriber's newsletters, or an empty string."""
    if isinstance(subscriber, Contact):
        return subscriber.address
    return get_emails_by_person([subscriber.pk]).get(subscriber.pk, "")
