"""The base view of the voting page, used with a personal link, a voting code or an account."""

from __future__ import annotations

from dataclasses import dataclass, field
from functools import partial
from uuid import uuid4

from django.db.models import Q
from django.http import HttpResponse, HttpResponseRedirect, QueryDict
from django.utils.crypto import salted_hmac
from django.utils.functional import cached_property
from django.utils.text import capfirst
from django.views.generic import TemplateView

from association.governance.meetings.convocation_document import format_participant
from association.governance.meetings.rules.printed_codes import format_code_in_groups
from association.governance.meetings.services.voting_links import cached_until_write
from association.governance.models import AgendaItem, Ballot, Elector, Officer, Participant, Proxy
from association.governance.votes.choices import get_remaining_options
from association.governance.votes.count_entry import CountEntry
from association.governance.votes.posts import count_open_seats, group_by_post
from association.governance.votes.receipts import ReceiptsLink, read_receipts_cookie, set_receipts_cookie
from association.governance.votes.result_wording import describe_ballot_result, describe_paper_ballots
from association.governance.votes.rules.secrecy import get_secrecy_warning
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.seat_terms import announce_short_terms
from association.governance.votes.services import paper_counts, voting
from cms.core.errors import BusinessRuleError
from cms.core.primary_keys import parse_pk

#: The form value for a blank vote or an abstention.
BLANK_CHOICE = "blanc"
#: The number of recent results shown on the page.
MAX_RESULTS_SHOWN = 3
#: The part of the page that htmx replaces.
FRAGMENT_TEMPLATE = "association/governance/votes/includes/voting.html"


def get_latest_outcomes(meeting_ids: set[int], as_member_ids: set[int]) -> dict[int, str]:
    """Map the IDs of the latest closed ballots of some meetings to their outcomes.

    Args:
        as_member_ids: The meetings whose every item counts. In the others, only those open to guests do.
    """
    rows = Ballot.objects.filter(resolution__item__meeting__in=meeting_ids, state=Ballot.State.CLOSED)
    rows = rows.filter(
        Q(resolution__item__meeting__in=as_member_ids)
        | Q(resolution__item__audience=AgendaItem.Audience.EVERYONE)
    )
    return dict(rows.order_by("-closed_at").values_list("pk", "outcome")[:MAX_RESULTS_SHOWN])


def get_running_ballots(meeting_ids: set[int]) -> dict[int, str]:
    """Map the IDs of the ballots in progress in some meetings to their states."""
    rows = Ballot.objects.running().filter(resolution__item__meeting__in=meeting_ids)
    return dict(rows.values_list("pk", "state"))


def has_count_to_confirm(meeting_ids: set[int]) -> bool:
    return Ballot.objects.awaiting_teller().filter(resolution__item__meeting__in=meeting_ids).exists()


@dataclass(frozen=True)
class DisplayedOption:
    value: str
    label: str
    description: str = ""


@dataclass(frozen=True)
class BallotQuestion:
    """What a ballot asks. The ballot for several offices has one question for each.

    Attributes:
        post: The name of the office, if the election has several.
        max_choices: How many options can be chosen.
    """

    options: list[DisplayedOption]
    max_choices: int = 1
    post: str = ""

    @property
    def input_type(self) -> str:
        return "radio" if self.max_choices == 1 else "checkbox"


@dataclass(frozen=True)
class MemberVote:
    """A vote that the user casts in the name of one member.

    Attributes:
        instruction: The instruction given with the proxy, if any.
        choice: What was chosen, in French. It is empty until the vote is cast, and for a secret vote.
    """

    elector_id: int
    member_name: str
    instruction: str
    choice: str = ""


@dataclass
class OpenBallot:
    """An open ballot, with the user's votes that are still to cast (`waiting`) and already cast."""

    ballot: Ballot
    questions: list[BallotQuestion]
    waiting: list[MemberVote] = field(default_factory=list)
    cast: list[MemberVote] = field(default_factory=list)

    @property
    def secrecy_warning(self) -> str:
        return get_secrecy_warning(self.ballot.boxes) if self.ballot.secret else ""

    @cached_property
    def short_terms(self) -> str:
        election = self.ballot.resolution
        if not election.is_election:
            return ""
        return cached_until_write(f"short terms {election.pk}", partial(announce_short_terms, election))

    def describe_choice(self, choice: list[str] | None) -> str:
        """Return the labels of the chosen options, « Abstention » for none, or "" for a secret vote."""
        if choice is None:
            return ""
        options = [option for question in self.questions for option in question.options]
        return ", ".join(option.label for option in options if option.value in choice) or "Abstention"


class VotingPage(TemplateView):
    """The base view for voting by phone. Subclasses identify the user."""

    refused = ""
    #: Whether the user is identified by a voting code handed out at check-in.
    by_code = False

    @cached_property
    def casters(self) -> list[Participant]:
        """Return the participants that the user attends for now."""
        raise NotImplementedError

    def get(self, request, *args, **kwargs):
        """Answer a poll with 204 No Content if nothing has changed, and htmx with only what it replaces."""
        if request.GET.get("vu") == self.state:
            return HttpResponse(status=204)
        if self.casters and ("vu" in request.GET or "HX-Request" in request.headers):
            # The context of the subclasses, such as a menu, is for the rest of the page.
            return self.response_class(request, FRAGMENT_TEMPLATE, VotingPage.get_context_data(self))
        return super().get(request, *args, **kwargs)

    def post(self, request, *args, **kwargs):
        response = HttpResponseRedirect(request.path)
        try:
            if "depouillement" in request.POST:
                self.answer_counts(request.POST)
            else:
                self.cast(request.POST, response)
        except BusinessRuleError as error:
            self.refused = str(error)
            return super().get(request, *args, **kwargs)
        return response

    def cast(self, data: QueryDict, response: HttpResponse) -> None:
        """Cast the submitted vote, and store its receipts in a cookie on the response."""
        ballot_id = parse_pk(data.get("scrutin"))
        if ballot_id is None:
            raise BusinessRuleError(voting.BALLOT_CLOSED_MESSAGE)
        answers = [set(values) for name, values in data.lists() if name.partition("-")[0] == "choix"]
        if not answers:
            raise BusinessRuleError("Faites un choix avant de voter.")
        if any(BLANK_CHOICE in answer and len(answer) > 1 for answer in answers):
            raise BusinessRuleError("Vous ne pouvez pas à la fois voter blanc et choisir des noms.")
        choice = set().union(*answers)
        elector_ids = {parse_pk(value) for value in data.getlist("pour")} - {None}
        # The ballot is loaded only once, by the service that checks it, because 200 people may vote in one
        # minute.
        ballot = Ballot(pk=ballot_id)
        receipts = voting.cast_phone_vote(
            ballot=ballot,
            casters=self.casters,
            electors=elector_ids,
            choice=choice - {BLANK_CHOICE},
            idempotency_token=data.get("envoi", ""),
            by_code=self.by_code,
        )
        if receipts:
            set_receipts_cookie(self.request, response, ballot, receipts)

    def answer_counts(self, data: QueryDict) -> None:
        """Confirm or contest the paper counts that the user has read as a teller."""
        if self.teller is None:
            raise BusinessRuleError("Aucun dépouillement n’attend votre confirmation.")
        agrees = data.get("reponse") == "confirmer"
        counts_hash = data.get("depouillement", "")
        paper_counts.answer_counts(teller=self.teller, counts_hash=counts_hash, agrees=agrees)

    @cached_property
    def teller(self) -> Officer | None:
        """Return the user's role as a teller while a count awaits one.

        A voting code does not give this role, because whoever enters the count also issues the codes.
        """
        meetings = {caster.meeting_id for caster in self.casters}
        if self.by_code or not meetings:
            return None
        if not cached_until_write(f"counts {meetings}", partial(has_count_to_confirm, meetings)):
            return None
        return paper_counts.get_teller(self.casters)

    @cached_property
    def ballots_to_confirm(self) -> list[Ballot]:
        return paper_counts.get_ballots_to_confirm(self.teller) if self.teller else []

    @cached_property
    def counts_hash(self) -> str:
        return paper_counts.hash_counts(self.ballots_to_confirm)

    @cached_property
    def votes(self) -> list[tuple[int, bool, list[str] | None]]:
        """Return (elector ID, voted, choice) for each of the user's votes in the open ballots."""
        rows = Elector.objects.filter(
            caster__in=self.casters, ballot__by_phone=True, ballot__state=Ballot.State.OPEN
        )
        return list(rows.order_by("pk").values_list("pk", "voted", "choice"))

    @cached_property
    def electors(self) -> list[Elector]:
        """Return the electors of these votes with their names, which a poll does not need."""
        related = ("participant__organisation", "participant__person", "participant__seat")
        rows = Elector.objects.filter(pk__in=[pk for pk, _, _ in self.votes])
        return list(rows.select_related("ballot__resolution", *related).order_by("ballot", "pk"))

    @cached_property
    def instructions(self) -> dict[int, str]:
        """Map each giver ID to the instruction on its proxy. There is no query if the user holds no proxy."""
        givers = {row.participant_id for row in self.electors if row.participant_id != row.caster_id}
        if not givers:
            return {}
        rows = Proxy.objects.filter(giver__in=givers, holder__in=self.casters, ended_at=None)
        return dict(rows.values_list("giver", "instruction"))

    @cached_property
    def open_ballots(self) -> list[OpenBallot]:
        """Return the open ballots in which the user has votes, cast or not."""
        by_ballot = {}
        for elector in self.electors:
            if elector.ballot_id not in by_ballot:
                questions = self.get_ballot_questions(elector.ballot)
                by_ballot[elector.ballot_id] = OpenBallot(elector.ballot, questions)
            open_ballot = by_ballot[elector.ballot_id]
            name = format_participant(elector.participant)
            instruction = self.instructions.get(elector.participant_id, "")
            if elector.voted:
                choice = open_ballot.describe_choice(elector.choice)
                open_ballot.cast.append(MemberVote(elector.pk, name, instruction, choice))
            else:
                open_ballot.waiting.append(MemberVote(elector.pk, name, instruction))
        return list(by_ballot.values())

    @staticmethod
    def get_ballot_questions(ballot: Ballot) -> list[BallotQuestion]:
        """Return one question for each post that is still open, or a single one for a text or for lists."""
        resolution = ballot.resolution
        if not resolution.is_election:
            return [BallotQuestion([DisplayedOption(FOR, "Pour"), DisplayedOption(AGAINST, "Contre")])]
        options = get_remaining_options(resolution)
        candidates = [option.candidates[0] for option in options]
        if not all(candidate.seat_id and not candidate.list_name for candidate in candidates):
            shown = [DisplayedOption(option.key, capfirst(option.name), option.about) for option in options]
            return [BallotQuestion(shown, ballot.max_choices)]
        open_seats = count_open_seats(resolution)
        questions = []
        for post, group in group_by_post(resolution, candidates).items():
            if shown := [DisplayedOption(str(row.pk), str(row), row.organisation_name) for row in group]:
                questions.append(BallotQuestion(shown, open_seats[post], post.name))
        return questions

    @cached_property
    def decided(self) -> dict[int, str]:
        """Map the IDs of the latest closed ballots that the user may see to their outcomes.

        The result sheets, which list the whole electorate, are not loaded: every phone polls every few
        seconds.
        """
        meetings = {caster.meeting_id for caster in self.casters}
        as_member = {caster.meeting_id for caster in self.casters if not caster.is_guest}
        return cached_until_write(
            f"outcomes {meetings} {as_member}", partial(get_latest_outcomes, meetings, as_member)
        )

    @cached_property
    def exclusion_notice(self) -> str:
        """Say why the user has nothing to cast in the ballot in progress, or return ""."""
        meetings = {caster.meeting_id for caster in self.casters}
        if self.votes or not meetings:
            return ""
        running = cached_until_write(f"running {meetings}", partial(get_running_ballots, meetings))
        if running and voting.is_voted_by_proxy(self.casters):
            return "Votre mandataire vote encore pour le scrutin en cours, ouvert avant votre arrivée."
        if Ballot.State.OPEN in running.values():
            return "Un vote est en cours, mais vous ne faisiez pas partie de ses votants à son ouverture."
        return ""

    @cached_property
    def state(self) -> str:
        """Return a hash of what the page shows, which polling uses to detect a change."""
        shown = repr((bool(self.casters), self.votes, self.decided, self.counts_hash, self.exclusion_notice))
        return salted_hmac("governance.voting_page", shown, algorithm="sha256").hexdigest()[:12]

    def own_receipts(self, ballot: Ballot) -> list[str]:
        """Return the receipts of the votes that this phone cast in a ballot."""
        return [
            receipt for ballot_id, receipt in read_receipts_cookie(self.request) if ballot_id == ballot.pk
        ]

    def get_context_data(self, **kwargs):
        decided = Ballot.objects.filter(pk__in=self.decided).select_related("resolution")
        due = []
        for open_ballot in self.open_ballots:
            receipts = [format_code_in_groups(receipt) for receipt in self.own_receipts(open_ballot.ballot)]
            due.append((open_ballot, receipts))
        return super().get_context_data(**kwargs) | {
            "refused": self.refused,
            "due": due,
            "counts_to_confirm": [CountEntry.from_unconfirmed(ballot) for ballot in self.ballots_to_confirm],
            "counts_hash": self.counts_hash,
            "waits": not any(entry.waiting for entry in self.open_ballots),
            "results": [self.result(entry) for entry in decided.order_by("-closed_at")],
            "state": self.state,
            "sits": bool(self.casters),
            "exclusion_notice": self.exclusion_notice,
            # This nonce identifies a form that is submitted again after its response was lost.
            "sending": uuid4().hex,
        }

    def result(self, ballot: Ballot) -> dict:
        """Return the template data for a result, including which of this phone's receipts were counted."""
        counted = ballot.result_sheet.get("receipts", [])
        own = self.own_receipts(ballot)
        counted_receipts = [format_code_in_groups(receipt) for receipt in own if receipt in counted]
        missing_receipts = [format_code_in_groups(receipt) for receipt in own if receipt not in counted]
        return {
            "question": ballot.resolution,
            "description": describe_ballot_result(ballot),
            "paper_ballots": describe_paper_ballots(ballot),
            "by_code": ballot.result_sheet.get("by_code", []),
            "counted_receipts": counted_receipts,
            "missing_receipts": missing_receipts,
            "token": ReceiptsLink(ballot).token if counted else "",
        }
