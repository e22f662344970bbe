"""Selection of the recipients of a newsletter, with the reason why each one is included or excluded.

The same code serves the confirmation, which counts them, and the actual sending.

A crisis alert is not advertising, but it leaves out those who opted out of alerts or of everything (GDPR,
art. 21).
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.db.models import Case, Exists, OuterRef, Q, QuerySet, When
from django.db.models.expressions import Combinable

from association.people.models import Affiliation, Consent, Person
from association.questions.answers import EVERYBODY, NOBODY
from cms.core.dated import active_on_q
from cms.core.french import format_thousands
from cms.mail.rules import to_envelope_address
from newsletter.audiences.models import (
    Contact,
    MailingList,
    SubscriptionPreference,
    Suppression,
    address_hash,
)
from newsletter.audiences.services.addresses import get_emails_by_person
from newsletter.audiences.services.footer_reasons import get_footer_reasons
from newsletter.audiences.services.preferences import (
    NEWSLETTER_CONSENT_PURPOSE,
    NewsletterPreferences,
    get_newsletter_preferences,
)
from newsletter.audiences.services.saved_lists import NO_SAVED_LISTS, Removed, Selection
from newsletter.issues.models import Newsletter

REASON_SUBSCRIBED = "vous avez demandé à la recevoir"
REASON_CONSENTED = "vous acceptez les newsletters du réseau"
REASON_WORKS_WITH_NETWORK = "vous travaillez avec le réseau"
REASON_CRISIS_ALERT = "le réseau envoie cette alerte à tous ses contacts"
OPTED_OUT = "désinscription de cette newsletter"
SHARED_EMAIL_OPTED_OUT = "désinscription demandée pour cette adresse"
NOT_SUBSCRIBED = "pas d’abonnement à cette newsletter, réservée aux abonnés"
UNCONFIRMED_IDENTITY_REASON = "identité ou exercice à confirmer, pour une newsletter non publique"
READER_NOT_SUBSCRIBED = "abonnement du site qui ne porte pas sur cette newsletter"
IN_EXCLUDED_LIST = "dans une liste exclue de cet envoi"
NO_ADDRESS = "pas d’adresse e-mail"
SUPPRESSION_KEY_MISSING = "adresse peut-être bloquée (vérification impossible : clé manquante)"
INVALID_EMAIL = "adresse e-mail non valide"
DUPLICATE_EMAIL = "même adresse qu’un autre destinataire"
SUPPRESSED_EMAIL_REASONS = {
    reason.value: f"adresse bloquée ({reason.label.lower()})" for reason in Suppression.Reason
}
#: The database accepts only a limited number of IDs in one query.
MAX_IDS_PER_QUERY = 10_000
PEOPLE = "people"
#: The kinds of recipients are the people of the network, then each kind of contact.
KIND_LABELS = {
    PEOPLE: "Personnes du réseau",
    Contact.Kind.READER.value: "Abonnés du site",
    Contact.Kind.PARTNER.value: "Partenaires",
    Contact.Kind.OTHER.value: "Autres contacts",
    Contact.Kind.PRESS.value: "Presse",
}


@dataclass(frozen=True)
class Recipient:
    """A person or a contact who is a candidate to receive a newsletter.

    Attributes:
        reason: Why they were selected, in the words shown to them in the footer.
        exclusion_reason: Why they are excluded. Empty if they receive the newsletter.
    """

    name: str
    address: str
    organisation: str = ""
    person: int | None = None
    contact: int | None = None
    reason: str = ""
    exclusion_reason: str = ""
    kind: str = PEOPLE


def describe_kinds(counts: Mapping[str, int]) -> str:
    """Return a sentence that gives the number of recipients of each kind (a key of KIND_LABELS)."""
    kinds = [
        f"{label.lower()} ({format_thousands(counts[kind])})"
        for kind, label in KIND_LABELS.items()
        if counts.get(kind)
    ]
    return f"Destinataires : {', '.join(kinds) or 'aucun'}."


def get_mailing_lists(newsletter: Newsletter) -> list[MailingList]:
    """Return the mailing lists to which a newsletter may be sent."""
    if newsletter.is_for_crises:
        return [MailingList.SUBSCRIBERS, MailingList.NETWORK]
    if _requires_consent(newsletter):
        return [MailingList.SUBSCRIBERS, MailingList.CONSENTING]
    return [MailingList.SUBSCRIBERS]


def get_default_lists(newsletter: Newsletter | None, selection: Selection) -> list[MailingList]:
    """Return all the mailing lists of a newsletter, or none if saved lists are targeted."""
    return get_mailing_lists(newsletter) if newsletter and not selection.included else []


def gets_public_page(
    newsletter: Newsletter, lists: Collection[str], kinds: Collection[str] = tuple(KIND_LABELS)
) -> bool:
    """Return whether an issue goes to subscribers whom anybody may join, and so is published on the site.

    Args:
        lists: Values of MailingList.
        kinds: The kinds of recipients that are kept (keys of KIND_LABELS).
    """
    return newsletter.has_public_form and MailingList.SUBSCRIBERS in lists and Contact.Kind.READER in kinds


def get_recipients(
    newsletter: Newsletter | None,
    selection: Selection = NO_SAVED_LISTS,
    *,
    lists: Collection[str] | None = None,
    kinds: Collection[str] = tuple(KIND_LABELS),
) -> list[Recipient]:
    """Return the candidates who are in any of the saved lists or mailing lists, excluded ones included.

    Its number of queries does not depend on the number of recipients.

    Args:
        newsletter: None selects everybody in the saved lists, whatever their preferences.
        lists: Values of MailingList. None stands for get_default_lists().
        kinds: The kinds of recipients that are kept of the mailing lists (keys of KIND_LABELS).
    """
    return _add_details(get_candidates(newsletter, selection, lists=lists, kinds=kinds), selection)


def get_candidates(
    newsletter: Newsletter | None,
    selection: Selection = NO_SAVED_LISTS,
    *,
    lists: Collection[str] | None = None,
    kinds: Collection[str] = tuple(KIND_LABELS),
) -> list[Recipient]:
    """Return the same list as get_recipients(), for counting: people lack their name and a list's reason."""
    if lists is None:
        lists = get_default_lists(newsletter, selection)
    preferences = (
        get_newsletter_preferences(newsletter)
        if newsletter
        else NewsletterPreferences({}, {}, owner_ids=Contact.objects.get_owner_ids())
    )
    contacts = []
    owner_ids = set()
    for contact in _get_contacts(newsletter, selection, lists):
        owner_id = preferences.owner_ids.get(contact.pk)
        kind = PEOPLE if owner_id else contact.kind
        if not (contact.is_listed or kind in kinds):
            continue
        if not owner_id:
            contacts.append(_build_contact_candidate(newsletter, contact, preferences))
        elif not contact.is_mere_reader:
            owner_ids.add(owner_id)
    lists_of_people = lists if PEOPLE in kinds else ()
    people = _get_person_candidates(newsletter, selection, lists_of_people, preferences, owner_ids)
    removed = selection.find_removed()
    return exclude_unusable_emails(_exclude_if_removed(row, removed) for row in (*people, *contacts))


def _exclude_if_removed(recipient: Recipient, removed: Removed) -> Recipient:
    is_removed = (
        recipient.person in removed.person_ids
        or recipient.contact in removed.contact_ids
        or recipient.address in removed.addresses
    )
    return replace(recipient, exclusion_reason=IN_EXCLUDED_LIST) if is_removed else recipient


def exclude_unusable_emails(recipients: Iterable[Recipient]) -> list[Recipient]:
    """Mark as excluded the recipients whose address is missing, invalid, suppressed or already used."""
    suppressed = dict(Suppression.objects.values_list("address_hash", "reason"))
    is_key_missing = bool(suppressed) and Suppression.objects.with_obsolete_key().exists()
    candidates = []
    seen = set()
    for recipient in recipients:
        exclusion = recipient.exclusion_reason
        if not exclusion and not recipient.address:
            exclusion = NO_ADDRESS
        elif not exclusion and to_envelope_address(recipient.address) is None:
            exclusion = INVALID_EMAIL
        elif not exclusion and suppressed and (reason := suppressed.get(address_hash(recipient.address))):
            exclusion = SUPPRESSED_EMAIL_REASONS[reason]
        elif not exclusion and is_key_missing:
            exclusion = SUPPRESSION_KEY_MISSING
        elif not exclusion and recipient.address in seen:
            exclusion = DUPLICATE_EMAIL
        if not exclusion:
            seen.add(recipient.address)
        if exclusion == recipient.exclusion_reason:
            candidates.append(recipient)
        else:
            candidates.append(replace(recipient, exclusion_reason=exclusion))
    return candidates


def _add_details(candidates: Sequence[Recipient], selection: Selection) -> list[Recipient]:
    """Return the candidates with each person's name, workplace and reason for being selected."""
    people = _get_people_to_load([recipient.person for recipient in candidates if recipient.person])
    names = {person.pk: person.formal_name for person in people.only("title", "first_name", "last_name")}
    workplaces = _get_workplaces(people.values("pk"))
    reasons = get_footer_reasons(selection)
    detailed = []
    for recipient in candidates:
        if not recipient.person:
            detailed.append(recipient)
            continue
        reason = recipient.reason
        if reason != REASON_SUBSCRIBED:
            reason = reasons.get(recipient.person) or reason or REASON_WORKS_WITH_NETWORK
        name = names[recipient.person]
        workplace = workplaces.get(recipient.person, "")
        detailed.append(replace(recipient, name=name, organisation=workplace, reason=reason))
    return detailed


def _get_people_to_load(person_ids: Collection[int]) -> QuerySet[Person]:
    """Return the people with these IDs, or all people if there are too many IDs for one query."""
    return (
        Person.objects.filter(pk__in=person_ids)
        if len(person_ids) < MAX_IDS_PER_QUERY
        else Person.objects.all()
    )


def _get_person_candidates(
    newsletter: Newsletter | None,
    selection: Selection,
    lists: Collection[str],
    preferences: NewsletterPreferences,
    owner_ids: set[int],
) -> Iterator[Recipient]:
    """Yield the people whom the mailing lists or the saved lists select, then those selected as contacts."""
    chosen: Q | Combinable = EVERYBODY if MailingList.NETWORK in lists else selection.people
    # Patients and relatives gave their address for one event: they are not contacts of the network.
    chosen &= ~Q(pk__in=Person.objects.general_public().values("pk"))
    if newsletter and MailingList.SUBSCRIBERS in lists:
        chosen |= Exists(_get_subscriptions(newsletter).filter(person=OuterRef("pk")))
    if MailingList.CONSENTING in lists:
        chosen |= Exists(
            Consent.objects.filter(person=OuterRef("pk"), purpose=NEWSLETTER_CONSENT_PURPOSE, given=True)
        )
    person_ids = list(Person.objects.filter(chosen).values_list("pk", flat=True))
    person_ids += sorted(owner_ids.difference(person_ids))
    addresses = get_emails_by_person(_get_people_to_load(person_ids).values("pk"))
    unconfirmed = _get_unconfirmed_ids(newsletter, selection, _get_people_to_load(person_ids)) - owner_ids
    for person_id in person_ids:
        is_subscribed = preferences.people.get(person_id)
        address = addresses.get(person_id, "")
        email_opted_out = preferences.has_email_opted_out((person_id, None), address)
        has_consented = person_id in preferences.consenting
        if is_subscribed:
            reason = REASON_SUBSCRIBED
        elif has_consented:
            reason = REASON_CONSENTED
        elif MailingList.NETWORK in lists:
            reason = REASON_CRISIS_ALERT
        else:
            reason = ""
        exclusion_reason = _get_exclusion_reason(
            newsletter, is_subscribed, email_opted_out, has_consented=has_consented
        )
        if not exclusion_reason and person_id in unconfirmed:
            exclusion_reason = UNCONFIRMED_IDENTITY_REASON
        yield Recipient("", address, person=person_id, reason=reason, exclusion_reason=exclusion_reason)


def _get_subscriptions(newsletter: Newsletter) -> QuerySet[SubscriptionPreference]:
    """Return every subscription to a newsletter, or only the granted ones if it is closed.

    Later opt-outs are not applied here: they come from the preferences.
    """
    preferences = SubscriptionPreference.objects.filter(newsletter=newsletter.pk)
    return preferences.granted() if newsletter.is_closed else preferences.filter(is_subscribed=True)


def _get_unconfirmed_ids(
    newsletter: Newsletter | None, selection: Selection, people: QuerySet[Person]
) -> set[int]:
    """Return the IDs of the people whom a closed newsletter would reach only through self-declared data.

    Anybody can open an account and claim a profession and a position at any hospital.
    """
    if newsletter is None or not newsletter.is_closed:
        return set()
    subscribed = Exists(_get_subscriptions(newsletter).filter(person=OuterRef("pk")))
    unconfirmed = people.exclude(to_confirm="").exclude(subscribed).exclude(selection.people_chosen_by_staff)
    return set(unconfirmed.values_list("pk", flat=True))


def _get_exclusion_reason(
    newsletter: Newsletter | None,
    is_subscribed: bool | None,
    email_opted_out: bool,
    *,
    has_consented: bool = False,
) -> str:
    """Return why a candidate's preferences exclude them, or an empty string."""
    if is_subscribed is False:
        return OPTED_OUT
    if email_opted_out:
        return SHARED_EMAIL_OPTED_OUT
    if is_subscribed is None and _requires_consent(newsletter) and not has_consented:
        return NOT_SUBSCRIBED
    return ""


def _requires_consent(newsletter: Newsletter | None) -> bool:
    """The crisis newsletter is not advertising, so it needs no consent (CPCE L34-5)."""
    return (
        newsletter is not None
        and newsletter.legal_basis == Newsletter.LegalBasis.CONSENT
        and not newsletter.is_for_crises
    )


def _get_workplaces(people: QuerySet) -> dict[int, str]:
    """Return the name of each person's main current workplace, by person ID."""
    posts = Affiliation.objects.filter(active_on_q(), person__in=people).order_by("main", "-pk")
    return dict(posts.values_list("person", "organisation__display_name"))


def _get_contacts(
    newsletter: Newsletter | None, selection: Selection, lists: Collection[str]
) -> QuerySet[Any]:
    """Return the contacts of the saved lists, which are annotated `is_listed`, and of the mailing lists.

    `is_mere_reader` marks a subscriber of the site who did not ask for this newsletter and whom staff never
    tagged. Anybody can become one, and they gave their address for something else.
    """
    chosen: Q | Combinable = selection.contacts
    is_mere_reader: Q | Combinable = NOBODY
    has_subscription = Exists(
        SubscriptionPreference.objects.active_subscriptions().filter(contact=OuterRef("pk"))
    )
    if newsletter:
        has_asked: Q | Combinable = Exists(_get_subscriptions(newsletter).filter(contact=OuterRef("pk")))
        if MailingList.SUBSCRIBERS in lists:
            chosen |= has_asked
        if newsletter.is_for_crises:
            has_asked |= has_subscription
        is_mere_reader = Q(kind=Contact.Kind.READER, custom_values={}) & ~Q(has_asked)
    if MailingList.NETWORK in lists:
        # A website subscriber who has no subscription left is no longer a contact of the network.
        chosen |= ~Q(kind=Contact.Kind.READER) | has_subscription
    return Contact.objects.filter(chosen).annotate(
        is_listed=Case(When(selection.contacts, then=True), default=False),
        is_mere_reader=Case(When(is_mere_reader, then=True), default=False),
    )


def _build_contact_candidate(
    newsletter: Newsletter | None, contact: Any, preferences: NewsletterPreferences
) -> Recipient:
    is_subscribed = preferences.contacts.get(contact.pk)
    given_reason = f"votre adresse a été donnée au réseau ({contact.source})"
    email_opted_out = preferences.has_email_opted_out((None, contact.pk), contact.address)
    exclusion_reason = _get_exclusion_reason(newsletter, is_subscribed, email_opted_out)
    if contact.is_mere_reader and not exclusion_reason:
        exclusion_reason = READER_NOT_SUBSCRIBED
    return Recipient(
        contact.name,
        contact.address,
        contact.organisation,
        contact=contact.pk,
        kind=contact.kind,
        reason=REASON_SUBSCRIBED if is_subscribed else given_reason,
        exclusion_reason=exclusion_reason,
    )
