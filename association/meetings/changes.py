"""The changes to a meeting that its invitees must always be told of: its date, place and video link."""

from dataclasses import dataclass

from association.meetings.models import BaseMeeting
from association.meetings.schedule import format_date_and_hours, format_meeting_place


@dataclass(frozen=True)
class Change:
    """One detail of a meeting that changed, in French. A value is empty if there was none, or is none now."""

    label: str
    before: str
    after: str


@dataclass(frozen=True)
class Logistics:
    """When and where a meeting is held, as its invitees read it."""

    when: str
    where: str
    link: str


def get_logistics(meeting: BaseMeeting) -> Logistics:
    """Return a snapshot of the date, place and link of a meeting, to compare after an edit."""
    return Logistics(
        when=format_date_and_hours(meeting),
        where=format_meeting_place(meeting),
        link=meeting.link,
    )


def describe_changes(before: Logistics, after: Logistics) -> list[Change]:
    """Return what differs between two snapshots. If nothing does, nobody needs an e-mail."""
    details = [
        Change("Date", before.when, after.when),
        Change("Lieu", before.where, after.where),
        Change("Lien de visioconférence", before.link, after.link),
    ]
    return [detail for detail in details if detail.before != detail.after]
