"""Console forms that enter or correct the count of a show of hands or of paper ballots."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.urls import reverse
from django.utils.functional import cached_property

from association.governance.meetings.console.forms import ConsoleFormView
from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.services import officers
from association.governance.models import Ballot, Elector, Presence
from association.governance.votes.console.vote_actions import get_proclamation_url, get_submitted_ballot
from association.governance.votes.count_entry import CountEntry
from association.governance.votes.result_wording import describe_ballot_result, describe_voting_method
from association.governance.votes.services import corrections, counting, paper_counts
from cms.core.cleaners import normalize_text
from cms.core.errors import BusinessRuleError
from cms.core.primary_keys import get_submitted_record, parse_pk

if TYPE_CHECKING:
    from association.membership.models import College


class BallotConsoleView(ConsoleFormView):
    """The base view for a console form about one ballot, whose ID is in the `scrutin` query parameter."""

    not_found_message = "Ce vote ne fait pas partie de cette séance."

    def find_subject(self):
        try:
            return get_submitted_ballot(self.meeting, self.request.GET.get("scrutin"))
        except BusinessRuleError:
            return None

    def get_context_data(self, **kwargs):
        ballot = self.subject
        return super().get_context_data(**kwargs) | {
            "ballot": ballot,
            "resolution": ballot.resolution,
            "way": describe_voting_method(ballot),
        }


class EnterCountView(BallotConsoleView):
    """The form for entering a count, per ballot box. The elections of one item are counted together.

    For a show of hands, votes against and abstentions are enough: the rest are in favour. For paper ballots,
    the form also names the tellers, and says whether they signed the tally sheet or will confirm by phone.
    """

    page_title = "Saisir les résultats"
    form_template = "association/governance/votes/backoffice/console/count.html"
    shows_errors_in_form = True

    @cached_property
    def running_ballots(self) -> list[Ballot]:
        """The ballot if it is in progress, and with that of an election, those of the item's other ones."""
        resolution = self.subject.resolution
        rows = Ballot.objects.running().select_related("resolution__item__meeting", "resolution__college")
        if resolution.is_election:
            return list(rows.filter(resolution__item=resolution.item_id, resolution__kind=resolution.kind))
        return list(rows.filter(pk=self.subject.pk))

    @cached_property
    def entries(self) -> list[CountEntry]:
        ballots = [ballot for ballot in self.running_ballots if ballot.state == Ballot.State.COUNTING]
        if self.request.method == "POST":
            return [CountEntry(ballot, self.request.POST) for ballot in ballots]
        return [CountEntry.from_unconfirmed(ballot) for ballot in ballots]

    @property
    def is_on_paper(self) -> bool:
        return any(entry.ballot.secret for entry in self.entries)

    @property
    def objection(self) -> str:
        """The French reason why there is nothing to count, or ""."""
        if self.entries:
            return ""
        if self.running_ballots:
            return "Le vote électronique est en cours : clôturez-le d’abord."
        return "Ce vote est déjà dépouillé."

    def get_context_data(self, **kwargs):
        live_meeting = LiveMeeting(self.meeting, self.selected_tab)
        typed_tellers = [parse_pk(value) for value in self.request.POST.getlist("scrutateur")]
        return super().get_context_data(**kwargs) | {
            "objection": self.objection,
            "entries": self.entries,
            "hands": CountEntry(self.subject, {}).is_show_of_hands,
            "is_on_paper": self.is_on_paper,
            "live_meeting": live_meeting,
            "chosen_tellers": typed_tellers or live_meeting.proposed_assessors,
            "asks_teller": self.asks_teller,
            "pending_voters": self.pending_voters(),
        }

    @property
    def asks_teller(self) -> bool:
        return self.request.POST.get("attestation") == "lien"

    def pending_voters(self) -> dict[College | None, list[str]]:
        """Return, by college, the names of the members who have not voted, once some have voted by phone."""
        ballots = [entry.ballot for entry in self.entries if entry.ballot.by_phone]
        electors = Elector.objects.filter(ballot__in=ballots)
        if not electors.filter(voted=True).exists():
            return {}
        related = (
            "participant__organisation",
            "participant__person",
            "participant__seat",
            "participant__college",
        )
        names_by_college = {}
        for elector in electors.filter(voted=False).select_related(*related):
            names_by_college.setdefault(elector.participant.college, []).append(str(elector))
        return names_by_college

    @transaction.atomic
    def perform(self) -> str:
        user = self.request.user
        if self.objection:
            raise BusinessRuleError(self.objection)
        if "unanimite" in self.request.POST:
            return f"{describe_ballot_result(counting.adopt_unanimously(ballot=self.subject, user=user))}."
        if self.is_on_paper and "scrutateur" in self.request.POST:
            officers.appoint_assessors(meeting=self.meeting, assessors=self.get_tellers(), user=user)
        ballots = [self.enter(entry) for entry in self.entries]
        if any(ballot.running for ballot in ballots):
            return "Les chiffres sont enregistrés. Un scrutateur peut les confirmer sur sa page « Voter »."
        self.next_form = get_proclamation_url(self.subject.resolution.item)
        if len(ballots) > 1:
            return f"Les résultats des {len(ballots)} élections sont enregistrés."
        return f"{describe_ballot_result(ballots[0])}."

    def get_tellers(self) -> list[Presence]:
        attendees = Presence.objects.filter(participant__meeting=self.meeting).exclude(
            person=None, delegate_name=""
        )
        return [
            get_submitted_record(attendees, presence_id, "Choisissez parmi les personnes présentes.")
            for presence_id in self.request.POST.getlist("scrutateur")
            if presence_id
        ]

    def enter(self, entry: CountEntry) -> Ballot:
        """Save the count of one ballot. Where there are several, a refusal says which one it is about."""
        save = paper_counts.request_confirmation if self.asks_teller else counting.enter_count
        try:
            return save(ballot=entry.ballot, tallies=entry.tallies(), user=self.request.user)
        except BusinessRuleError as error:
            if len(self.entries) == 1:
                raise
            raise BusinessRuleError(f"{entry.title.rstrip('.')}. {error}") from error


class CorrectCountView(BallotConsoleView):
    """The form for correcting a wrong result.

    A show of hands is entered again here. Recorded votes and paper ballots go back to their usual counting
    form.
    """

    page_title = "Corriger les résultats"
    form_template = "association/governance/votes/backoffice/console/correct.html"

    @cached_property
    def entry(self) -> CountEntry:
        return CountEntry(self.subject, self.request.POST)

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "entry": self.entry,
            "hands": self.entry.is_show_of_hands,
            "objection": corrections.get_recount_error(self.subject),
            "result": describe_ballot_result(self.subject) if self.subject.result_sheet else "",
            "because": self.because,
        }

    @property
    def because(self):
        return normalize_text(self.request.POST.get("motif", ""))

    def perform(self):
        if self.entry.is_show_of_hands:
            ballot = corrections.correct_show_of_hands(
                ballot=self.subject,
                tallies=self.entry.tallies(),
                because=self.because,
                user=self.request.user,
            )
            return f"{describe_ballot_result(ballot)}."
        corrections.reopen_count(ballot=self.subject, because=self.because, user=self.request.user)
        form = "console:roll_call" if self.subject.by_name else "console:count"
        self.next_form = reverse(form, args=[self.meeting.pk], query={"scrutin": self.subject.pk})
        return "Le résultat est annulé : procédez à un nouveau comptage."
