"""Selection of the recipients of a newsletter, with the reason why each one is included or excluded.

The same code serves the live count of the segment editor and the actual sending.

A crisis alert is not advertising, but it leaves out those who opted out of alerts or of everything (GDPR,
art. 21).
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.db.models.expressions import Combinable

from association.people.models import Affiliation, Consent, Person
from cms.core.dated import active_on_q
from cms.core.errors import get_refusal
from cms.core.french import format_thousands
from cms.mail.rules import to_envelope_address
from newsletter.audiences.criteria import (
    CRITERIA_BY_CODE,
    MATCH_NOBODY,
    STAFF_CONTROLLED_CRITERIA,
    build_segment_filter,
    check_segments,
    get_criteria,
    get_criteria_labels,
    get_criteria_values,
)
from newsletter.audiences.models import (
    Contact,
    MailingList,
    Segment,
    SubscriptionPreference,
    Suppression,
    address_hash,
)
from newsletter.audiences.rules import EXCEPT, get_matching_conditions, matches_tree
from newsletter.audiences.services.addresses import get_emails_by_person
from newsletter.audiences.services.preferences import (
    NEWSLETTER_CONSENT_PURPOSE,
    NewsletterPreferences,
    get_newsletter_preferences,
)
from newsletter.issues.models import Newsletter

REASON_SUBSCRIBED = "vous avez demandé à la recevoir"
REASON_CONSENTED = "vous acceptez les newsletters du réseau"
REASON_CRISIS_ALERT = "le réseau envoie cette alerte à tous ses contacts"
REASON_WORKS_WITH_NETWORK = "vous travaillez avec le réseau"
OPTED_OUT = "désinscription de cette newsletter"
SHARED_EMAIL_OPTED_OUT = "désinscription demandée pour cette adresse"
NOT_SUBSCRIBED = "pas d’abonnement à cette newsletter, réservée aux abonnés"
UNCONFIRMED_IDENTITY_REASON = "identité ou exercice à confirmer, pour une newsletter non publique"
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


def get_default_lists(newsletter: Newsletter | None, segments: Collection[Segment]) -> list[MailingList]:
    """Return all the mailing lists of a newsletter, or none if segments are targeted."""
    return get_mailing_lists(newsletter) if newsletter and not segments else []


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
    newsletter: Newsletter | None, *segments: Segment, lists: Collection[str] | None = None
) -> list[Recipient]:
    """Return the candidates who are in any of the segments or mailing lists, excluded ones included.

    It takes about a dozen queries, whatever the number of recipients.

    Args:
        newsletter: None selects everybody in the segments, whatever their preferences.
        lists: Values of MailingList. None stands for get_default_lists().
    """
    return add_recipient_details(get_candidates(newsletter, *segments, lists=lists), *segments)


def get_candidates(
    newsletter: Newsletter | None, *segments: Segment, lists: Collection[str] | None = None
) -> list[Recipient]:
    """Return the same list as get_recipients(), for counting: people lack their name and segment reason."""
    if get_refusal(check_segments, segments):
        return []
    if lists is None:
        lists = get_default_lists(newsletter, segments)
    preferences = (
        get_newsletter_preferences(newsletter)
        if newsletter
        else NewsletterPreferences({}, {}, owner_ids=Contact.objects.get_owner_ids())
    )
    contacts = list(_get_contact_candidates(newsletter, segments, lists, preferences))
    owner_ids = {
        preferences.owner_ids[row.contact] for row in contacts if row.contact in preferences.owner_ids
    }
    people = _get_person_candidates(newsletter, segments, lists, preferences, owner_ids)
    other_contacts = [row for row in contacts if row.contact not in preferences.owner_ids]
    return exclude_unusable_emails([*people, *other_contacts])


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


def add_recipient_details(candidates: Sequence[Recipient], *segments: Segment) -> list[Recipient]:
    """Return the candidates with each person's name, workplace and reason for being selected."""
    people = _get_people_to_load([recipient.person for recipient in candidates if recipient.person])
    names = {person.pk: person.formal_name for person in people.only("title", "first_name", "last_name")}
    workplaces = _get_workplaces(people.values("pk"))
    reasons = _get_segment_reasons(segments, people.values("pk"))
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
    segments: Sequence[Segment],
    lists: Collection[str],
    preferences: NewsletterPreferences,
    owner_ids: set[int],
) -> Iterator[Recipient]:
    """Yield the people whom the mailing lists or the segments select, then those selected as contacts."""
    chosen: Q | Combinable = build_segment_filter({"any": [segment.tree for segment in segments]})
    if MailingList.NETWORK in lists:
        chosen = build_segment_filter({"all": []})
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
    unconfirmed = _get_unconfirmed_ids(newsletter, segments, _get_people_to_load(person_ids)) - owner_ids
    for person_id in person_ids:
        is_subscribed = preferences.people.get(person_id)
        address = addresses.get(person_id, "")
        email_opted_out = preferences.has_email_opted_out((person_id, None), address)
        has_consented = person_id in preferences.consenting
        if is_subscribed:
            reason = REASON_SUBSCRIBED
        elif has_consented:
            reason = REASON_CONSENTED
        elif _is_crisis_newsletter(newsletter):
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
    newsletter: Newsletter | None, segments: Sequence[Segment], people: QuerySet[Person]
) -> set[int]:
    """Return the IDs of the people whom a closed newsletter would reach only through self-declared data.

    Anybody can open an account and claim a profession and a position at any hospital.
    """
    if newsletter is None or not newsletter.is_closed:
        return set()
    subscribed = Exists(_get_subscriptions(newsletter).filter(person=OuterRef("pk")))
    unconfirmed_ids = people.exclude(to_confirm="").exclude(subscribed).values_list("pk", flat=True)
    codes = {line["is"] for segment in segments for line in segment.lines} & STAFF_CONTROLLED_CRITERIA
    facts = get_criteria_values(unconfirmed_ids, codes)
    return {person_id for person_id in unconfirmed_ids if not _get_first_match(segments, facts[person_id])}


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


def _is_crisis_newsletter(newsletter: Newsletter | None) -> bool:
    """Return whether this is the crisis newsletter: not advertising, so it needs no consent (CPCE L34-5)."""
    return newsletter is not None and newsletter.is_for_crises


def _requires_consent(newsletter: Newsletter | None) -> bool:
    return (
        newsletter is not None
        and newsletter.legal_basis == Newsletter.LegalBasis.CONSENT
        and not newsletter.is_for_crises
    )


def _get_workplaces(people: QuerySet) -> dict[int, str]:
    """Return the name of each person's main current workplace, by person ID."""
    posts = Affiliation.objects.filter(active_on_q(), person__in=people).order_by("main", "-pk")
    return dict(posts.values_list("person", "organisation__display_name"))


def _get_segment_reasons(segments: Sequence[Segment], people: QuerySet) -> dict[int, str]:
    """Return, by person ID, why the segments select each person, as worded in the footer."""
    lines = [line for segment in segments for line in segment.lines]
    value_labels = get_criteria_labels(lines)
    facts = get_criteria_values(people, {line["is"] for line in lines})
    return {
        person: format_footer_reason(_get_first_match(segments, person_facts), value_labels)
        for person, person_facts in facts.items()
    }


def _get_first_match(
    segments: Sequence[Segment], facts: Mapping[str, set[str]]
) -> list[tuple[str, list[str]]]:
    """Return the conditions that a person meets in the first segment that includes them."""
    matching_lines = (segment.lines for segment in segments if matches_tree(segment.tree, facts))
    return get_matching_conditions(next(matching_lines, []), facts)


def format_footer_reason(
    conditions: list[tuple[str, list[str]]], value_labels: Mapping[str, dict[str, str]]
) -> str:
    """Return the footer text that tells a person which (criterion, values) conditions selected them.

    Tags and custom fields are the staff's own notes, so the footer does not quote them.
    """
    conditions = [(code, values) for code, values in conditions if code in CRITERIA_BY_CODE]
    return (
        f"votre profil correspond à ses destinataires ({format_conditions(conditions, value_labels)})"
        if conditions
        else REASON_WORKS_WITH_NETWORK
    )


def format_conditions(
    conditions: list[tuple[str, list[str]]], value_labels: Mapping[str, dict[str, str]]
) -> str:
    """Format conditions as in « profession : infirmière ; département d’exercice : Gard »."""
    criteria = get_criteria([code for code, _ in conditions])
    return " ; ".join(
        f"{criteria[code].label.lower()} : {', '.join(value_labels[code].get(key, key) for key in values)}"
        for code, values in conditions
    )


def _build_contact_filter(segment: Segment) -> Q:
    """Select the contacts of a segment's kinds and tags, except the people whom a « sauf » excludes."""
    chosen = Q(kind__in=segment.contacts)
    if tag_keys := [value for value in segment.contacts if value not in Contact.Kind.values]:
        chosen |= Q(custom_values__has_any_keys=tag_keys)
    exclusions = [line for line in segment.lines if line["join"] == EXCEPT]
    if segment.contacts and exclusions:
        excluded_people = Person.objects.filter(build_segment_filter({"any": exclusions}))
        excluded = Contact.objects.with_owner().filter(owner_id__in=excluded_people.values("pk"))
        chosen &= ~Q(pk__in=excluded.values("pk"))
    return chosen


def _get_contact_candidates(
    newsletter: Newsletter | None,
    segments: Sequence[Segment],
    lists: Collection[str],
    preferences: NewsletterPreferences,
) -> Iterator[Recipient]:
    chosen: Q | Combinable = MATCH_NOBODY
    for segment in segments:
        chosen |= _build_contact_filter(segment)
    if newsletter and MailingList.SUBSCRIBERS in lists:
        chosen |= Exists(_get_subscriptions(newsletter).filter(contact=OuterRef("pk")))
    if MailingList.NETWORK in lists:
        # A website subscriber who has no subscription left is no longer a contact of the network.
        chosen |= ~Q(kind=Contact.Kind.READER) | Exists(
            SubscriptionPreference.objects.active_subscriptions().filter(contact=OuterRef("pk"))
        )
    for contact in Contact.objects.filter(chosen):
        is_subscribed = preferences.contacts.get(contact.pk)
        given_reason = f"votre adresse a été donnée au réseau ({contact.source})"
        email_opted_out = preferences.has_email_opted_out((None, contact.pk), contact.address)
        yield Recipient(
            contact.name,
            contact.address,
            contact.organisation,
            contact=contact.pk,
            kind=contact.kind,
            reason=REASON_SUBSCRIBED if is_subscribed else given_reason,
            exclusion_reason=_get_exclusion_reason(newsletter, is_subscribed, email_opted_out),
        )
