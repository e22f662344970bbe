"""Who was present, represented or excused at a meeting, as its minutes list them."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta
from itertools import chain

from django.db.models import Exists, OuterRef, Q

from association.governance.meetings.convocation_document import format_participant
from association.governance.meetings.minutes_wording import CAPACITY_WORDS
from association.governance.meetings.rules.proxies import GivenProxy, RollMember
from association.governance.meetings.rules.proxy_history import ProxyHistory, TimedValue, get_proxy_history
from association.governance.meetings.services.officers import get_offices_at_opening
from association.governance.models import (
    EX_OFFICIO,
    Answer,
    Ballot,
    Meeting,
    Participant,
    Presence,
    Proxy,
    Resolution,
    Seat,
    WrittenVote,
)
from association.records.names import normalize_for_search
from cms.core.french import elide, format_count, french_time
from cms.documents.blocks import Block, make_table

#: An arrival this soon after the opening is not late, unless it missed a vote: the roll is often called then.
ROLL_CALL_DURATION = timedelta(minutes=5)
WRITTEN_VOTE_PREVAILS = ", sauf pour les textes votés par correspondance"


class AttendanceSummary:
    """The members who were present, represented or excused at a meeting, by college."""

    def __init__(self, meeting: Meeting) -> None:
        self.lines = list(meeting.participants.with_names().with_answer())
        for line in self.lines:  # Who was taken off the roll during the meeting had a vote until then.
            if (
                line.no_vote_reason == line.REMOVED
                and line.removed_at > (meeting.opened_at or line.removed_at)
                and not meeting.is_consultation
            ):
                line.no_vote_reason = ""
        self.presences = {}
        presences = Presence.objects.filter(participant__meeting=meeting)
        for row in presences.select_related("person", "participant"):
            self.presences.setdefault(row.participant_id, []).append(row)
        self.named = {participant.pk: format_participant(participant) for participant in self.lines}
        self.offices = {} if meeting.body.is_assembly else get_offices_at_opening(meeting)
        self.weights = {member.pk: member.vote_weight for member in self.lines if member.has_vote}
        self.is_weighted = any(weight > 1 for weight in self.weights.values())
        ballots = Ballot.objects.filter(resolution__item__meeting=meeting).exclude(state=Ballot.State.VOID)
        self.vote_times = sorted(ballots.values_list("opened_at", flat=True))
        self.written_voter_ids = set()
        self.entered_by_staff = {}
        if meeting.takes_written_votes:
            # A vote that entered a ballot remains counted, even if the member then lost its right to vote.
            cast = ballots.filter(
                resolution=OuterRef("resolution"), electors__participant=OuterRef("participant")
            )
            votes = WrittenVote.objects.valid().filter(
                Q(participant__in=self.weights) | Exists(cast), participant__meeting=meeting
            )
            self.entered_by_staff = dict(votes.values_list("participant", "by_staff"))
            self.written_voter_ids = set(self.entered_by_staff)
        self.opened = meeting.opened_at
        self.closed = meeting.closed_at
        self.is_remote = meeting.mode == Meeting.Mode.REMOTE
        self.has_real_times = not meeting.is_opened_afterwards
        self.proxy_history = self._get_proxy_history(meeting)

    def _get_proxy_history(self, meeting: Meeting) -> ProxyHistory:
        roll = {}
        for participant in self.lines:
            weight = participant.vote_weight if participant.has_vote else 0
            roll[participant.pk] = RollMember(participant.pk, participant.college_id, weight)
        presences = [
            TimedValue(presence.participant_id, presence.arrived_at, presence.left_at)
            for presence in chain.from_iterable(self.presences.values())
        ]
        given = []
        for proxy in Proxy.objects.filter(giver__meeting=meeting).exclude(holder=None).order_by("pk"):
            since = proxy.assigned_at or proxy.given_at
            given.append(TimedValue(GivenProxy(proxy.giver_id, proxy.holder_id), since, proxy.ended_at))
        rule = meeting.rule_set.proxy_rule
        return get_proxy_history(roll, presences, given, rule, opened=self.opened, closed=self.closed)

    def has_attended(self, participant: Participant) -> bool:
        return participant.pk in self.presences

    def get_voter_blocks(self) -> Iterator[Block]:
        """Yield the names of those who voted in a written consultation, then of those whom staff entered."""
        yield from _list_names("Votant", self._get_written_voters())
        if names := [name for pk, name in self.named.items() if self.entered_by_staff.get(pk)]:
            yield Block("text", f"Le secrétariat a reçu et saisi le vote de : {' ; '.join(names)}.")

    def _get_written_voters(self) -> list[str]:
        return [
            self._format_with_weight(pk)
            for pk in self.named
            if pk in self.written_voter_ids and pk not in self.presences
        ]

    def _format_with_weight(self, pk: int) -> str:
        """Return a member's name, followed by its number of votes if some members have several."""
        if self.is_weighted and pk in self.weights:
            return f"{self.named[pk]}, {self.weights[pk]} voix"
        return self.named[pk]

    def _count_members(self, ids: list[int]) -> str | int:
        """Return a number of members or, if some have several votes, « 12 (36 voix) »."""
        votes = sum(self.weights.get(pk, 0) for pk in ids)
        return f"{len(ids)} ({votes} voix)" if self.is_weighted and ids else len(ids)

    def describe_movements(self, ballot: Ballot) -> str:
        """Say who arrived or left between the previous vote and this one, or return "".

        Those who arrived before the first vote missed none, and are not named.
        """
        previous = max((at for at in self.vote_times if at < ballot.opened_at), default=None)
        since = previous or self.opened
        movements = []
        for pk in self.weights:
            for presence in self.presences.get(pk, []):
                arrived_at = presence.arrived_at if previous else None
                for noun, at in (("arrivée", arrived_at), ("départ", presence.left_at)):
                    if at and since < at < ballot.opened_at:
                        when = f" à {french_time(at)}" if self.has_real_times else ""
                        attendee = _name_stand_in(presence, self.named[pk]) or self.named[pk]
                        movements.append((at, f"{noun} {elide('de', attendee)}{when}"))
        movements.sort()
        return f"Avant ce vote : {' ; '.join(text for _, text in movements)}." if movements else ""

    def get_uncounted_vote_blocks(self, resolution: Resolution) -> Iterator[Block]:
        """Yield who voted by correspondence on a wording that was then amended or withdrawn, but not how."""
        is_withdrawn = resolution.state == Resolution.State.WITHDRAWN
        votes = resolution.written_votes.all()
        if ids := [vote.participant_id for vote in votes if is_withdrawn or vote.text != resolution.text]:
            names = " ; ".join(map(self._format_with_weight, ids))
            count = format_count(len(ids), "vote")
            weight = f" ({sum(self.weights.get(pk, 0) for pk in ids)} voix)" if self.is_weighted else ""
            verb = "ne sont pas comptés" if len(ids) > 1 else "n’est pas compté"
            cause = "retiré" if is_withdrawn else "modifié"
            yield Block(
                "text", f"Le texte ayant été {cause}, {count} par correspondance{weight} {verb} : {names}."
            )

    def colleges(self) -> list[list[str | int]]:
        """Return [college, voting members, present, represented, voted ahead] rows, then a total row.

        With a single college, only the total row is returned.
        """
        counts: dict[str, list[list[int]]] = {}
        for participant in self.lines:
            if not participant.has_vote:
                continue
            columns = counts.setdefault(_get_college_name(participant), [[], [], [], []])
            voting, present, represented, voted_ahead = columns
            voting.append(participant.pk)
            if self.has_attended(participant):
                present.append(participant.pk)
            elif participant.pk in self.written_voter_ids:
                voted_ahead.append(participant.pk)
            elif participant.pk in self.proxy_history.holders:
                represented.append(participant.pk)
        if not counts:
            return []
        total = {"Ensemble": [list(chain(*column)) for column in zip(*counts.values(), strict=True)]}
        rows = counts | total if len(counts) > 1 else total
        return [[name, *map(self._count_members, columns)] for name, columns in rows.items()]

    def get_name_blocks(self) -> Iterator[Block]:
        """Yield the attendance of a small body, as one paragraph of names for each situation."""
        attendees = sorted(self._get_attendees(), key=self._get_rank)
        yield from _list_names("Présent", [self._describe_attendee(member) for member in attendees])
        yield from _list_names(
            "Pouvoir", [f"{giver} {elide('à', holder)}" for giver, holder in self.proxies()]
        )
        yield from self._get_other_names()

    def get_annex_blocks(self) -> Iterator[Block]:
        """Yield the attendance sheet of an assembly, with a table for each college and one of proxies."""
        yield Block("heading", "Annexe : feuille de présence")
        rows_by_college = {}
        for participant in self._get_attendees():
            rows_by_college.setdefault(_get_college_name(participant), []).append(
                self._get_attendee_row(participant)
            )
        for college, rows in rows_by_college.items():
            yield Block("subheading", f"{college} ({len(rows)})")
            yield make_table(["Membre", "Présent en la personne de", "Présence partielle"], rows)
        if proxies := self.proxies():
            yield Block("subheading", _format_label("Pouvoir", proxies))
            yield make_table(["Mandant", "Mandataire"], proxies)
        yield from self._get_other_names()

    def _get_other_names(self) -> Iterator[Block]:
        if names := self._get_written_voters():
            yield Block("text", f"{' ; '.join(names)}.", lead=f"Vote par correspondance ({len(names)}) :")
        yield from _list_names("Excusé", self.get_excused_names())
        yield from _list_names("Invité", self.guests())

    def _get_attendees(self) -> list[Participant]:
        return [member for member in self.lines if self.has_attended(member) and not member.is_guest]

    def _describe_attendee(self, participant: Participant) -> str:
        """Name who sat for a seat, and when. A holder who never came is named after the stand-in."""
        rows = self.presences[participant.pk]
        member = self._describe_member(participant)
        if len({row.attendee_name for row in rows}) > 1:
            return f"{member}, {self._describe_successive_attendees(rows)}"
        return ", ".join(
            filter(None, [_name_stand_in(rows[0], member) or member, self._describe_periods(rows)])
        )

    def _get_attendee_row(self, participant: Participant) -> list[str]:
        """Return [member, who sat for it, times if it missed a part of the meeting]."""
        rows = self.presences[participant.pk]
        member = self._describe_member(participant)
        if len({row.attendee_name for row in rows}) > 1:
            return [member, self._describe_successive_attendees(rows), ""]
        return [member, _name_attendee(rows[0]), self._describe_periods(rows)]

    def _describe_successive_attendees(self, rows: list[Presence]) -> str:
        """Return « Mme Martin jusqu’à 19 h, puis M. Petit en suppléance à partir de 19 h »."""
        turns = [f"{_name_attendee(row)} {self._format_period(row.arrived_at, row.left_at)}" for row in rows]
        return ", puis ".join(turn.strip() for turn in turns if turn.strip())

    def _describe_periods(self, rows: list[Presence]) -> str:
        return ", puis ".join(
            filter(None, [self._format_period(row.arrived_at, row.left_at) for row in rows])
        )

    def _describe_member(self, participant: Participant) -> str:
        """Return a member's name and votes, its holder's office, and how it took part."""
        rows = self.presences[participant.pk]
        details = [self._format_with_weight(participant.pk)]
        if office := self.offices.get(participant.person_id):
            details.append(office.label.lower())
        if not participant.has_vote:
            details.append("sans droit de vote")
        if not self.is_remote and all(row.remote for row in rows):
            details.append("à distance")
        if participant.pk in self.written_voter_ids:
            details.append("vote par correspondance valable en son absence")
        return ", ".join(details)

    def _format_period(self, since: datetime, until: datetime | None) -> str:
        """Return « à partir de 19 h », « jusqu’à 20 h », both, or "" for the whole meeting."""
        if not self.has_real_times:
            return ""
        clauses = []
        if self.opened:
            late_after = min([self.opened + ROLL_CALL_DURATION, *self.vote_times])
            if since > late_after:
                clauses.append(f"à partir de {french_time(since)}")
        if until and (self.closed is None or until < self.closed):
            clauses.append(f"jusqu’à {french_time(until)}")
        return " ".join(clauses)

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
            if holders := self.proxy_history.holders.get(participant.pk):
                text = ", puis ".join(map(self._format_proxy_holder, holders))
                if participant.pk in self.written_voter_ids:
                    text += WRITTEN_VOTE_PREVAILS
                rows.append([self._format_with_weight(participant.pk), text])
            elif participant.pk in self.proxy_history.uncounted and not self.has_attended(participant):
                proxy, obstacle = self.proxy_history.uncounted[participant.pk]
                text = f"{self.named[proxy.holder]}, non compté : {obstacle.label}"
                rows.append([self.named[participant.pk], text])
        return rows

    def _format_proxy_holder(self, period: TimedValue) -> str:
        """Return a holder's name, with times if needed: « CHU de Toulouse jusqu’à 19 h 30 »."""
        if not self.has_real_times:
            return self.named[period.value]
        since = "" if period.since == self.opened else f" à partir de {french_time(period.since)}"
        until = "" if period.until == self.closed else f" jusqu’à {french_time(period.until)}"
        return f"{self.named[period.value]}{since}{until}"

    def get_excused_names(self) -> list[str]:
        """Return the members who answered that they would not attend, and whose vote nobody cast."""
        attendee_ids = {row.person_id for rows in self.presences.values() for row in rows if row.person_id}
        counted_ids = {*self.presences, *self.proxy_history.holders, *self.written_voter_ids}
        return [
            self.named[participant.pk]
            for participant in self.lines
            if participant.answer in (Answer.Kind.ABSENT, Answer.Kind.PROXY)
            and not (participant.is_guest or participant.pk in counted_ids)
            # A person who attended for another seat was not away.
            and not (participant.seat_id and participant.person_id in attendee_ids)
        ]

    def _get_rank(self, participant: Participant) -> tuple[int, str]:
        """Return a sort key that puts the officers first, in order of office, then the others by name."""
        name = participant.person.last_name if participant.person else ""
        return [*Seat.Office, None].index(self.offices.get(participant.person_id)), normalize_for_search(name)


def _name_attendee(presence: Presence) -> str:
    """Return « Mme Martin », « M. Petit en suppléance » or « Léa Roux (cadre de santé) sur délégation »."""
    name = presence.delegate or presence.attendee_name
    return f"{name} {CAPACITY_WORDS.get(presence.capacity, '')}".strip()


def _name_stand_in(presence: Presence, member: str) -> str:
    """Return « M. Petit en suppléance du Dr Martin », or "" if the person convened attended."""
    if presence.capacity == Presence.Capacity.HOLDER:
        return ""
    return f"{_name_attendee(presence)} {elide('de', member)}"


def _get_college_name(participant: Participant) -> str:
    return participant.college.name if participant.college else EX_OFFICIO


def _list_names(label: str, names: list[str]) -> Iterator[Block]:
    if names:
        yield Block("text", f"{' ; '.join(names)}.", lead=f"{_format_label(label, names)} :")


def _format_label(label: str, rows: list) -> str:
    return f"{label}{'s' if len(rows) > 1 else ''} ({len(rows)})"
