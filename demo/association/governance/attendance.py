"""Replies, proxies and attendance for the demo's governance meetings."""

from django.utils import timezone

from association.governance.meetings.models.participants import Answer, Presence, Proxy
from association.governance.meetings.rules.proxies import GivenProxy, RollMember, get_proxy_denial_reason
from association.governance.meetings.services.answers import get_allowed_answers
from association.governance.meetings.services.participants import get_holders_and_deputies
from association.governance.meetings.services.quorum import AttendanceSnapshot
from association.membership.models import College
from demo.association.organisations.organisations import get_seed
from demo.utils.dates import without_auto_now_add
from demo.utils.randomness import seeded_random

Kind = Answer.Kind
Via = Answer.Via
#: The weight of each reply among those who attend, then among the others. "" means no reply.
COMING = {Kind.PRESENT: 12, Kind.REMOTE: 4, Kind.DEPUTY: 2, Kind.PROXY: 1, "": 3}
AWAY = {Kind.PROXY: 9, Kind.ABSENT: 6, "": 7}

#: The share of proxies that name no holder.
BLANK_PROXY_SHARE = 0.08


class Attendance:
    """The replies, proxies and presences of one meeting, built in memory and then saved.

    Args:
        lines: The saved participants.
        rate: The share of them who attend.
        silent: Primary keys of people who neither reply nor attend.
    """

    def __init__(self, meeting, lines, rate, silent=()):
        self.meeting = meeting
        self.rate = rate
        self.silent = silent
        self.lines = {line.pk: line for line in lines}
        self.members = [
            RollMember(line.pk, line.college_id, line.vote_weight if line.has_vote else 0) for line in lines
        ]
        speakers = zip(self.lines, get_holders_and_deputies(meeting, lines), strict=True)
        self.deputies = {pk: known.deputies for pk, known in speakers}
        self.offered = set(get_allowed_answers(meeting)) | {""}
        self.answers = {}
        self.proxies = {}
        self.presences = {}

    def answer(self, part=1.0):
        """Choose who attends (`self.coming`) and generate replies, of which `part` is the share received."""
        self.coming = set()
        for pk, line in self.lines.items():
            if line.person_id in self.silent:
                continue
            rng = self.lots(line, "answer")
            comes = rng.random() < self.rate
            if comes:
                self.coming.add(pk)
            kind = self._kind(line, rng, COMING if comes else AWAY)
            if kind and rng.random() < part:
                self.answers[pk] = self._answer(line, kind, rng)
        for pk, answer in self.answers.items():
            if answer.kind == Kind.PROXY:
                self._give(pk, answer)

    def arrive(self, pk, at, left_at=None):
        """Record a participant's presence, and end the proxy they gave, if any."""
        line = self.lines[pk]
        answer = self.answers.get(pk)
        self.presences[pk] = Presence(
            participant=line,
            person_id=answer.deputy_id if answer and answer.deputy_id else line.person_id,
            remote=bool(answer) and answer.kind == Kind.REMOTE,
            arrived_at=at,
            left_at=left_at,
        )
        if pk in self.proxies:
            self.proxies[pk].ended_at = at
            self.proxies[pk].end_reason = Proxy.EndReason.GIVER_CAME

    def situation(self, at):
        """Return the members, presences and proxies at a given time, for the quorum rules."""
        present = {
            pk
            for pk, row in self.presences.items()
            if row.arrived_at <= at and (row.left_at is None or at < row.left_at)
        }
        given = [
            GivenProxy(pk, row.holder_id)
            for pk, row in self.proxies.items()
            if row.ended_at is None or at < row.ended_at
        ]
        return AttendanceSnapshot(self.members, present, given)

    def close(self, at):
        """End all presences, and drop those that had not started yet."""
        self.presences = {pk: row for pk, row in self.presences.items() if row.arrived_at < at}
        for row in self.presences.values():
            row.left_at = min(row.left_at or at, at)

    def get_present_in_college(self, college):
        """Return the attending participants of a college, given by its slug, in list order."""
        wanted = College.objects.get(slug=college).pk
        return [line for pk, line in self.lines.items() if line.college_id == wanted and pk in self.presences]

    def save(self):
        with without_auto_now_add(Answer, Proxy):
            for model, rows in (
                (Answer, self.answers),
                (Proxy, self.proxies),
                (Presence, self.presences),
            ):
                model.objects.bulk_create(rows.values())

    def lots(self, line, what):
        """Return a random generator seeded by the purpose, the meeting and the participant."""
        participant_name = line.seat.label if line.seat else get_seed(line.organisation)
        return seeded_random(f"{what} {self.meeting.title} {participant_name}")

    def _kind(self, line, rng, weights):
        offered = {kind: weight for kind, weight in weights.items() if kind in self.offered}
        if not self.deputies[line.pk]:
            offered.pop(Kind.DEPUTY, None)
        if not line.has_vote:
            offered.pop(Kind.PROXY, None)
        return rng.choices(list(offered), list(offered.values()))[0]

    def _answer(self, line, kind, rng):
        waited = rng.uniform(0.02, 0.9) * (min(self.meeting.starts_at, timezone.now()) - line.invited_at)
        return Answer(
            participant=line,
            kind=kind,
            deputy=self.deputies[line.pk][0] if kind == Kind.DEPUTY else None,
            via=rng.choices((Via.LINK, Via.SPACE, Via.STAFF), weights=(6, 3, 1))[0],
            answered_at=line.invited_at + waited,
        )

    def _give(self, pk, answer):
        """Create a proxy, blank or for an eligible holder, preferably one who attends."""
        roll = {member.key: member for member in self.members}
        given_proxies = [GivenProxy(giver, row.holder_id) for giver, row in self.proxies.items()]
        others = [
            key for key in self.lines if key not in self.answers or self.answers[key].kind != Kind.PROXY
        ]
        others.sort(key=lambda key: key not in self.coming)
        rule = self.meeting.rule_set.proxy_rule
        takers = (
            key
            for key in others
            if get_proxy_denial_reason(roll, given_proxies, GivenProxy(pk, key), rule) is None
        )
        blank = self.lots(answer.participant, "proxy").random() < BLANK_PROXY_SHARE
        holder = None if blank else next(takers, None)
        self.proxies[pk] = Proxy(
            giver=answer.participant,
            holder=self.lines[holder] if holder else None,
            via=answer.via,
            given_at=answer.answered_at,
        )
