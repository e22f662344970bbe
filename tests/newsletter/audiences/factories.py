"""Test helpers that store recipients and their dated choices, without the services."""

from datetime import UTC, datetime, timedelta

from association.people.models import Consent, ConsentText, Person
from newsletter.audiences.models import Contact, SubscriptionPreference, address_hash
from newsletter.issues.models import Newsletter
from tests import factories


def get_past_time(rank):
    """Return a past time. A higher rank is later."""
    return datetime(2025, 1, 1, tzinfo=UTC) + timedelta(hours=rank)


def create_person(name, **fields):
    return factories.create_person(email=f"{name}@chu.invalid", **fields)


def create_contact(name, kind="press"):
    return Contact.objects.create(address=f"{name}@chu.invalid", kind=kind, source="Congrès")


def create_other_newsletter():
    return Newsletter.objects.create(name="Autre", slug="autre", reply_to="lettres@exemple.invalid")


def create_preference(subscriber, newsletter, is_subscribed, at=0, source="link", **fields):
    fields["person" if isinstance(subscriber, Person) else "contact"] = subscriber
    return SubscriptionPreference.objects.create(
        newsletter=newsletter, is_subscribed=is_subscribed, source=source, at=get_past_time(at), **fields
    )


def create_consent(person, given, at=0, purpose="newsletters"):
    text = ConsentText.objects.filter(purpose=purpose).first()
    Consent.objects.create(
        person=person, purpose=purpose, text=text, given=given, at=get_past_time(at), source="space"
    )


def create_mailbox_opt_out(address, newsletter, at=0, **fields):
    """Create an opt-out that belongs to no person or contact."""
    return SubscriptionPreference.objects.create(
        address_hash=address_hash(address),
        newsletter=newsletter,
        is_subscribed=False,
        source="link",
        at=get_past_time(at),
        **fields,
    )
