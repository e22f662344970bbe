"""The minutes of a meeting as a PDF, and the data for templates/documents/governance_minutes.typ."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from django.utils import timezone

from association.governance.meetings.convocation_document import (
    format_item_kind,
    format_participant,
    get_agenda_parts,
    get_meeting_header_data,
)
from association.governance.meetings.rules.proxies import GivenProxy, RollMember
from association.governance.meetings.rules.proxy_history import TimedValue, get_proxy_history
from association.governance.meetings.services.officers import describe_assessors, describe_chairs
from association.governance.meetings.services.quorum import describe_quorum
from association.governance.models import (
    EX_OFFICIO,
    AgendaItem,
    Answer,
    Ballot,
    Interest,
    ItemKind,
    Meeting,
    Participant,
    Presence,
    Proxy,
    QuorumRecord,
    Resolution,
)
from association.governance.votes.result_wording import (
    describe_ballot,
    describe_recorded_votes,
    describe_terms,
)
from association.meetings.schedule import format_meeting_place
from cms.core.french import french_date, french_time
from cms.core.models import AuditEntry
from cms.documents import pdf

UNANNOUNCED_VOTE_NOTE = "L’ordre du jour n’annonçait pas de décision sur ce point."


def render_minutes_pdf(meeting: Meeting, *, draft: bool = False) -> bytes:
    """Render the minutes of a closed meeting, or its record of non-quorum, as a PDF.

    Args:
        draft: Whether to mark them as a draft, for reading before they are generated or approved.
    """
    data = get_minutes_data(meeting)
    reference = f"Projet de {data['reference'].lower()}" if draft else data["reference"]
    return pdf.compile("governance_minutes", data | {"reference": reference})


def get_minutes_data(meeting: Meeting) -> dict:
    """Return the template data of the minutes, in a constant number of queries."""
    roll = AttendanceSummary(meeting)
    stamps = meeting.quorum_records.all()
    quorums, voted, withdrawn = (
        QuorumNarrator(stamps),
        _get_resolutions_by_item(meeting),
        _get_withdrawals_by_item(meeting),
    )
    unannounced = _get_unannounced_item_ids(meeting)
    return get_meeting_header_data(meeting) | {
        "reference": "Procès-verbal de carence" if meeting.without_quorum else "Procès-verbal",
        "without_quorum": meeting.without_quorum,
        "day": french_date(meeting.starts_at),
        "facts": _get_header_rows(meeting),
        "closed": _format_closing_time(meeting),
        "signatures": meeting.get_signatures(),
        "colleges": roll.colleges(),
        "present": roll.present(),
        "guests": roll.guests(),
        "proxies": roll.proxies(),
        "excused": roll.away(excused=True),
        "absent": roll.away(excused=False),
        "stamps": _describe_stamps(stamps),
        "items": [
            [heading, [_get_item_data(item, quorums, voted, withdrawn, unannounced) for item in rows]]
            for heading, rows in get_agenda_parts(meeting)
        ],
        "approved": french_date(meeting.minutes_approved_on) if meeting.minutes_approved_on else "",
    }


def _describe_stamps(stamps: Iterable[QuorumRecord]) -> list[str]:
    """Say whether the quorum was reached at the opening, and at each later count made outside an item."""
    sentences, regimes = [], set()
    for stamp in stamps:
        if stamp.item_id is None:
            hour = _format_time(stamp.recorded_at)
            when = f"À {hour}" if stamp.regime in regimes else f"À l’ouverture de la séance ({hour})"
            regimes.add(stamp.regime)
            sentences.append(f"{when}, {describe_quorum([stamp])} : {stamp.explanation}.")
    return sentences


def _get_header_rows(meeting: Meeting) -> list[list[str]]:
    """Return the [label, value] rows at the top of the minutes."""
    assessors = describe_assessors(meeting)
    facts = {
        "Objet": meeting.title,
        "Lieu": format_meeting_place(meeting),
        "Convocation": meeting.convened_at
        and f"envoyée le {french_date(meeting.convened_at)}, pour {_format_time(meeting.starts_at)}",
        "Présidence de séance": describe_chairs(meeting),
        "Secrétariat de séance": meeting.get_signers()[1],
        "Assesseurs" if len(assessors) > 1 else "Assesseur": ", ".join(assessors),
        "Ouverte à": _format_time(meeting.opened_at),
        "Levée à": _format_closing_time(meeting),
    }
    return [[label, value] for label, value in facts.items() if value]


#: The column headings of the table of attendees.
ATTENDEE_HEADINGS = ("Membre", "Représenté par", "Présence")


class AttendanceSummary:
    """The members who were present, represented or absent at a meeting, by college."""

    def __init__(self, meeting: Meeting) -> None:
        self.lines = list(meeting.participants.with_names().with_answer())
        self.presences = {}
        for row in Presence.objects.filter(participant__meeting=meeting).select_related("person"):
            self.presences.setdefault(row.participant_id, []).append(row)
        self.named = {participant.pk: format_participant(participant) for participant in self.lines}
        self.opened, self.closed = meeting.opened_at, meeting.closed_at
        #: By giver: who held each proxy and when, and the proxies that never counted.
        self.proxy_holders, self.uncounted_proxies = get_proxy_history(
            {
                participant.pk: RollMember(
                    participant.pk, participant.college_id, participant.vote_weight * participant.has_vote
                )
                for participant in self.lines
            },
            [
                TimedValue(row.participant_id, row.arrived_at, row.left_at)
                for rows in self.presences.values()
                for row in rows
            ],
            [
                TimedValue(
                    GivenProxy(row.giver_id, row.holder_id), row.assigned_at or row.given_at, row.ended_at
                )
                for row in Proxy.objects.filter(giver__meeting=meeting).exclude(holder=None).order_by("pk")
            ],
            meeting.rule_set.proxy_rule,
            opened=self.opened,
            closed=self.closed,
        )

    def has_attended(self, participant: Participant) -> bool:
        return participant.pk in self.presences

    def colleges(self) -> list[list[str | int]]:
        """Return [college, voting members, present, represented] rows, then a total row.

        With a single college, only the total row is returned.
        """
        counts = {}
        for participant in self.lines:
            if not participant.has_vote:
                continue
            count = counts.setdefault(_get_college_name(participant), [0, 0, 0])
            count[0] += 1
            count[1] += self.has_attended(participant)
            count[2] += participant.pk in self.proxy_holders and not self.has_attended(participant)
        if not counts:
            return []
        rows = [[name, *count] for name, count in counts.items()] if len(counts) > 1 else []
        return [*rows, ["Ensemble", *map(sum, zip(*counts.values(), strict=True))]]

    def present(self) -> list[list]:
        """Return the table of attendees of each college, as [college, [headings, *rows]]."""
        rows_by_college = {}
        for participant in self.lines:
            if self.has_attended(participant) and not participant.is_guest:
                rows_by_college.setdefault(_get_college_name(participant), []).append(
                    self._get_attendee_row(participant)
                )
        return [
            [name, _drop_empty_columns([ATTENDEE_HEADINGS, *rows])] for name, rows in rows_by_college.items()
        ]

    def _get_attendee_row(self, participant: Participant) -> list[str]:
        rows = self.presences[participant.pk]
        people = dict.fromkeys(row.person for row in rows if row.person)
        if participant.seat_id:  # The seat's holder is already named in the first column.
            people.pop(participant.person, None)
        office = participant.seat.get_office_display().lower() if participant.seat else ""
        return [
            ", ".join(
                filter(
                    None,
                    [
                        self.named[participant.pk],
                        office,
                        "" if participant.has_vote else "sans droit de vote",
                    ],
                )
            ),
            ", ".join(person.formal_name for person in people),
            ", ".join(_format_presence_times(row) for row in rows),
        ]

    def guests(self) -> list[str]:
        return [
            f"{invitee.person.formal_name}{f' ({invitee.organisation})' if invitee.organisation else ''}"
            for invitee in self.lines
            if invitee.is_guest and self.has_attended(invitee)
        ]

    def proxies(self) -> list[list[str]]:
        """Return a row per proxy: [giver, who held it and when, or why it never counted]."""
        rows = []
        for participant in self.lines:
            if holders := self.proxy_holders.get(participant.pk):
                rows.append(
                    [self.named[participant.pk], ", puis ".join(map(self._format_proxy_holder, holders))]
                )
            elif participant.pk in self.uncounted_proxies and not self.has_attended(participant):
                proxy, obstacle = self.uncounted_proxies[participant.pk]
                text = f"{self.named[proxy.holder]}, non compté : {obstacle.label}"
                rows.append([self.named[participant.pk], text])
        return rows

    def _format_proxy_holder(self, period: TimedValue) -> str:
        """Return a holder's name, with times if needed: « CHU de Toulouse jusqu’à 19 h 30 »."""
        since = "" if period.since == self.opened else f" à partir de {_format_time(period.since)}"
        until = "" if period.until == self.closed else f" jusqu’à {_format_time(period.until)}"
        return f"{self.named[period.value]}{since}{until}"

    def away(self, *, excused: bool) -> list[str]:
        """Return the names of the members who were neither present nor represented.

        Args:
            excused: True for those who answered that they would not attend, False for the others.
        """
        attendee_ids = {row.person_id for rows in self.presences.values() for row in rows if row.person_id}
        return [
            self.named[participant.pk]
            for participant in self.lines
            if not (
                participant.is_guest or self.has_attended(participant) or participant.pk in self.proxy_holders
            )
            and not (
                participant.seat_id and participant.person_id in attendee_ids
            )  # They attended for another seat.
            and (participant.answer in (Answer.Kind.ABSENT, Answer.Kind.PROXY)) == excused
        ]


def _drop_empty_columns(table: list) -> list[list[str]]:
    """Return a table without its empty columns. Its first row holds the headings."""
    columns = [column for column in zip(*table, strict=True) if any(column[1:])]
    return [list(row) for row in zip(*columns, strict=True)]


def _get_college_name(participant: Participant) -> str:
    return participant.college.name if participant.college else EX_OFFICIO


class QuorumNarrator:
    """The writer of the quorum sentence before each vote, which skips one that repeats the previous one.

    Call its methods in document order, which may differ from the order of the votes.
    """

    def __init__(self, stamps: Iterable[QuorumRecord]) -> None:
        self.last_explanations = {
            stamp.regime: stamp.explanation for stamp in stamps if stamp.item_id is None
        }
        self.last = {stamp.item_id: stamp for stamp in stamps}

    def describe_for_item(self, item: AgendaItem) -> str:
        stamp = self.last.get(item.pk)
        return self.describe_for_vote(item, stamp.explanation, reached=stamp.reached) if stamp else ""

    def describe_for_vote(self, item: AgendaItem, explanation: str, *, reached: bool = True) -> str:
        """Return « Le quorum est atteint : 29 sur 57 membres… », or an empty string if unchanged.

        `reached` defaults to True because a vote cannot open without a quorum.
        """
        if explanation in ("", self.last_explanations.get(item.regime)):
            return ""
        self.last_explanations[item.regime] = explanation
        return f"Le quorum {'est' if reached else 'n’est pas'} atteint : {explanation}."


def _get_item_data(
    item: AgendaItem,
    quorums: QuorumNarrator,
    voted: dict[int, list[Resolution]],
    withdrawn: dict[int, list[str]],
    unannounced: set[int],
) -> dict:
    resolutions = voted.get(item.pk, [])
    has_ballot = any(
        ballot.state != Ballot.State.VOID for resolution in resolutions for ballot in resolution.ballots.all()
    )
    needs_decision = item.kind in ItemKind.deciding()
    return {
        "title": item.title,
        "kind": format_item_kind(item),
        "hour": _format_time(item.opened_at),
        "quorum": quorums.describe_for_item(item) if needs_decision and not has_ballot else "",
        "confidential": item.is_confidential,
        "said": "" if item.is_confidential else item.notes,
        "unannounced": UNANNOUNCED_VOTE_NOTE if item.pk in unannounced else "",
        "votes": [_get_resolution_data(item, resolution, quorums) for resolution in resolutions],
        "withdrawn": withdrawn.get(item.pk, []),
    }


def _get_unannounced_item_ids(meeting: Meeting) -> set[int]:
    """Return the ids of the items put to the vote although the agenda announced no decision."""
    allowed = AuditEntry.objects.for_instance(meeting).filter(action="governance.allow_vote")
    return set(allowed.values_list("data__item", flat=True))


def _get_resolutions_by_item(meeting: Meeting) -> dict[int, list[Resolution]]:
    """Return the resolutions by item id, without withdrawn or confidential ones that had no ballot."""
    by_item = {}
    resolutions = Resolution.objects.filter(item__meeting=meeting).select_related("item__meeting")
    for resolution in resolutions.prefetch_related("ballots", "candidates__person").order_by("order", "pk"):
        is_left_out = resolution.state == Resolution.State.WITHDRAWN or resolution.item.is_confidential
        if resolution.ballots.all() or not is_left_out:
            by_item.setdefault(resolution.item_id, []).append(resolution)
    return by_item


def _get_resolution_data(item: AgendaItem, resolution: Resolution, quorums: QuorumNarrator) -> dict:
    """Return the text of a resolution, its state and the result of each ballot."""
    sentences = []
    for ballot in resolution.ballots.all():
        if ballot.state != Ballot.State.VOID:
            sentences.append(quorums.describe_for_vote(item, ballot.quorum))
        sentences += [describe_ballot(ballot), *describe_recorded_votes(ballot)]
    return {
        "text": resolution.text,
        "state": "Sans décision"
        if resolution.state == Resolution.State.PREPARED
        else resolution.get_state_display(),
        "ballots": [*filter(None, sentences), *describe_terms(resolution)],
    }


def _get_withdrawals_by_item(meeting: Meeting) -> dict[int, list[str]]:
    """Return, by item id, the members who withdrew for a conflict of interest, each with the reason."""
    relations = ("participant__organisation", "participant__person", "participant__seat")
    interests = Interest.objects.filter(item__meeting=meeting, withdraws=True).select_related(*relations)
    by_item = {}
    for interest in interests:
        by_item.setdefault(interest.item_id, []).append(
            f"{format_participant(interest.participant)} ({interest.reason.rstrip('.')})"
        )
    return by_item


def _format_time(moment: datetime | None) -> str:
    return french_time(moment) if moment else ""


def _format_closing_time(meeting: Meeting) -> str:
    """Return the closing time, with the date if on a later day: « 23 h », « 0 h 40 le 13 mars 2026 »."""
    if meeting.closed_at is None:
        return ""
    late = timezone.localdate(meeting.closed_at) > meeting.day
    return _format_time(meeting.closed_at) + (f" le {french_date(meeting.closed_at)}" if late else "")


def _format_presence_times(presence: Presence) -> str:
    """Return the arrival and departure times: « 18 h – 19 h 30 »."""
    return " – ".join(_format_time(moment) for moment in (presence.arrived_at, presence.left_at) if moment)
