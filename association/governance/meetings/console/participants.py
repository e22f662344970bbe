"""The participants as the console shows them: who may attend, who is present, which proxies they hold."""

from __future__ import annotations

from dataclasses import dataclass, field

from association.governance.meetings.rules.proxies import GivenProxy, UncountedReason, partition_proxies
from association.governance.meetings.rules.quorum import ATTENDING_ANSWERS
from association.governance.meetings.services.delegates import get_delegate_answers
from association.governance.meetings.services.participants import (
    HolderAndDeputies,
    get_representatives_by_participant,
)
from association.governance.meetings.services.quorum import AttendanceSnapshot, get_attendance_snapshot
from association.governance.models import EX_OFFICIO, GUESTS, Answer, Delegate, Meeting, Participant, Presence
from association.people.models import Person
from association.records.names import normalize_for_search

#: The reason why a proxy does not count, shown after « pas compté : ».
OBSTACLE_LABELS = {
    UncountedReason.BLANK: "en blanc, à attribuer",
    UncountedReason.SELF: "donné à soi-même",
    UncountedReason.GIVER_PRESENT: "le membre est présent",
    UncountedReason.GIVER_WITHOUT_VOTE: "le membre ne vote pas",
    UncountedReason.HOLDER_ABSENT: "mandataire absent",
    UncountedReason.HOLDER_WITHOUT_VOTE: "mandataire sans droit de vote",
    UncountedReason.COLLEGE: "mandataire d’un autre collège",
    UncountedReason.CAP: "le mandataire a le maximum de pouvoirs",
}


@dataclass(frozen=True)
class ProxyStatus:
    """An active proxy, and whether it counts now.

    Attributes:
        uncounted_reason: The reason why it does not count, or an empty string.
        needs_assignment: Whether it is waiting for a holder.
    """

    giver: ParticipantLine
    holder: ParticipantLine | None
    counted: bool
    uncounted_reason: str
    needs_assignment: bool


@dataclass
class ParticipantLine:
    """A participant as the console shows it.

    Attributes:
        presence: Its current presence, if any.
        past_presences: Its presences that have ended.
        proxy: The proxy that it has given.
        held_proxy_count: The number of proxies that it holds and that count.
        delegate: The delegate that its answer announces.
    """

    participant: Participant
    representatives: HolderAndDeputies
    presence: Presence | None = None
    past_presences: list[Presence] = field(default_factory=list)
    proxy: ProxyStatus | None = None
    held_proxy_count: int = 0
    delegate: Delegate | None = None

    @property
    def pk(self) -> int:
        return self.participant.pk

    @property
    def is_shown_as_person(self) -> bool:
        """Return whether the participant is shown as a person (a seat or a guest), not as an organisation."""
        return bool(self.participant.seat_id or self.participant.is_guest)

    @property
    def title(self) -> str:
        participant = self.participant
        return str(
            (participant.person or participant.seat) if self.is_shown_as_person else participant.organisation
        )

    @property
    def subtitle(self) -> str:
        """Return the subtitle: a person's organisation and seat, or an organisation's representative."""
        participant = self.participant
        if not self.is_shown_as_person:
            return str(self.representatives.holder or "sans représentant désigné")
        seat = participant.seat.label_without_number if participant.seat else ""
        return " · ".join(str(part) for part in (participant.organisation, seat) if part)

    @property
    def group(self) -> str:
        if self.participant.is_guest:
            return GUESTS
        return str(self.participant.college or EX_OFFICIO)

    @property
    def answer(self) -> str:
        """Return the label of the current answer (« Je viens »), or an empty string if there is none."""
        kind = self.participant.answer
        return Answer.Kind(kind).label if kind else ""

    @property
    def will_attend(self) -> bool:
        """Return whether the current answer says that somebody will attend."""
        return self.participant.answer in ATTENDING_ANSWERS

    @property
    def is_awaited(self) -> bool:
        """Return whether somebody is expected and nobody has checked in yet."""
        return self.will_attend and self.presence is None and not self.past_presences

    @property
    def expected_attendee(self) -> Person | Delegate | None:
        """Return the default attendee: the announced delegate, or else the person expected."""
        return self.delegate or self.expected_person

    @property
    def expected_person(self) -> Person | None:
        """Return the announced deputy, or else the holder, or else the first deputy."""
        announced = next(
            (
                deputy
                for deputy in self.representatives.deputies
                if deputy.pk == self.participant.answer_deputy
            ),
            None,
        )
        return announced or next(iter(self.representatives.everybody), None)

    @property
    def is_attendee_known(self) -> bool:
        """Return whether it is known who attends for the member."""
        if self.is_awaited:
            return True
        return len(self.representatives.everybody) < 2 and self.delegate is None

    @property
    def can_send_delegate(self) -> bool:
        return not self.participant.is_guest and self.participant.meeting.rule_set.takes_delegates

    @property
    def possible_attendees(self) -> list[tuple[Person, str]]:
        """Return the possible attendees as (person, role label), with the expected one first."""
        people = [(deputy, "suppléant") for deputy in self.representatives.deputies]
        if holder := self.representatives.holder:
            people.insert(0, (holder, "invité" if self.participant.is_guest else "titulaire"))
        return sorted(people, key=lambda pair: pair[0] != self.expected_person)

    @property
    def search_text(self) -> str:
        """Return the normalised text that searches are matched against."""
        organisation = self.participant.organisation
        texts = [person.search_text for person in self.representatives.everybody]
        if self.delegate:
            texts.append(normalize_for_search(self.delegate.name))
        if self.presence:
            texts.append(normalize_for_search(self.presence.delegate_name))
        return " ".join(
            [normalize_for_search(self.title), organisation.search_text if organisation else "", *texts]
        )


@dataclass(frozen=True)
class ParticipantList:
    lines: list[ParticipantLine]
    proxies: list[ProxyStatus]
    snapshot: AttendanceSnapshot

    def get_line(self, pk: int | None) -> ParticipantLine | None:
        """Return the line of the participant with this id, or None."""
        return next((line for line in self.lines if line.pk == pk), None)


def load_participants(meeting: Meeting) -> ParticipantList:
    """Load a meeting's participants with their attendance and proxies, in a constant number of queries."""
    representatives = get_representatives_by_participant(meeting)
    rows = meeting.participants.with_names().with_answer()
    lines = {
        row.pk: ParticipantLine(row, representatives[row.pk]) for row in rows if row.pk in representatives
    }
    for presence in Presence.objects.filter(participant__meeting=meeting).select_related("person"):
        line = lines.get(presence.participant_id)
        if line and presence.left_at:
            line.past_presences.append(presence)
        elif line:
            line.presence = presence
    for answer in get_delegate_answers(meeting) if meeting.rule_set.takes_delegates else ():
        if line := lines.get(answer.participant_id):
            line.delegate = answer.delegate
    snapshot = get_attendance_snapshot(meeting)
    proxies = _attach_proxies(meeting, lines, snapshot)
    return ParticipantList(list(lines.values()), proxies, snapshot)


def _attach_proxies(
    meeting: Meeting, lines: dict[int, ParticipantLine], snapshot: AttendanceSnapshot
) -> list[ProxyStatus]:
    """Return the status of each active proxy, and set `proxy` and `held_proxy_count` on their lines."""
    partition = partition_proxies(
        snapshot.roll, snapshot.present, snapshot.given, meeting.rule_set.proxy_rule
    )
    obstacles: dict[GivenProxy, UncountedReason | None] = dict(partition.uncounted)
    obstacles |= dict.fromkeys(partition.counted)
    statuses = []
    for proxy, obstacle in obstacles.items():
        giver = lines.get(proxy.giver)
        holder = lines.get(proxy.holder)
        if giver is None:
            continue
        reason = OBSTACLE_LABELS[obstacle] if obstacle else ""
        giver.proxy = ProxyStatus(
            giver, holder, obstacle is None, reason, needs_assignment=proxy.needs_assignment(snapshot.present)
        )
        statuses.append(giver.proxy)
        if holder and obstacle is None:
            holder.held_proxy_count += 1
    return statuses


def search_participants(
    roll: ParticipantList, query: str
) -> list[tuple[ParticipantLine, Person | Delegate | None]]:
    """Search participants by word prefix, ignoring accents. A unique match on a full name is returned alone.

    Returns:
        Pairs of (line, the person or delegate that the query names, or None).
    """
    words = normalize_for_search(query).split()
    if not words:
        return []
    matches = [line for line in roll.lines if _matches_prefixes(words, line.search_text)]
    exact_matches = [line for line in matches if normalize_for_search(line.title) == " ".join(words)]
    return [
        (line, _get_matching_person(line, words))
        for line in (exact_matches if len(exact_matches) == 1 else matches)
    ]


def _get_matching_person(line: ParticipantLine, words: list[str]) -> Person | Delegate | None:
    organisation = line.participant.organisation
    if organisation and _matches_prefixes(words, organisation.search_text):
        return None
    people: list[Person | Delegate] = [
        person for person in line.representatives.everybody if _matches_prefixes(words, person.search_text)
    ]
    if line.delegate and _matches_prefixes(words, normalize_for_search(line.delegate.name)):
        people.append(line.delegate)
    return people[0] if len(people) == 1 else None


def get_line_of_single_attendee(
    matches: list[tuple[ParticipantLine, Person | Delegate | None]],
) -> tuple[ParticipantLine, Person | Delegate] | None:
    """Return a member that expects the attendee, if a search names the same one for several members."""
    attendees = {attendee for _, attendee in matches}
    if len(attendees) != 1:
        return None
    attendee = attendees.pop()
    if attendee is None:
        return None
    is_delegate = isinstance(attendee, Delegate)
    if is_delegate and len({line.participant.person_id for line, _ in matches}) > 1:
        return None
    expecting = [line for line, _ in matches if line.expected_attendee == attendee and not line.proxy]
    expecting.sort(key=lambda line: line.presence is not None)
    return (expecting[0], attendee) if expecting else None


def _matches_prefixes(words: list[str], text: str) -> bool:
    text = f" {text}"
    return all(f" {word}" in text for word in words)
