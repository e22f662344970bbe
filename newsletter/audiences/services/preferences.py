"""Services that record and read subscription preferences (subscriptions and opt-outs)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from django.db import transaction
from django.db.models import Exists, OuterRef, Q
from django.utils import timezone

from association.people.models import Consent, ConsentPurpose, Person, PersonEmail, User
from cms.core.locks import lock_record
from newsletter.audiences.models import (
    ONLY_ACCEPTS,
    REFUSED_CONSENT,
    Contact,
    SubscriptionPreference,
    address_hash,
)
from newsletter.audiences.rules import resolve_preference
from newsletter.audiences.services.addresses import get_emails_by_person, get_subscriber_email
from newsletter.audiences.services.mailboxes import get_mailbox_opt_outs
from newsletter.issues.models import Newsletter

Source = SubscriptionPreference.Source
NEWSLETTER_CONSENT_PURPOSE = ConsentPurpose.NEWSLETTERS
#: The limit applies to one recipient, newsletter and source. Thousands of rows, submitted in a loop, would
#: slow down every list of recipients.
MAX_PREFERENCES_PER_DAY = 5
#: A (person ID, contact ID) pair, one of which is None.
SubscriberKey = tuple[int | None, int | None]


def get_subscriber_lookup(subscriber: Person | Contact) -> dict[str, Person | Contact]:
    """Return the keyword argument, `person` or `contact`, that links a preference to its subscriber."""
    return {"person" if isinstance(subscriber, Person) else "contact": subscriber}


def resolve_subscriber(subscriber: Person | Contact) -> Person | Contact:
    """Return the person who is this contact, or else the subscriber unchanged."""
    if isinstance(subscriber, Contact):
        return subscriber.get_owner() or subscriber
    return subscriber


@transaction.atomic
def record_preference(
    *,
    subscriber: Person | Contact,
    newsletter: Newsletter | None,
    is_subscribed: bool,
    source: str,
    proof: dict | None = None,
    user: User | None = None,
    address: str | None = None,
) -> SubscriptionPreference:
    """Record that a person or a contact subscribes to a newsletter or opts out of it.

    A repeated opt-out is stored only once. A subscription is stored each time, because it is the latest proof
    of consent. Of the preferences of one day, only the first one and the last few are kept.

    The choice of a contact who is a known person is recorded for that person, who takes over the contact's
    history.

    Args:
        newsletter: None means all newsletters, which is allowed only for an opt-out.
        address: The mailbox for which the choice is made, or "" for none. By default, the one that receives
            the subscriber's newsletters.

    Raises:
        ValueError: The call subscribes to all newsletters at once.
    """
    if newsletter is None and is_subscribed:
        raise ValueError("one subscribes to a newsletter, not to all")
    subscriber = resolve_subscriber(subscriber)
    lock_record(subscriber)
    if isinstance(subscriber, Person):
        contacts = Contact.objects.owned_by(subscriber).values("pk")
        SubscriptionPreference.objects.filter(contact__in=contacts).update(person=subscriber, contact=None)
    if address is None:
        address = get_subscriber_email(subscriber)
    mailbox = address_hash(address) if address else ""
    previous = SubscriptionPreference.objects.filter(
        newsletter=newsletter, **get_subscriber_lookup(subscriber)
    ).first()
    is_repeated = (
        previous
        and not (previous.is_subscribed or is_subscribed)
        and mailbox in ("", previous.address_hash)
        and _is_opt_out_in_force(newsletter, get_subscriber_preferences(subscriber))
    )
    # An opt-out recorded by staff ends a subscription to a closed newsletter. The recipient's own does not.
    ends_subscription = (newsletter is None or newsletter.is_closed) and source == Source.STAFF
    if previous and is_repeated and (previous.source == source or not ends_subscription):
        return previous
    recent = SubscriptionPreference.objects.filter(
        newsletter=newsletter,
        source=source,
        at__gt=timezone.now() - timedelta(days=1),
        **get_subscriber_lookup(subscriber),
    )
    if is_subscribed and newsletter and newsletter.is_closed and source not in (Source.STAFF, Source.IMPORT):
        proof = (proof or {}) | {ONLY_ACCEPTS: True}
    SubscriptionPreference.objects.filter(
        pk__in=list(recent.values_list("pk", flat=True))[MAX_PREFERENCES_PER_DAY - 2 : -1]
    ).delete()
    return SubscriptionPreference.objects.create(
        newsletter=newsletter,
        is_subscribed=is_subscribed,
        source=source,
        at=timezone.now(),
        address_hash=mailbox,
        proof=proof or {},
        recorded_by=user,
        **get_subscriber_lookup(subscriber),
    )


def _is_opt_out_in_force(
    newsletter: Newsletter | None, preferences: Mapping[int | None, bool | None]
) -> bool:
    """Return whether the last opt-out still applies. One subscription cancels an opt-out from everything."""
    return True not in preferences.values() if newsletter is None else preferences[newsletter.pk] is False


def get_subscriber_preferences(subscriber: Person | Contact) -> dict[int | None, bool | None]:
    """Return the preferences of a subscriber, with the opt-outs of their mailbox, by newsletter ID.

    The key None holds their preference for newsletters in general. Withdrawing consent to newsletters does
    not opt out of the crisis newsletter: only an opt-out from it or from everything does.
    """
    latest = {}
    for_all = None
    subscriber = resolve_subscriber(subscriber)
    rows = SubscriptionPreference.objects.all()
    rows = rows.for_person(subscriber) if isinstance(subscriber, Person) else rows.filter(contact=subscriber)
    mailbox = address_hash(get_subscriber_email(subscriber))
    of_mailbox = SubscriptionPreference.objects.filter(address_hash=mailbox)
    opt_outs = get_mailbox_opt_outs(of_mailbox.exclude(proof__has_key=REFUSED_CONSENT)).get(mailbox, [])
    for row in sorted([*rows, *opt_outs], key=lambda row: (row.at, row.pk)):
        if row.newsletter_id is None:
            for_all = (row.at, False)
        else:
            latest[row.newsletter_id] = (row.at, row.is_subscribed)
    crisis_newsletter_ids = Newsletter.objects.filter(is_for_crises=True).values_list("pk", flat=True)
    crisis_preferences = {
        newsletter: resolve_preference(latest.get(newsletter), for_all)
        for newsletter in crisis_newsletter_ids
    }
    if isinstance(subscriber, Person) and (
        consent := subscriber.consents.filter(purpose=NEWSLETTER_CONSENT_PURPOSE).first()
    ):
        for_all = max(filter(None, (for_all, (consent.at, consent.given))))
    preferences = {
        newsletter: resolve_preference(preference, for_all) for newsletter, preference in latest.items()
    }
    preferences |= {
        newsletter: is_subscribed
        for newsletter, is_subscribed in crisis_preferences.items()
        if is_subscribed is not None
    }
    return preferences | ({None: for_all[1]} if for_all else {})


@dataclass(frozen=True)
class NewsletterPreferences:
    """Everybody's preferences for one newsletter.

    Attributes:
        people: By person ID, True, False or None, as returned by `rules.resolve_preference()`.
        contacts: The same by contact ID.
        consenting: By person ID, the time of a consent to newsletters in general that is still in force.
        subscribed_at_by_key: The time of the latest subscription, by (person ID, contact ID).
        opted_out_at_by_email: By e-mail address, the time of the latest opt-out of anybody who uses it.
        owner_ids: The person ID of each contact who is a known person. Both have the same preferences.
        mailbox_opt_outs: By address hash, the opt-outs that were made for a mailbox, whoever has it now.
    """

    people: dict[int, bool | None]
    contacts: dict[int, bool | None]
    consenting: dict[int, datetime] = field(default_factory=dict)
    subscribed_at_by_key: dict[SubscriberKey, datetime] = field(default_factory=dict)
    opted_out_at_by_email: dict[str, datetime] = field(default_factory=dict)
    owner_ids: dict[int, int] = field(default_factory=dict)
    mailbox_opt_outs: dict[str, list[SubscriptionPreference]] = field(default_factory=dict)

    def has_email_opted_out(self, key: SubscriberKey, address: str) -> bool:
        """Return whether a mailbox opted out after this (person ID, contact ID) subscribed.

        A mailbox counts as one recipient, whichever records share it.
        """
        person_id, _ = key
        consented_at = self.consenting.get(person_id) if person_id else None
        times = [self.opted_out_at_by_email.get(address)]
        for opt_out in self.mailbox_opt_outs.get(address_hash(address), []):
            is_lifted = opt_out.newsletter_id is None and consented_at and consented_at >= opt_out.at
            if not is_lifted:
                times.append(opt_out.at)
        opted_out_at = max(filter(None, times), default=None)
        subscribed_at = self.subscribed_at_by_key.get(key)
        return opted_out_at is not None and (subscribed_at is None or opted_out_at > subscribed_at)


def get_newsletter_preferences(newsletter: Newsletter) -> NewsletterPreferences:
    """Return everybody's preferences for a newsletter, general ones included, in a fixed number of queries.

    A `Consent` that refuses newsletters does not apply to the crisis newsletter, which needs no consent.
    """
    latest: dict[SubscriberKey, tuple[datetime, bool]] = {}
    general: dict[SubscriberKey, tuple[datetime, bool]] = {}
    rows = SubscriptionPreference.objects.filter(Q(newsletter=newsletter.pk) | Q(newsletter=None)).order_by(
        "at", "pk"
    )
    owner_ids = Contact.objects.get_owner_ids()
    contact_addresses = {}
    for person, contact, address, newsletter_id, is_subscribed, at in rows.with_subscriber().values_list(
        "person", "contact", "contact__address", "newsletter", "is_subscribed", "at"
    ):
        if contact and not is_subscribed:
            contact_addresses[contact] = address
        key: SubscriberKey = (owner_ids[contact], None) if contact in owner_ids else (person, contact)
        choices = general if newsletter_id is None else latest
        choices[key] = (at, is_subscribed)
    if not newsletter.is_for_crises:
        for person, given, at in _get_consents():
            consent = (at, given)
            general[person, None] = max(general.get((person, None), consent), consent)
    for choices in (latest, general):
        choices |= {
            (None, contact): choices[person, None]
            for contact, person in owner_ids.items()
            if (person, None) in choices
        }
    resolved = {
        key: resolve_preference(latest.get(key), general.get(key)) for key in latest.keys() | general.keys()
    }
    opted_out_at: dict[SubscriberKey, datetime] = {}
    for key, (at, is_subscribed) in (*latest.items(), *general.items()):
        if not is_subscribed:
            opted_out_at[key] = max(at, opted_out_at.get(key, at))
    people = {person: is_subscribed for (person, _), is_subscribed in resolved.items() if person}
    contacts = {contact: is_subscribed for (_, contact), is_subscribed in resolved.items() if contact}
    consenting = {
        person: at for (person, _), (at, is_subscribed) in general.items() if person and is_subscribed
    }
    subscribed_at = {key: at for key, (at, is_subscribed) in latest.items() if is_subscribed}
    current_opt_outs = {key: at for key, at in opted_out_at.items() if resolved[key] is False}
    if newsletter.is_for_crises:
        rows = rows.exclude(proof__has_key=REFUSED_CONSENT)
    return NewsletterPreferences(
        people=people,
        contacts=contacts,
        consenting=consenting,
        subscribed_at_by_key=subscribed_at,
        opted_out_at_by_email=_get_opted_out_emails(newsletter, current_opt_outs, contact_addresses),
        owner_ids=owner_ids,
        mailbox_opt_outs=get_mailbox_opt_outs(rows),
    )


def _get_opted_out_emails(
    newsletter: Newsletter, opt_outs: Mapping[SubscriberKey, datetime], contact_addresses: Mapping[int, str]
) -> dict[str, datetime]:
    """Convert opt-out times by (person ID, contact ID) into the latest opt-out time by e-mail address."""
    opt_out_rows = SubscriptionPreference.objects.filter(
        Q(newsletter=newsletter.pk) | Q(newsletter=None), is_subscribed=False
    )
    refused_consents = Consent.objects.filter(purpose=NEWSLETTER_CONSENT_PURPOSE, given=False)
    people = Person.objects.filter(
        Q(pk__in=opt_out_rows.values("person")) | Q(pk__in=refused_consents.values("person"))
    )
    # The opt-out of a person who died or left does not apply to a colleague who still uses the same mailbox.
    active_emails = PersonEmail.objects.filter(person__departed_on=None).values("address")
    shared = Exists(PersonEmail.objects.filter(address__in=active_emails, person=OuterRef("pk")))
    people = people.exclude(shared, departed_on__isnull=False)
    by_email: dict[str, datetime] = {}
    for key, address in (
        *(((person, None), address) for person, address in get_emails_by_person(people.values("pk")).items()),
        *(((None, contact), address) for contact, address in contact_addresses.items()),
    ):
        if at := opt_outs.get(key):
            by_email[address] = max(at, by_email.get(address, at))
    return by_email


def _get_consents() -> Iterable[tuple[int, bool, datetime]]:
    """Return the newsletter consents as (person ID, given, time) tuples, oldest first."""
    rows = Consent.objects.filter(purpose=NEWSLETTER_CONSENT_PURPOSE).order_by("at", "pk")
    return rows.values_list("person", "given", "at")
