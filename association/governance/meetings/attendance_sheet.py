"""The attendance sheet to sign, and the badges, as PDF."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from association.governance.meetings.convocation_document import describe_proxy_rules, get_meeting_header_data
from association.governance.meetings.rules.printed_codes import format_code_in_groups
from association.governance.meetings.services.badge_codes import make_badge_code
from association.governance.models import Answer, Delegate, Meeting, Participant, Presence
from cms.core.french import french_date
from cms.documents import pdf
from cms.documents.qr_codes import qr_code_svg

if TYPE_CHECKING:
    from association.governance.meetings.console.participants import ParticipantLine


def render_attendance_sheet(meeting: Meeting, colleges: Iterable[tuple[str, list[ParticipantLine]]]) -> bytes:
    """Render the attendance sheet as a PDF, one sheet per college so that several desks can sign people in.

    Args:
        colleges: Pairs of (college name, participants).
    """
    return pdf.compile(
        "association/governance/meetings/documents/attendance.typ",
        get_meeting_header_data(meeting)
        | {
            "proxies": describe_proxy_rules(meeting.rule_set),
            "colleges": [[name, [_get_row_data(line) for line in lines]] for name, lines in colleges],
        },
    )


def render_badges(meeting: Meeting, lines: Iterable[ParticipantLine]) -> bytes:
    """Render the participants' badges as a PDF, ten per page, each with the QR code scanned at check-in."""
    return pdf.compile(
        "association/governance/meetings/documents/badges.typ",
        {
            "title": meeting.title,
            "heading": f"{meeting.body.short_name}, {french_date(meeting.starts_at)}",
            "badges": [_get_badge_data(line) for line in lines],
        },
    )


def _get_row_data(line: ParticipantLine) -> dict[str, str]:
    participant = line.participant
    proxy = line.proxy
    holder_name = ""
    if proxy is not None:
        holder_name = proxy.holder.title if proxy.holder else "en blanc"
    substitute, capacity = _get_substitute(line)
    return {
        "title": line.title,
        "about": line.subtitle,
        "voices": _format_votes(participant),
        "barred": participant.no_vote_reason,
        "proxy": holder_name,
        "substitute": substitute,
        "capacity": capacity,
    }


def _get_substitute(line: ParticipantLine) -> tuple[str, str]:
    """Return the name and the capacity of who sits, or is announced, instead of the holder."""
    if delegate := _get_delegate(line):
        return delegate.name, ", ".join(filter(None, [delegate.function, Presence.Capacity.DELEGATE.label]))
    if line.participant.answer == Answer.Kind.DEPUTY:
        return str(line.expected_person), Presence.Capacity.DEPUTY.label
    return "", ""


def _get_delegate(line: ParticipantLine) -> Delegate | None:
    return line.presence.delegate if line.presence else line.delegate


def _format_votes(participant: Participant) -> str:
    if participant.is_guest:
        return "–"
    return str(participant.vote_weight) if participant.has_vote else "0"


def _get_badge_data(line: ParticipantLine) -> dict:
    participant = line.participant
    person = line.expected_person
    name = person.formal_name if person else ""
    if delegate := _get_delegate(line):
        name = delegate.name
    code = make_badge_code(participant)
    return {
        "person": name,
        "organisation": str(participant.organisation or ""),
        "detail": line.group if participant.has_vote else f"{line.group} · sans voix",
        "qr": qr_code_svg(code),
        "code": format_code_in_groups(code),
    }
