"""Selection of the recipients of a newsletter, with the reason why each one is included or excluded.

The same code serves the live count of the segment editor, the actual sending and the recipient search.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from django.db.models import Exists, OuterRef, Q, QuerySet

from association.people.models import Affiliation, Consent, Person
from cms.core.dated import active_on_q
from cms.imports.summaries import format_thousands
from cms.mail.rules import to_envelope_address
from newsletter.audiences.criteria import (
    CRITERIA,
    STAFF_CONTROLLED_CRITERIA,
    build_segment_filter,
    get_criteria_labels,
    get_criteria_values,
)
from newsletter.audiences.models import Contact, Segment, Suppression, Wish, address_hash
from newsletter.audiences.rules import get_matching_conditions, matches_tree
from newsletter.audiences.services.addresses import get_emails_by_person
from newsletter.audiences.services.preferences import (
    NEWSLETTERS,
    NewsletterPreferences,
    get_newsletter_preferences,
)
from newsletter.letters.models import Letter

REASON_SUBSCRIBED = "vous avez demandé à la recevoir"
REASON_CONSENTED = "vous acceptez les newsletters du réseau"
REASON_CRISIS_ALERT = "le réseau envoie cette alerte à tous ses contacts"
REASON_WORKS_WITH_NETWORK = "vous travaillez avec le réseau"
OPTED_OUT = "désinscription de cette newsletter"
SHARED_EMAIL_OPTED_OUT = "même adresse qu’une personne désinscrite"
NOT_SUBSCRIBED = "pas d’abonnement à cette newsletter, réservée aux abonnés"
UNCONFIRMED = "identité ou exercice à confirmer, pour une newsletter non publique"
NO_ADDRESS = "pas d’adresse e-mail"
SUPPRESSION_KEY_MISSING = "adresse peut-être bloquée (vérification impossible : clé manquante)"
INVALID_EMAIL = "adresse e-mail non valide"
DUPLICATE_EMAIL = "même adresse qu’un autre destinataire"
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
        why: Why they were selected, in the words shown to them in the footer.
        out: Why they are excluded. Empty if they receive the newsletter.
    """

    name: str
    address: str
    organisation: str = ""
    person: int | None = None
    contact: int | None = None
    why: str = ""
    out: str = ""
    kind: str = PEOPLE


def describe_kinds(counts: Mapping[str, int]) -> str:
    """Return a sentence that gives the number of recipients of each kind (a key of KIND_LABELS)."""
    kinds = [
        f"{label.lower()} ({format_thousands(counts[kind])})"
        for kind, label in KIND_LABELS.items()
        if counts.get(kind)
    ]
    return f"Destinataires : {', '.join(kinds) or 'aucun'}."


def get_recipients(letter: Letter | None, *segments: Segment) -> list[Recipient]:
    """Return the candidates for a newsletter and any of the segments, excluded ones included.

    Without a segment, the candidates are the subscribers. A consent-based newsletter adds the people who
    consent to newsletters in general. The crisis newsletter goes to everybody who has not opted out of it or
    of all newsletters. It takes a dozen queries at most, whatever the number of recipients.

    Args:
        letter: None selects everybody in the segments, whatever their preferences.
    """
    return add_recipient_details(get_candidates(letter, *segments), *segments)


def get_candidates(letter: Letter | None, *segments: Segment) -> list[Recipient]:
    """Return the same list as get_recipients(), for counting: people lack their name and segment reason."""
    preferences = get_newsletter_preferences(letter) if letter else NewsletterPreferences({}, {})
    suppressed = dict(Suppression.objects.values_list("address_hash", "reason"))
    is_key_missing = bool(suppressed) and Suppression.objects.unknowable().exists()
    candidates, seen = [], set()
    for recipient in (
        *_get_person_candidates(letter, segments, preferences),
        *_get_contact_candidates(letter, segments, preferences),
    ):
        exclusion = recipient.out
        if not exclusion and not recipient.address:
            exclusion = NO_ADDRESS
        elif not exclusion and to_envelope_address(recipient.address) is None:
            exclusion = INVALID_EMAIL
        elif not exclusion and suppressed and (reason := suppressed.get(address_hash(recipient.address))):
            exclusion = f"adresse bloquée ({Suppression.Reason(reason).label.lower()})"
        elif not exclusion and is_key_missing:
            exclusion = SUPPRESSION_KEY_MISSING
        elif not exclusion and recipient.address in seen:
            exclusion = DUPLICATE_EMAIL
        if not exclusion:
            seen.add(recipient.address)
        candidates.append(recipient if exclusion == recipient.out else replace(recipient, out=exclusion))
    return candidates


def add_recipient_details(candidates: Sequence[Recipient], *segments: Segment) -> list[Recipient]:
    """Return the candidates with each person's name, workplace and reason for being selected."""
    people = _get_people_to_load([recipient.person for recipient in candidates if recipient.person])
    names = {person.pk: person.formal_name for person in people.only("title", "first_name", "last_name")}
    workplaces, reasons = (
        _get_workplaces(people.values("pk")),
        _get_segment_reasons(segments, people.values("pk")),
    )
    return [
        replace(
            recipient,
            name=names[recipient.person],
            organisation=workplaces.get(recipient.person, ""),
            why=REASON_SUBSCRIBED
            if recipient.why == REASON_SUBSCRIBED
            else reasons.get(recipient.person) or recipient.why or REASON_WORKS_WITH_NETWORK,
        )
        if recipient.person
        else recipient
        for recipient in candidates
    ]


def _get_people_to_load(person_ids: Collection[int]) -> QuerySet[Person]:
    """Return the people with these IDs, or all people if there are too many IDs for one query."""
    return (
        Person.objects.filter(pk__in=person_ids)
        if len(person_ids) < MAX_IDS_PER_QUERY
        else Person.objects.all()
    )


def _get_person_candidates(
    letter: Letter | None, segments: Sequence[Segment], preferences: NewsletterPreferences
) -> Iterator[Recipient]:
    chosen = build_segment_filter({"any": [segment.tree for segment in segments]})
    if letter:
        chosen |= Exists(_get_subscriptions(letter).filter(person=OuterRef("pk")))
    if not segments and _is_crisis_newsletter(letter):
        chosen = build_segment_filter({"all": []})
    if not segments and _requires_consent(letter):
        chosen |= Exists(Consent.objects.filter(person=OuterRef("pk"), purpose=NEWSLETTERS, given=True))
    person_ids = list(Person.objects.filter(chosen).values_list("pk", flat=True))
    addresses = get_emails_by_person(_get_people_to_load(person_ids).values("pk"))
    unconfirmed = _get_unconfirmed_ids(letter, segments, _get_people_to_load(person_ids))
    for person_id in person_ids:
        wants, address = preferences.people.get(person_id), addresses.get(person_id, "")
        email_opted_out, willing = (
            preferences.has_email_opted_out((person_id, None), address),
            person_id in preferences.willing,
        )
        yield Recipient(
            "",
            address,
            person=person_id,
            why=REASON_SUBSCRIBED
            if wants
            else REASON_CONSENTED
            if willing
            else REASON_CRISIS_ALERT
            if _is_crisis_newsletter(letter)
            else "",
            out=_get_exclusion_reason(letter, wants, email_opted_out, willing=willing)
            or (UNCONFIRMED if person_id in unconfirmed else ""),
        )


def _get_subscriptions(letter: Letter) -> QuerySet[Wish]:
    """Return every subscription to a newsletter, or only the granted ones if it is closed.

    Later opt-outs are not applied here: they come from the preferences.
    """
    wishes = Wish.objects.filter(letter=letter.pk)
    return wishes.granted() if letter.is_closed else wishes.filter(wants=True)


def _get_unconfirmed_ids(
    letter: Letter | None, segments: Sequence[Segment], people: QuerySet[Person]
) -> set[int]:
    """Return the IDs of the people whom a closed newsletter would reach only through self-declared data.

    Anybody can open an account and claim a profession and a position at any hospital.
    """
    if letter is None or not letter.is_closed:
        return set()
    subscribed = Exists(_get_subscriptions(letter).filter(person=OuterRef("pk")))
    unconfirmed_ids = people.exclude(to_confirm="").exclude(subscribed).values_list("pk", flat=True)
    codes = {line["is"] for segment in segments for line in segment.lines} & STAFF_CONTROLLED_CRITERIA
    facts = get_criteria_values(unconfirmed_ids, codes)
    return {person_id for person_id in unconfirmed_ids if not _get_first_match(segments, facts[person_id])}


def _get_exclusion_reason(
    letter: Letter | None, wants: bool | None, email_opted_out: bool, *, willing: bool = False
) -> str:
    """Return why a candidate's preferences exclude them, or an empty string."""
    if wants is False:
        return OPTED_OUT
    if email_opted_out:
        return SHARED_EMAIL_OPTED_OUT
    return NOT_SUBSCRIBED if wants is None and _requires_consent(letter) and not willing else ""


def _is_crisis_newsletter(letter: Letter | None) -> bool:
    """Return whether this is the crisis newsletter: not advertising, so it needs no consent (CPCE L34-5)."""
    return letter is not None and letter.for_crises


def _requires_consent(letter: Letter | None) -> bool:
    return letter is not None and letter.basis == Letter.Basis.CONSENT and not letter.for_crises


def _get_workplaces(people: QuerySet) -> dict[int, str]:
    """Return the name of each person's main current workplace, by person ID."""
    posts = Affiliation.objects.filter(active_on_q(), person__in=people).order_by("main", "-pk")
    return dict(posts.values_list("person", "organisation__display_name"))


def _get_segment_reasons(segments: Sequence[Segment], people: QuerySet) -> dict[int, str]:
    """Return, by person ID, why the segments select each person, as worded in the footer."""
    lines = [line for segment in segments for line in segment.lines]
    value_labels, facts = (
        get_criteria_labels(lines),
        get_criteria_values(people, {line["is"] for line in lines}),
    )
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
    """Return the footer text that tells a person which (criterion, values) conditions selected them."""
    return (
        f"votre profil correspond à ses destinataires ({format_conditions(conditions, value_labels)})"
        if conditions
        else REASON_WORKS_WITH_NETWORK
    )


def format_conditions(
    conditions: list[tuple[str, list[str]]], value_labels: Mapping[str, dict[str, str]]
) -> str:
    """Format conditions as in « profession : infirmière ; département d’exercice : Gard »."""
    return " ; ".join(
        f"{CRITERIA[code].label.lower()} : {', '.join(value_labels[code].get(key, key) for key in values)}"
        for code, values in conditions
    )


def _get_contact_candidates(
    letter: Letter | None, segments: Sequence[Segment], preferences: NewsletterPreferences
) -> Iterator[Recipient]:
    kinds = {kind for segment in segments for kind in segment.contacts}
    chosen = Q(kind__in=kinds)
    if letter:
        chosen |= Exists(_get_subscriptions(letter).filter(contact=OuterRef("pk")))
    if not segments and _is_crisis_newsletter(
        letter
    ):  # A website subscriber who has no subscription left is no longer a contact of the network.
        chosen = ~Q(kind=Contact.Kind.READER) | Exists(Wish.objects.standing().filter(contact=OuterRef("pk")))
    for contact in Contact.objects.filter(chosen):
        wants = preferences.contacts.get(contact.pk)
        yield Recipient(
            contact.name,
            contact.address,
            contact.organisation,
            contact=contact.pk,
            kind=contact.kind,
            why=REASON_SUBSCRIBED if wants else f"votre adresse a été donnée au réseau ({contact.source})",
            out=_get_exclusion_reason(
                letter, wants, preferences.has_email_opted_out((None, contact.pk), contact.address)
            ),
        )
