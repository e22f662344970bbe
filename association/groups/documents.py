"""The data for the PDF minutes of a meeting."""

from collections.abc import Iterable
from datetime import datetime
from typing import Any

from association.groups.models import Action, GroupMeeting, Invitee
from association.groups.rules.meetings import split_agenda
from association.meetings.schedule import format_long_date, format_meeting_place, format_meeting_time
from cms.core.french import format_count
from cms.documents import pdf

Presence = Invitee.Presence
#: The (presence, heading) pairs, in the order in which the minutes list them.
PRESENCE_HEADINGS = (
    (Presence.ON_SITE, "Sur place"),
    (Presence.REMOTE, "À distance"),
    (Presence.EXCUSED, "Excusés"),
    (Presence.ABSENT, "Absents"),
)


#: The relations that build_minutes_data() reads, to be prefetched.
MINUTES_PREFETCHES = ("invitees__person", "invitees__organisation", "decisions", "actions__owner")


def build_minutes_data(
    meeting: GroupMeeting, *, correction: str = "", replaces: datetime | None = None
) -> dict[str, Any]:
    """Return the template data for the minutes of a meeting.

    Args:
        correction: What this version corrects.
        replaces: When the previous version was published.
    """
    invitees = list(meeting.invitees.all())
    presences = []
    for presence, heading in PRESENCE_HEADINGS:
        names = [_describe_invitee(invitee) for invitee in invitees if invitee.presence == presence]
        if names:
            presences.append([heading, names])
    decisions = [
        {"text": decision.text, "method": decision.get_method_display()}
        for decision in meeting.decisions.all()
    ]
    actions = [
        {
            "text": action.text,
            "owner": action.owner.formal_name if action.owner else "Le groupe",
            "due": format_due_date(action),
        }
        for action in meeting.actions.all()
    ]
    return {
        "title": f"{meeting.title} – groupe {meeting.group}",
        "reference": f"Compte rendu n° {meeting.pk}",
        "group": str(meeting.group),
        "when": format_meeting_time(meeting),
        "place": format_meeting_place(meeting),
        "version": format_minutes_version(meeting, correction=correction, replaces=replaces),
        "attendance": format_attendance(row.presence for row in invitees),
        "presences": presences,
        "agenda": split_agenda(meeting.agenda),
        "summary": meeting.summary,
        "decisions": decisions,
        "actions": actions,
    }


def render_minutes_pdf(data: dict) -> bytes:
    """Render the result of `build_minutes_data()`."""
    return pdf.compile("association/groups/documents/minutes.typ", data)


def format_due_date(action: Action) -> str:
    """Format the due date of an action: "04/05/2027", or "04/05/2027, abandonnée le 12/04/2027"."""
    dropped_note = f", abandonnée le {action.dropped_on:%d/%m/%Y}" if action.dropped_on else ""
    due_date = f"{action.due_on:%d/%m/%Y}" if action.due_on else "Sans échéance"
    return f"{due_date}{dropped_note}"


def format_minutes_version(
    meeting: GroupMeeting, *, correction: str = "", replaces: datetime | None = None
) -> str:
    """Format the version and publication date of the minutes, with what they replace and correct."""
    published = f"publiée le {format_long_date(meeting.minutes_published_at)}"
    if meeting.minutes_version == 1:
        return f"Version 1, {published}"
    former = f" remplace celle du {format_long_date(replaces)}" if replaces else " remplace la précédente"
    return f"Version {meeting.minutes_version}, {published},{former}. Correction : {correction}"


def format_attendance(presences: Iterable[str]) -> str:
    """Summarise attendance, as in "12 présents, dont 4 à distance ; 3 excusés ; 5 absents."."""
    presences = list(presences)
    counts = {presence: presences.count(presence) for presence in Presence.values}
    present = counts[Presence.ON_SITE] + counts[Presence.REMOTE]
    parts = [format_count(present, "présent")]
    if counts[Presence.REMOTE]:
        parts[0] += f", dont {counts[Presence.REMOTE]} à distance"
    parts += [
        format_count(counts[presence], word)
        for presence, word in ((Presence.EXCUSED, "excusé"), (Presence.ABSENT, "absent"))
        if counts[presence]
    ]
    return " ; ".join(parts) + "."


def _describe_invitee(invitee: Invitee) -> dict[str, str]:
    return {
        "name": invitee.person.formal_name,
        "role": invitee.get_role_display(),
        "organisation": str(invitee.organisation or ""),
    }
