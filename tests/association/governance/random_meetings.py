"""Plays a random meeting or consultation through the services, noting what was cast and what was shown."""

from collections import Counter
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import timedelta
from itertools import count, cycle

from django.db import transaction
from django.utils import timezone

from association.governance.bodies.services import statutes
from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.models.participants import Delegate
from association.governance.meetings.services import (
    agendas,
    attendance,
    convocation,
    officers,
    opening_and_closing,
    participants,
    proxies,
    second_call,
)
from association.governance.meetings.services.roll_updates import update_roll
from association.governance.models import Mandate, Meeting, Resolution, RuleSet, Seat
from association.governance.votes.backoffice.consultations import MeetingOrConsultationView
from association.governance.votes.posts import count_open_seats, group_by_post
from association.governance.votes.result_wording import describe_ballot_result
from association.governance.votes.rules.majorities import MajorityBase
from association.governance.votes.rules.tallies import AGAINST, FOR, tally_choices
from association.governance.votes.services import (
    ballots,
    consultations,
    counting,
    elections,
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
ROLL_CALL_ANSWERS = {"for": "pour", "against": "contre", "blank": "abstention"}


@dataclass(frozen=True)
class Attendee:
    """Who sits for a member: its "holder", a "deputy" or a "delegate"."""

    name: str
    capacity: str


@dataclass
class Round:
    """A round of an election as it was played. Candidates are known by their last name."""

    votes: Counter[str] = field(default_factory=Counter)
    #: The votes of the ballots that name somebody.
    valid: int = 0
    #: The open seats of the post that each candidate stands for.
    seats: dict[str, int] = field(default_factory=dict)
    elected: set[str] = field(default_factory=set)
    #: The result, as the screen gave it.
    result: str = ""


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
    #: Who gave each of these answers, and the member for which they sat.
    voters: dict[str, tuple[Attendee, str]] = field(default_factory=dict)
    #: The member for which the chair sits.
    chair: str = ""


def get_name(participant):
    return participant.person.formal_name if participant.seat_id else str(participant.organisation)


class RandomMeeting:
    """A meeting whose members and secretary act at random. An action that is refused is simply not done.

    Attributes:
        is_tight: Whether its votes are recorded and tie, while the chair has a proxy and a casting vote.
        written: The last written answer of each member, by text ID and then by name.
        votes: By text ID.
        rounds: Those of the election.
        attendees: Who sat last for each member, by participant ID.
        shown: The last explanation of the quorum that the screen gave.
    """

    #: The share of the meetings that are tight, and that of the electors who take no part in a vote.
    tight_share = 0.5
    silent_share = 0.1

    def __init__(self, body, random, clock, teller, candidates):
        self.body = body
        self.candidates = candidates
        self.random = random
        self.clock = clock
        self.teller = teller
        self.numbers = count(1)
        self.is_tight = random.random() < self.tight_share
        self.draw_rules(body.rule_sets.get())

    @property
    def meeting(self):
        return governance_factories.reload_meeting(self.convened)

    def begin(self, meeting):
        self.convened = meeting
        self.written = {}
        self.votes = {}
        self.rounds = []
        self.attendees = {}
        self.shown = ""

    def get_members(self):
        return list(self.meeting.participants.voting().with_names().order_by("pk"))

    def get_texts(self):
        texts = Resolution.objects.filter(item__meeting=self.convened, state=Resolution.State.PREPARED)
        return list(texts.filter(kind=Resolution.Kind.TEXT).order_by("item__order", "order"))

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
            casting_vote=self.is_tight or choice([True, True, False]),
            first_round_absolute=choice([True, False]),
            proxy_cap=choice([1, 2]),
            proxies_same_college=False,
        )
        usual = (1, 2, True, MajorityBase.CAST)
        other = (*choice([(1, 2, True), (2, 3, False)]), choice(MajorityBase.values))
        numerator, denominator, strict, base = (
            usual if self.is_tight else choice([usual, other, other, other])
        )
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
            mandates = Mandate.objects.filter(seat=member.seat_id, end_on=None, start_on__lt=today)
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

    def give_proxy_to_chair(self):
        chair = self.pick(list(filter(None, [officers.get_current_chair(self.meeting)])))
        absent = [member for member in self.get_members() if member.pk not in self.attendees]
        proxies.give_proxy(giver=self.pick(absent), holder=chair.presence.participant, via="staff")

    def arrive(self):
        self.check_in(self.pick(self.get_members()))

    def fill_room(self):
        self.happen(self.random.choice([1, 5, 9, 12]), self.arrive)

    def check_in(self, member, capacity=""):
        """Have a member's holder, its deputy or a delegate arrive, unless somebody sits for it."""
        if member.presences.filter(left_at=None).exists():
            return
        capacity = capacity or self.random.choice(["holder", "holder", "deputy", "delegate"])
        if capacity == "delegate" and self.body.is_assembly:
            name = f"Dominique Envoi {next(self.numbers)}"
            attendance.record_arrival(participant=member, delegate=Delegate(name))
        else:
            deputies = participants.get_representatives(member).exclude(pk=member.person_id)
            deputy = deputies.first() if capacity == "deputy" else None
            attendance.record_arrival(participant=member, person=deputy)
            name = (deputy or member.person).formal_name
            capacity = "deputy" if deputy else "holder"
        self.attendees[member.pk] = Attendee(name, capacity)

    def hand_over(self, member):
        """Have whoever sits for a member leave, and somebody take their place or come back."""
        with suppress(BusinessRuleError), transaction.atomic():
            attendance.record_departure(participant=member)
            self.check_in(member)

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
        """Convene a meeting on an item with two texts, then on a third text or on an election."""
        meeting = governance_factories.create_draft_meeting(self.body)
        meeting.items.exclude(kind="patients").delete()
        item = agendas.add_item(meeting=meeting, title="Budget", kind="decision")
        resolutions.prepare_resolutions(item=item, texts=["Texte T1.", "Texte T2."])
        if self.random.random() < 0.25:
            item = agendas.add_item(meeting=meeting, title="Bail", kind="decision")
            resolutions.prepare_resolutions(item=item, texts=["Texte T3."])
        else:
            self.prepare_election(agendas.add_item(meeting=meeting, title="Conseil", kind="election"))
        convocation.convene(meeting=meeting)
        self.begin(meeting)

    def prepare_election(self, item):
        """Prepare the election of some seats of the board: those of a college, or else its offices."""
        seats = list(Seat.objects.filter(body__kind="board").order_by("pk"))
        seats = self.random.sample(seats, self.random.randint(1, len(seats)))
        voters = self.random.choice(["statutes", "body"])
        election = resolutions.prepare_election(item=item, seats=seats, voters=voters, text="Scrutin E1")
        for person in self.random.sample(self.candidates, self.random.randint(2, len(self.candidates))):
            organisation = person.affiliations.get().organisation
            resolutions.add_candidate(
                resolution=election, person=person, organisation=organisation, seat=self.pick(seats)
            )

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
        self.fill_room()
        opening_and_closing.open_meeting(
            meeting=self.meeting, chair=governance_factories.get_first_arrived(self.meeting)
        )
        self.meeting.items.filter(kind="patients").update(notes="Personne n’a demandé la parole.")
        moves = [self.arrive, self.arrive, self.leave, self.give_proxy, self.amend]
        for item in self.meeting.items.deciding():
            opening_and_closing.start_agenda_item(item=item)
            for resolution in item.resolutions.all():
                self.happen(3, *moves, *moves, self.withdraw, *self.changes)
                governance_factories.ensure_chair(self.meeting)
                if self.is_tight:
                    self.happen(1, self.give_proxy_to_chair)
                if resolution.is_election:
                    self.elect(resolution)
                elif texts := [text for text in self.get_texts() if text.item == item]:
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
        secret = not self.is_tight and self.random.random() < 0.4
        by_phone = self.is_tight or self.random.random() < 0.4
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

    def draw_answers(self, ballot, electors, vote):
        """Return the answer of each elector who takes part. In a tight vote, the chair opposes her giver."""
        must_all_vote = ballot.secret and ballot.by_phone
        voters = [
            row
            for rank, row in enumerate(electors)
            if must_all_vote or not rank or self.random.random() >= self.silent_share
        ]
        if not self.is_tight:
            return {elector: self.draw_answer() for elector in voters}
        answers = {}
        written = ballot.electors.filter(voted=True).values_list("choice", "participant__vote_weight")
        lead = sum((choice.count(FOR) - choice.count(AGAINST)) * weight for choice, weight in written)
        # The chair votes first, in her own name and then for her givers.
        voters.sort(key=lambda row: (get_name(row.caster) != vote.chair, row.caster != row.participant))
        for elector in voters:
            is_for = lead < 0 if lead else self.random.random() < 0.5
            if answers and get_name(elector.caster) == vote.chair:
                is_for = answers[voters[0]] == "against"
            answers[elector] = "for" if is_for else "against"
            weight = elector.participant.vote_weight
            lead += weight if is_for else -weight
        if abs(lead) == weight:
            answers[elector] = "blank"
        return answers

    def count_votes(self, ballot, vote):
        """Have the electors vote, while the roll and who sits may change, then count. A few take no part."""
        by_hand = [[] for _ in ballot.boxes]
        electors = ballot.electors.filter(voted=False).select_related("participant", "caster").order_by("pk")
        for elector, answer in self.draw_answers(ballot, electors, vote).items():
            name = get_name(elector.participant)
            may_hand_over = ballot.by_name and get_name(elector.caster) != vote.chair
            if may_hand_over and self.random.random() < 0.2:
                self.hand_over(elector.caster)
            vote.cast[name] = answer
            vote.voters[name] = (self.attendees[elector.caster_id], get_name(elector.caster))
            if ballot.by_name and self.random.random() < 0.2:
                roll_call.record_roll_call_answer(
                    ballot=ballot, answer=ROLL_CALL_ANSWERS[answer], elector=elector.pk
                )
            elif ballot.by_phone:
                voting.cast_phone_vote(
                    ballot=ballot,
                    casters=[elector.caster],
                    electors=[elector.pk],
                    choice=CHOICES[answer],
                    idempotency_token=f"{ballot.pk}:{elector.pk}",
                )
            else:
                by_hand[elector.box_index].append(answer)
            if may_hand_over and self.random.random() < 0.2:
                self.hand_over(elector.caster)
        self.happen(2, self.arrive, self.leave, self.resign, self.update_roll)
        if ballot.by_name:
            roll_call.end_roll_call(ballot=ballot)
            return
        if ballot.by_phone:
            ballots.close_phone_voting(ballot=ballot)
        self.enter_count(ballot, [build_hand_count(*map(answers.count, CHOICES)) for answers in by_hand])

    def enter_count(self, ballot, tallies):
        return counting.enter_count(ballot=ballot, tallies=tallies, user=self.teller)

    def elect(self, election):
        """Hold up to two rounds on paper, then proclaim the winners."""
        for _ in range(2):
            try:
                ballot = ballots.open_ballot(resolution=election, secret=True)
            except BusinessRuleError:
                break
            self.rounds.append(self.count_round(election, ballot))
        try:
            elections.proclaim(resolution=election)
        except BusinessRuleError:  # Nobody is elected, or the winners’ organisation is no longer a member.
            for winner in election.candidates.filter(elected=True):
                resolutions.withdraw_candidate(candidate=winner)

    def count_round(self, election, ballot):
        played = Round()
        candidates = election.candidates.filter(pk__in=ballot.options).select_related("person")
        open_seats = count_open_seats(election)
        groups = group_by_post(election, list(candidates))
        played.seats = {
            row.person.last_name: open_seats[post] for post, rows in groups.items() for row in rows
        }
        papers = [[] for _ in ballot.boxes]
        for elector in ballot.electors.select_related("participant"):
            named = []
            for post, rows in groups.items():
                most = min(open_seats[post], len(rows))
                named += self.random.sample(rows, self.random.choice([most, most, most // 2]))
            papers[elector.box_index].append([str(candidate.pk) for candidate in named])
            played.valid += elector.participant.vote_weight if named else 0
            for candidate in named:
                played.votes[candidate.person.last_name] += elector.participant.vote_weight
        ballot = self.enter_count(ballot, [tally_choices(choices) for choices in papers])
        if (tied := ballot.result_sheet["tied"]) and self.random.random() < 0.5:
            counting.choose_among_tied(ballot=ballot, candidate=candidates.get(pk=tied[-1]), because="âge")
            ballot.refresh_from_db()
        played.elected = set(candidates.filter(elected=True).values_list("person__last_name", flat=True))
        played.result = describe_ballot_result(ballot)
        return played


class TiedMeeting(RandomMeeting):
    """A tight meeting that nothing disturbs, in which every member votes and deputies and delegates sit."""

    tight_share = 1
    silent_share = 0

    def happen(self, number, *actions):
        self.clock.shift(timedelta(minutes=1))

    def fill_room(self):
        """Seat all but two members, who give proxies. The chair's giver comes before her on the roll."""
        giver, chair, *others, last = self.get_members()
        self.check_in(chair, "holder")
        for member, capacity in zip(others, cycle(["delegate", "deputy"])):
            self.clock.shift(timedelta(minutes=1))
            self.check_in(member, capacity)
        proxies.give_proxy(giver=giver, holder=chair, via="staff")
        proxies.give_proxy(giver=last, holder=others[0], via="staff")
