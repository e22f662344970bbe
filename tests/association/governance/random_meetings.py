"""Plays a random meeting or consultation through the services, noting what was cast and what was shown."""

from contextlib import suppress
from dataclasses import dataclass, field
from datetime import timedelta
from itertools import count

from django.utils import timezone

from association.governance.bodies.services import statutes
from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.services import (
    agendas,
    attendance,
    convocation,
    opening_and_closing,
    proxies,
    second_call,
)
from association.governance.meetings.services.roll_updates import update_roll
from association.governance.models import Mandate, Meeting, Resolution, RuleSet
from association.governance.votes.backoffice.consultations import MeetingOrConsultationView
from association.governance.votes.rules.majorities import MajorityBase
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import (
    ballots,
    consultations,
    counting,
    resolutions,
    roll_call,
    voting,
    written_votes,
)
from association.membership.models import College
from association.membership.services import memberships
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.governance import factories as governance_factories
from tests.association.governance.vote_helpers import build_hand_count

CHOICES = {"for": [FOR], "against": [AGAINST], "blank": []}


@dataclass
class Vote:
    """A ballot as its participants saw it."""

    #: The explanation of the quorum and the result, as the screen gave them.
    quorum: str
    result: str = ""
    #: The number of votes of each voting member, and who was in the room, when it opened. By name.
    weights: dict[str, int] = field(default_factory=dict)
    present: set[str] = field(default_factory=set)
    #: The answers given in the meeting, by member.
    cast: dict[str, str] = field(default_factory=dict)
    chair: str = ""


def get_name(participant):
    return participant.person.formal_name if participant.seat_id else str(participant.organisation)


class RandomMeeting:
    """A meeting whose members and secretary act at random. An action that is refused is simply not done.

    Attributes:
        written: The last written answer of each member, by text ID and then by name.
        votes: By text ID.
        shown: The last explanation of the quorum that the screen gave.
    """

    def __init__(self, body, random, clock, tellers):
        self.body = body
        self.random = random
        self.clock = clock
        self.tellers = tellers
        self.numbers = count(1)
        self.draw_rules(body.rule_sets.get())

    @property
    def meeting(self):
        return governance_factories.reload_meeting(self.convened)

    def begin(self, meeting):
        self.convened = meeting
        self.written = {}
        self.votes = {}
        self.shown = ""

    def get_members(self):
        return list(self.meeting.participants.voting().with_names().order_by("pk"))

    def get_texts(self):
        texts = Resolution.objects.filter(item__meeting=self.convened, state=Resolution.State.PREPARED)
        return list(texts.order_by("item__order", "order"))

    def pick(self, rows):
        if not rows:
            raise BusinessRuleError("Rien à choisir.")
        return self.random.choice(rows)

    def draw_answer(self):
        return self.random.choice(["for", "for", "against", "against", "blank"])

    def happen(self, number, *actions):
        for action in self.random.choices(actions, k=number):
            self.clock.shift(timedelta(minutes=1))
            with suppress(BusinessRuleError):
                action()

    def draw_rules(self, rule_set):
        choice = self.random.choice
        RuleSet.objects.filter(pk=rule_set.pk).update(
            advance_voting=True,
            casting_vote=choice([True, True, True, False]),
            proxy_cap=choice([1, 2]),
            proxies_same_college=False,
        )
        usual = (1, 2, True, MajorityBase.CAST)
        other = (*choice([(1, 2, True), (2, 3, False)]), choice(MajorityBase.values))
        numerator, denominator, strict, base = choice([usual, other])
        rule_set.decision_rules.update(
            quorum_numerator=1,
            quorum_denominator=choice([2, 4]),
            quorum_strict=choice([True, False]),
            quorum_base=choice(["heads", "voices"]),
            quorum_in_person=choice([True, False, False, False]),
            quorum_per_college=self.body.is_assembly and choice([True, False]),
            second_numerator=choice([0, 1]),
            second_denominator=4,
            majority_numerator=numerator,
            majority_denominator=denominator,
            majority_strict=strict,
            majority_base=base,
        )
        if self.body.is_assembly:
            rule_set.college_weights.update_or_create(
                college=College.objects.get(name="Hôpitaux"), defaults={"vote_weight": choice([1, 2, 3])}
            )

    def adopt_rules(self):
        if not self.body.rule_sets.filter(effective_on=factories.today()).exists():
            draft = statutes.draft_rules(body=self.body)
            self.draw_rules(draft)
            statutes.adopt_rules(rule_set=draft, effective_on=factories.today(), adopted_by="AGE")

    def resign(self):
        """End a mandate or suspend a member, and return the participant."""
        member = self.pick(self.get_members())
        today = factories.today()
        if member.seat_id:
            mandates = Mandate.objects.filter(person=member.person, end_on=None, start_on__lt=today)
            if not mandates.update(end_on=today, end_reason=Mandate.EndReason.OTHER):
                raise BusinessRuleError("Ce mandat est fini, ou vient de commencer.")
        else:
            memberships.suspend(membership=member.organisation.memberships.get(), on=today, reason="Départ")
        return member

    def replace(self):
        member = self.resign()
        name = f"Nouveau {next(self.numbers)}"
        if member.seat_id:
            governance_factories.create_mandate(
                member.seat, factories.create_person(last_name=name), start_on=factories.today()
            )
        else:
            governance_factories.create_member(member.college, name)

    def update_roll(self):
        update_roll(meeting=self.meeting, with_rules=self.random.random() < 0.7)

    def vote_in_writing(self):
        member = self.pick(self.get_members())
        answers = {text: self.draw_answer() for text in written_votes.get_texts_to_vote(self.meeting)}
        choices = {text: CHOICES[answer] for text, answer in answers.items()}
        written_votes.cast_written_votes(participant=member, choices=choices, via="link")
        for text, answer in answers.items():
            self.written.setdefault(text.pk, {})[get_name(member)] = answer

    def give_proxy(self):
        members = self.get_members()
        proxies.give_proxy(giver=self.pick(members), holder=self.pick(members), via="staff")

    def arrive(self):
        attendance.record_arrival(participant=self.pick(self.get_members()))

    def leave(self):
        attendance.record_departure(participant=self.pick(self.get_members()))

    def amend(self):
        text = self.pick(self.get_texts())
        resolutions.reword(resolution=text, text=f"{text.text} Ajout {next(self.numbers)}.")

    def withdraw(self):
        resolutions.withdraw(resolution=self.pick(self.get_texts()))

    def extend(self):
        last_day = self.meeting.day + timedelta(days=2)
        consultations.extend_consultation(meeting=self.meeting, last_day=last_day, reason="Congés")

    @property
    def changes(self):
        return self.resign, self.replace, self.adopt_rules, self.update_roll, self.update_roll

    def consult(self):
        """Play a written consultation on two texts, up to its closing at the deadline."""
        last_day = factories.today() + timedelta(days=20)
        started = consultations.start_consultation(
            body=self.body, title="Bail", texts=["Texte T1.", "Texte T2."], last_day=last_day
        )
        self.begin(started.meeting)
        self.happen(self.random.randint(2, 8), self.vote_in_writing)
        self.clock.shift(timedelta(days=1))
        self.happen(10, *[self.vote_in_writing] * 4, *self.changes, self.extend)
        page = MeetingOrConsultationView()
        page.object = self.meeting
        self.shown = page.get_state_notices()[0].text
        weights = {get_name(member): member.vote_weight for member in self.get_members()}
        texts = self.get_texts()
        president = self.meeting.president
        chair = president.formal_name if president else ""
        self.clock.move_to(self.meeting.ends_at + timedelta(hours=1))
        consultations.process_open_consultations()
        if not self.meeting.without_quorum:
            self.votes = {text.pk: Vote(self.shown, weights=weights, chair=chair) for text in texts}

    def convene(self):
        """Convene a meeting on two items, of which the first has two texts."""
        meeting = governance_factories.create_draft_meeting(self.body)
        meeting.items.exclude(kind="patients").delete()
        for title, marks in {"Budget": ["T1", "T2"], "Bail": ["T3"]}.items():
            item = agendas.add_item(meeting=meeting, title=title, kind="decision")
            resolutions.prepare_resolutions(item=item, texts=[f"Texte {mark}." for mark in marks])
        convocation.convene(meeting=meeting)
        self.begin(meeting)

    def call_again(self):
        """Convene a second meeting if the first lacked its quorum, and return whether it did."""
        if not Meeting.objects.with_lacking_quorum().get(pk=self.convened.pk).lacked_quorum:
            return False
        starts_at = timezone.now() + timedelta(days=30)
        self.begin(second_call.plan_second_call(meeting=self.meeting, starts_at=starts_at))
        convocation.convene(meeting=self.meeting)
        return True

    def hold(self):
        """Play a convened meeting, from the votes cast ahead to its closing."""
        self.happen(self.random.randint(0, 4), self.vote_in_writing)
        self.clock.shift(timedelta(days=1))
        self.happen(5, self.vote_in_writing, self.give_proxy, self.give_proxy, self.amend, *self.changes)
        self.clock.move_to(self.meeting.starts_at)
        self.happen(self.random.choice([1, 5, 9, 12]), self.arrive)
        opening_and_closing.open_meeting(
            meeting=self.meeting, chair=governance_factories.get_first_arrived(self.meeting)
        )
        self.meeting.items.filter(kind="patients").update(notes="Personne n’a demandé la parole.")
        moves = [self.arrive, self.arrive, self.leave, self.give_proxy, self.amend]
        for item in self.meeting.items.deciding():
            opening_and_closing.start_agenda_item(item=item)
            for _ in item.resolutions.all():
                self.happen(3, *moves, *moves, self.withdraw, *self.changes)
                governance_factories.ensure_chair(self.meeting)
                if texts := [text for text in self.get_texts() if text.item == item]:
                    text = self.pick(texts)
                    self.put_to_vote(text, is_next=text == texts[0])
        governance_factories.ensure_chair(self.meeting)
        try:
            self.shown = LiveMeeting(self.meeting).quorums[0].explanation
            opening_and_closing.close_without_quorum(meeting=self.meeting)
        except BusinessRuleError:
            opening_and_closing.close_meeting(meeting=self.meeting)

    def put_to_vote(self, text, is_next):
        console = LiveMeeting(self.meeting)
        quorum = ballots.preview_ballot(console.meeting, text).quorum
        if is_next:
            assert console.quorums[0] == quorum, "The console’s tile is the quorum of the next text."
        secret = self.random.random() < 0.3
        by_phone = self.random.random() < 0.5
        try:
            ballot = ballots.open_ballot(resolution=text, secret=secret, by_phone=by_phone)
        except BusinessRuleError as error:
            assert not quorum.reached and quorum.explanation in str(error)
            return
        assert quorum.reached
        vote = self.votes[text.pk] = Vote(quorum.explanation)
        vote.weights = {get_name(member): member.vote_weight for member in self.get_members()}
        vote.present = {get_name(line.participant) for line in console.present}
        vote.chair = get_name(console.chair.presence.participant) if console.chair else ""
        self.count_votes(ballot, vote)
        (status,) = [row for row in LiveMeeting(self.meeting).votes.questions if row.resolution == text]
        if status.tied:
            in_favour = bool(status.casting_chair) and self.random.random() < 0.5
            counting.cast_deciding_vote(ballot=ballot, in_favour=in_favour)
            (status,) = [row for row in LiveMeeting(self.meeting).votes.questions if row.resolution == text]
        vote.result = status.results[-1][1]

    def count_votes(self, ballot, vote):
        """Have the electors vote, while the roll may change, then count. A few take no part."""
        by_hand = [[] for _ in ballot.boxes]
        for rank, elector in enumerate(ballot.electors.filter(voted=False).order_by("pk")):
            if rank and not (ballot.secret and ballot.by_phone) and self.random.random() < 0.1:
                continue
            answer = vote.cast[get_name(elector.participant)] = self.draw_answer()
            if ballot.by_phone:
                voting.cast_phone_vote(
                    ballot=ballot,
                    casters=[elector.caster],
                    electors=[elector.pk],
                    choice=CHOICES[answer],
                    idempotency_token=f"{ballot.pk}:{rank}",
                )
            else:
                by_hand[elector.box_index].append(answer)
        self.happen(2, self.arrive, self.leave, self.resign, self.update_roll)
        if ballot.by_name:
            roll_call.end_roll_call(ballot=ballot)
            return
        if ballot.by_phone:
            ballots.close_phone_voting(ballot=ballot)
        tallies = [build_hand_count(*map(answers.count, CHOICES)) for answers in by_hand]
        counting.enter_count(ballot=ballot, tallies=tallies, user=self.tellers[0])
