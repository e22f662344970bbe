"""The convocation, as a letter from the president with the texts, the candidates and a reply form."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from django.utils import timezone
from django.utils.text import capfirst

from association.governance.bodies.rules.wording import format_article_reference
from association.governance.bodies.signatories import get_president
from association.governance.meetings.convocation_document import (
    describe_proxy_rules,
    get_agenda_parts,
    get_meeting_header_data,
)
from association.governance.meetings.minutes_wording import format_body_complement, format_minutes_subject
from association.governance.meetings.services.quorum import get_applicable_decision_rules
from association.governance.models import AgendaItem, Candidate, ItemKind, Mandate, Meeting, Resolution, Seat
from association.governance.votes.outgoing import get_outgoing_without_candidacy
from association.governance.votes.posts import group_by_post
from association.governance.votes.rules.seat_allocation import ElectionMethod
from association.governance.votes.seat_terms import SeatTerms
from association.meetings.schedule import format_long_date, format_meeting_time
from association.organisations.towns import format_place_and_date
from association.people.models import Person
from cms.core.dated import today
from cms.core.french import add_article, format_count, french_date
from cms.documents import pdf
from cms.mail.identity import get_current_identity

#: The office of a president, agreed with their title.
PRESIDENT_OFFICES: dict[str, str] = {Person.Title.MRS: "Présidente", Person.Title.MR: "Président"}
#: The office under a signature when nothing says how to agree it.
NEUTRAL_OFFICE = "Pour la présidence"


@dataclass(frozen=True)
class Signer:
    """The name and the office under a letter. Either is empty if it is unknown."""

    name: str
    office: str


def propose_signer(meeting: Meeting) -> Signer:
    """Return who should sign: the president or, if there is none on file, whoever signed last time.

    A president who has left office is not proposed.
    """
    president = get_president(meeting.body, _get_letter_date(meeting))
    earlier = Meeting.objects.exclude(signer_name="").order_by("-convened_at")
    earlier = (
        earlier.filter(signer_name=president.formal_name) if president else earlier.filter(body=meeting.body)
    )
    last = earlier.first()
    if last and (president or not _is_former_president(last.signer_name)):
        return Signer(last.signer_name, last.signer_office)
    if president is None:
        return Signer("", "")
    return Signer(president.formal_name, PRESIDENT_OFFICES.get(president.title, ""))


def _is_former_president(name: str) -> bool:
    ended = Mandate.objects.filter(seat__office=Seat.Office.PRESIDENT, end_on__lte=today())
    return any(mandate.person.formal_name == name for mandate in ended.select_related("person"))


def get_letter_wording(meeting: Meeting) -> dict[str, str]:
    """Return the sentences and the signature that the letter shares with its e-mail."""
    signer = Signer(meeting.signer_name, meeting.signer_office)
    if not signer.name:
        signer = propose_signer(meeting)
    occasion = _describe_occasion(meeting)
    return {
        "invitation": _write_invitation(meeting, occasion),
        "occasion": occasion,
        "urgency": _describe_urgency(meeting),
        "signer_name": signer.name,
        "signer_office": signer.office or NEUTRAL_OFFICE,
    }


def render_convocation_pdf(meeting: Meeting, *, sent_on: date | None = None, replacement: str = "") -> bytes:
    """Render the convocation as a PDF, from today's data.

    Args:
        sent_on: The day on which this letter leaves. Without it, this is the preview of a draft, or else a
            letter that says that it was rebuilt.
        replacement: The sentence that names the former version.
    """
    data = _get_letter_data(meeting, sent_on)
    if meeting.convened_at and not sent_on:
        for post in data["posts"]:
            post["short_terms"] = ""  # A letter that was not kept announced none.
        replacement = (
            f"Lettre reconstituée le {french_date(timezone.localdate())}, avec les textes et les "
            "candidatures de ce jour. L’original n’a pas été conservé et peut en différer."
        )
    data["replacement"] = replacement
    return pdf.compile("association/governance/meetings/documents/convocation.typ", data)


def _get_letter_data(meeting: Meeting, sent_on: date | None) -> dict:
    rules = meeting.rule_set
    network = get_current_identity()
    resolutions = _get_announced_resolutions(meeting)
    outgoing = get_outgoing_without_candidacy(resolutions, meeting.day)
    terms = SeatTerms(meeting, Seat.objects.filter(elections__in=resolutions))
    wording = get_letter_wording(meeting)
    noun = "seconde convocation" if meeting.is_second_call else "convocation"
    if meeting.short_notice_reason:
        noun += " en urgence"
    return {
        **get_meeting_header_data(meeting),
        **wording,
        "when": capfirst(format_meeting_time(meeting)),
        "subject": f"{noun} {wording['occasion']}",
        "addressees": f"Aux membres {format_body_complement(meeting.body)}",
        "place_and_date": format_place_and_date(network.postal_address, sent_on or _get_letter_date(meeting)),
        "opening": network.openings.get("body_convocation_opening", ""),
        "note": meeting.convocation_note,
        "link": "" if meeting.mode == Meeting.Mode.ON_SITE else meeting.link,
        "agenda": [
            [heading, [_get_item_data(item) for item in items]]
            for heading, items in get_agenda_parts(meeting, with_documents=True)
        ],
        "texts": _group_texts(resolutions),
        "posts": [
            post
            for row in resolutions
            if row.is_election
            for post in _get_posts_data(row, outgoing.get(row.pk, []), terms)
        ],
        "today": sent_on or timezone.localdate(),
        "mode": meeting.mode,
        "is_assembly": meeting.body.is_assembly,
        "takes_candidacies_by_link": rules.election_method == ElectionMethod.PEOPLE,
        "takes_delegates": rules.takes_delegates,
        "takes_written_votes": rules.advance_voting,
        "proxy_form": rules.proxy_cap > 0,
        "proxies": describe_proxy_rules(rules),
    }


def _get_letter_date(meeting: Meeting) -> date:
    """Return the day when the meeting was convened or moved, or today for a draft."""
    return timezone.localdate(meeting.answers_reset_at or meeting.convened_at)


def _describe_occasion(meeting: Meeting) -> str:
    """Return « à l’assemblée générale ordinaire du 12 mars 2026 » or « à la réunion du bureau du… »."""
    subject = format_minutes_subject(meeting)
    if meeting.body.is_assembly and subject.startswith("de "):
        return f"à {subject.removeprefix('de ')}"
    return f"à la réunion {subject}"


def _write_invitation(meeting: Meeting, occasion: str) -> str:
    if meeting.first_call:
        first_day = format_long_date(meeting.first_call.starts_at)
        text = (
            f"Le quorum n’ayant pas été atteint le {first_day}, j’ai l’honneur de vous convoquer de nouveau, "
            f"{occasion}."
        )
        quorums = [rule.quorum_rule(second_call=True) for rule in get_applicable_decision_rules(meeting)]
        if not any(quorum.share for quorum in quorums):
            text += " Nous pourrons délibérer quel que soit le nombre de membres présents ou représentés."
        return text
    if meeting.called_by == Meeting.Caller.BOARD:
        return f"Au nom du conseil d’administration, j’ai l’honneur de vous convoquer {occasion}."
    if meeting.called_by == Meeting.Caller.MEMBERS:
        requesters = format_count(meeting.requester_count, "membre")
        return f"À la demande de {requesters}, j’ai l’honneur de vous convoquer {occasion}."
    return f"J’ai l’honneur de vous convoquer {occasion}."


def _describe_urgency(meeting: Meeting) -> str:
    if not meeting.short_notice_reason:
        return ""
    rules = meeting.rule_set
    notice = f"{format_count(rules.notice_days, 'jour')}{format_article_reference(rules.notice_article)}"
    reason = meeting.short_notice_reason.rstrip(". ")
    return f"Cette convocation vous est adressée en urgence, sans le délai de {notice}. Motif : {reason}."


def _get_item_data(item: AgendaItem) -> dict:
    """Return an item's template data, without confidential document titles: guests get the same PDF."""
    titles = [document.title for document in item.documents.all()]
    return {
        "title": item.title,
        "is_voted": item.kind == ItemKind.DECISION,
        "papers": ["remis en séance"] if titles and item.is_confidential else titles,
    }


def _get_announced_resolutions(meeting: Meeting) -> list[Resolution]:
    """Return the texts and the elections in the order of the agenda, without the confidential ones."""
    rows = Resolution.objects.filter(
        item__in=meeting.items.exclude(audience=AgendaItem.Audience.CONFIDENTIAL)
    )
    rows = rows.exclude(state=Resolution.State.WITHDRAWN).select_related("item", "college")
    return list(rows.order_by("-item__regime", "item__order", "item", "order", "pk"))


def _group_texts(resolutions: list[Resolution]) -> list[tuple[str, list[str]]]:
    """Return the title of each item with its texts."""
    texts: dict[AgendaItem, list[str]] = {}
    for resolution in resolutions:
        if not resolution.is_election:
            texts.setdefault(resolution.item, []).append(resolution.text)
    return [(item.title, rows) for item, rows in texts.items()]


def _get_posts_data(election: Resolution, outgoing: list[Mandate], terms: SeatTerms) -> list[dict]:
    candidates = election.candidates.filter(withdrawn=False).select_related(
        "person", "organisation", "deputy"
    )
    return [
        {
            "body": post.seats[0].body.name,
            "name": post.name or "Tous collèges",
            "seats": len(post.seats),
            "short_terms": terms.announce(post.seats),
            "candidates": [_describe_candidate(candidate) for candidate in post_candidates],
            "outgoing": [_describe_outgoing(row) for row in outgoing if row.seat in post.seats],
        }
        for post, post_candidates in group_by_post(election, list(candidates)).items()
        if post.seats
    ]


def _describe_outgoing(mandate: Mandate) -> str:
    text = f"{mandate.person.get_title_display()} {mandate.person}".strip()
    return f"{text} ({mandate.represented})" if mandate.represented else text


def _describe_candidate(candidate: Candidate) -> str:
    text = f"{candidate.person.get_title_display()} {candidate}".strip()
    if candidate.organisation_name:
        text += f" ({candidate.organisation_name})"
    if candidate.list_name:
        text += f", {candidate.ballot_label}"
    if candidate.deputy:
        text += f", avec {add_article(candidate.deputy.formal_name)} en suppléance"
    return text
