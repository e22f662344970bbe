"""Services that record and read subscription preferences (subscriptions and opt-outs)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from django.db import transaction
from django.db.models import Exists, OuterRef, Q
from django.utils import timezone

from association.people.models import Consent, ConsentPurpose, Person, PersonEmail, User
from newsletter.audiences.models import ONLY_ACCEPTS, Contact, Wish
from newsletter.audiences.rules import resolve_preference
from newsletter.audiences.services.addresses import get_emails_by_person
from newsletter.letters.models import Letter

NEWSLETTERS = ConsentPurpose.NEWSLETTERS
#: The limit applies to one recipient, newsletter and source. Thousands of rows, submitted in a loop, would
#: slow down every list of recipients.
MAX_PREFERENCES_PER_DAY = 5


def get_subscriber_lookup(subscriber: Person | Contact) -> dict[str, Person | Contact]:
    """Return the keyword argument, `person` or `contact`, that links a preference to its subscriber."""
    return {"person" if subscriber._meta.model_name == "person" else "contact": subscriber}


@transaction.atomic
def record_preference(
    *,
    who: Person | Contact,
    letter: Letter | None,
    wants: bool,
    source: str,
    proof: dict | None = None,
    user: User | None = None,
) -> Wish:
    """Record that a person or a contact subscribes to a newsletter or opts out of it.

    A repeated opt-out is stored only once. A subscription is stored each time, because it is the latest proof
    of consent. Of the preferences of one day, only the first one and the last few are kept.

    Args:
        letter: None means all newsletters, which is allowed only for an opt-out.

    Raises:
        ValueError: The call subscribes to all newsletters at once.
    """
    if letter is None and wants:
        raise ValueError("one subscribes to a letter, not to all")
    type(who).objects.select_for_update(of=("self",)).get(pk=who.pk)
    previous = Wish.objects.filter(letter=letter, **get_subscriber_lookup(who)).first()
    is_repeated = (
        previous
        and not (previous.wants or wants)
        and _is_opt_out_in_force(letter, get_subscriber_preferences(who))
    )
    # An opt-out recorded by staff ends a subscription to a closed newsletter. The recipient's own does not.
    ends_subscription = (letter is None or letter.is_closed) and source == Wish.Source.STAFF
    if is_repeated and (previous.source == source or not ends_subscription):
        return previous
    recent = Wish.objects.filter(
        letter=letter, source=source, at__gt=timezone.now() - timedelta(days=1), **get_subscriber_lookup(who)
    )
    if wants and letter.is_closed and source not in (Wish.Source.STAFF, Wish.Source.IMPORT):
        proof = (proof or {}) | {ONLY_ACCEPTS: True}
    Wish.objects.filter(
        pk__in=list(recent.values_list("pk", flat=True))[MAX_PREFERENCES_PER_DAY - 2 : -1]
    ).delete()
    return Wish.objects.create(
        letter=letter,
        wants=wants,
        source=source,
        at=timezone.now(),
        proof=proof or {},
        recorded_by=user,
        **get_subscriber_lookup(who),
    )


def _is_opt_out_in_force(letter: Letter | None, preferences: Mapping[int | None, bool | None]) -> bool:
    """Return whether the last opt-out still applies. One subscription cancels an opt-out from everything."""
    return True not in preferences.values() if letter is None else preferences[letter.pk] is False


def get_subscriber_preferences(subscriber: Person | Contact) -> dict[int | None, bool | None]:
    """Return the preferences that a subscriber has expressed, by newsletter ID.

    The key None holds their preference for newsletters in general. Withdrawing consent to newsletters does
    not opt out of the crisis newsletter: only an opt-out from it or from everything does.
    """
    latest, for_all = {}, None
    for wish in Wish.objects.filter(**get_subscriber_lookup(subscriber)).order_by("at", "pk"):
        if wish.letter_id is None:
            for_all = (wish.at, False)
        else:
            latest[wish.letter_id] = (wish.at, wish.wants)
    crisis_letter_ids = Letter.objects.filter(for_crises=True).values_list("pk", flat=True)
    crisis_preferences = {
        letter: resolve_preference(latest.get(letter), for_all) for letter in crisis_letter_ids
    }
    if subscriber._meta.model_name == "person" and (
        consent := subscriber.consents.filter(purpose=NEWSLETTERS).first()
    ):
        for_all = max(filter(None, (for_all, (consent.at, consent.given))))
    preferences = {letter: resolve_preference(preference, for_all) for letter, preference in latest.items()}
    preferences |= {letter: wants for letter, wants in crisis_preferences.items() if wants is not None}
    return preferences | ({None: for_all[1]} if for_all else {})


@dataclass(frozen=True)
class NewsletterPreferences:
    """Everybody's preferences for one newsletter.

    Attributes:
        people: By person ID, True, False or None, as returned by `rules.resolve_preference()`.
        contacts: The same by contact ID.
        willing: The IDs of the people who consent to newsletters in general.
        asked: The time of the latest subscription, by (person ID, contact ID).
        refusing: By e-mail address, the time of the latest opt-out of anybody who uses it.
    """

    people: dict
    contacts: dict
    willing: frozenset = frozenset()
    asked: dict = field(default_factory=dict)
    refusing: dict = field(default_factory=dict)

    def has_email_opted_out(self, key: tuple[int | None, int | None], address: str) -> bool:
        """Return whether anybody with this address opted out after this (person ID, contact ID) subscribed.

        A mailbox counts as one recipient, whichever records share it.
        """
        opted_out_at, subscribed_at = self.refusing.get(address), self.asked.get(key)
        return opted_out_at is not None and (subscribed_at is None or opted_out_at > subscribed_at)


def get_newsletter_preferences(letter: Letter) -> NewsletterPreferences:
    """Return everybody's preferences for a newsletter, general ones included, in a fixed number of queries.

    A `Consent` that refuses newsletters does not apply to the crisis newsletter, which needs no consent.
    """
    latest, general = {}, {}
    rows = Wish.objects.filter(Q(letter=letter.pk) | Q(letter=None)).order_by("at", "pk")
    for person, contact, letter_id, wants, at in rows.values_list(
        "person", "contact", "letter", "wants", "at"
    ):
        (general if letter_id is None else latest)[person, contact] = (at, wants)
    for person, given, at in () if letter.for_crises else _get_consents():
        general[person, None] = max(filter(None, (general.get((person, None)), (at, given))))
    resolved = {
        key: resolve_preference(latest.get(key), general.get(key)) for key in latest.keys() | general.keys()
    }
    opted_out_at = {}
    for key, (at, wants) in (*latest.items(), *general.items()):
        if not wants:
            opted_out_at[key] = max(at, opted_out_at.get(key, at))
    return NewsletterPreferences(
        {person: wants for (person, _), wants in resolved.items() if person},
        {contact: wants for (_, contact), wants in resolved.items() if contact},
        frozenset(person for (person, _), (_, wants) in general.items() if person and wants),
        asked={key: at for key, (at, wants) in latest.items() if wants},
        refusing=_get_opted_out_emails(
            letter, {key: at for key, at in opted_out_at.items() if resolved[key] is False}
        ),
    )


def _get_opted_out_emails(
    letter: Letter, opt_outs: Mapping[tuple[int | None, int | None], datetime]
) -> dict[str, datetime]:
    """Convert opt-out times by (person ID, contact ID) into the latest opt-out time by e-mail address."""
    opt_out_rows = Wish.objects.filter(Q(letter=letter.pk) | Q(letter=None), wants=False)
    refused_consents = Consent.objects.filter(purpose=NEWSLETTERS, given=False)
    people = Person.objects.filter(
        Q(pk__in=opt_out_rows.values("person")) | Q(pk__in=refused_consents.values("person"))
    )
    # The opt-out of a person who died or left does not apply to a colleague who still uses the same mailbox.
    active_emails = PersonEmail.objects.filter(person__departed_on=None).values("address")
    shared = Exists(PersonEmail.objects.filter(address__in=active_emails, person=OuterRef("pk")))
    people = people.exclude(shared, departed_on__isnull=False)
    contacts = Contact.objects.filter(pk__in=opt_out_rows.values("contact")).values_list("pk", "address")
    by_email = {}
    for key, address in (
        *(((person, None), address) for person, address in get_emails_by_person(people.values("pk")).items()),
        *(((None, contact), address) for contact, address in contacts),
    ):
        if at := opt_outs.get(key):
            by_email[address] = max(at, by_email.get(address, at))
    return by_email


def _get_consents() -> Iterable[tuple[int, bool, datetime]]:
    """Return the newsletter consents as (person ID, given, time) tuples, oldest first."""
    rows = Consent.objects.filter(purpose=NEWSLETTERS).order_by("at", "pk")
    return rows.values_list("person", "given", "at")
