"""Console forms that enter or correct the count of a show of hands or of paper ballots."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import F
from django.urls import reverse
from django.utils.functional import cached_property

from association.governance.meetings.console.forms import ConsoleFormView
from association.governance.meetings.services.officers import get_other_eligible_assessors
from association.governance.models import Ballot, Meeting
from association.governance.votes.console.vote_actions import get_submitted_ballot
from association.governance.votes.count_entry import CountEntry
from association.governance.votes.result_wording import describe_ballot_result, describe_voting_method
from association.governance.votes.services import corrections, counting
from cms.core.cleaners import normalize_text
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.governance.votes.rules.tallies import Tally
    from association.membership.models import College


class BallotConsoleView(ConsoleFormView):
    """The base view for a console form about one ballot, whose ID is in the `scrutin` query parameter."""

    not_found_message = "Ce vote ne fait pas partie de cette séance."

    @cached_property
    def subject(self):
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
    """The form for entering a count, per ballot box.

    For a show of hands, votes against and abstentions are enough: the rest are in favour. Paper ballots are
    counted by two people, neither of whom sees the other's figures.
    """

    page_title = "Saisir les résultats"
    form_template = "association/governance/votes/backoffice/console/count.html"
    #: The result of the show of hands just entered, displayed for confirmation.
    read_back = ""

    @cached_property
    def typed(self):
        return CountEntry(self.subject, self.request.POST)

    def get_context_data(self, **kwargs):
        ballot = self.subject
        return super().get_context_data(**kwargs) | {
            "boxes": self.typed.boxes,
            "hands": self.typed.is_show_of_hands,
            "read_back": self.read_back,
            "assessors": get_other_eligible_assessors(self.meeting, besides=self.request.user),
            "proxies": ballot.electors.exclude(caster=F("participant")).count(),
            "counting": ballot.state == Ballot.State.COUNTING,
            "counted": ballot.counts.filter(entered_by=self.request.user).exists(),
            "one_left": ballot.secret and ballot.by_phone and 1 in counting.count_remaining_electors(ballot),
            "pending_voters": self.pending_voters(),
        }

    def pending_voters(self) -> dict[College | None, list[str]]:
        """Return, by college, the names of the members who have not voted, once some have voted by phone."""
        ballot = self.subject
        if not ballot.by_phone or not ballot.electors.filter(voted=True).exists():
            return {}
        related = (
            "participant__organisation",
            "participant__person",
            "participant__seat",
            "participant__college",
        )
        names_by_college = {}
        for elector in ballot.electors.filter(voted=False).select_related(*related):
            names_by_college.setdefault(elector.participant.college, []).append(str(elector))
        return names_by_college

    def render_fragment(self, message, level):
        """Redisplay the form, not the console, when the figures await confirmation."""
        if not self.read_back:
            return super().render_fragment(message, level)
        response = self.respond_with_page(message, level)
        response.headers["HX-Retarget"] = "#console-desk"
        return response

    def perform(self):
        if "unanimite" in self.request.POST:
            return self.typed.get_success_message(
                counting.adopt_unanimously(ballot=self.subject, user=self.request.user)
            )
        tallies = self.typed.tallies()
        if not self.subject.secret and self.meeting.state == Meeting.State.OPEN:
            self.require_confirmation(tallies)
        return self.typed.get_success_message(self.enter(tallies))

    def require_confirmation(self, tallies: list[Tally]) -> None:
        """Make the user confirm the result of a show of hands, because saving displays it to the room."""
        result = self.typed.get_success_message(counting.dry_run_count(lambda: self.enter(tallies)))
        if self.request.POST.get("relu") != result:
            self.read_back = result
            raise BusinessRuleError(
                f"Relisez, puis enregistrez de nouveau pour l’afficher dans la salle : {result}"
            )

    def enter(self, tallies: list[Tally]) -> Ballot:
        return counting.enter_count(ballot=self.subject, tallies=tallies, user=self.request.user)


class CorrectCountView(EnterCountView):
    """The form for correcting a wrong result.

    A show of hands is entered again here. Recorded votes and paper ballots go back to their usual counting
    form.
    """

    page_title = "Corriger les résultats"
    form_template = "association/governance/votes/backoffice/console/correct.html"

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "objection": corrections.get_recount_error(self.subject),
            "result": describe_ballot_result(self.subject) if self.subject.result_sheet else "",
            "because": self.because,
        }

    @property
    def because(self):
        return normalize_text(self.request.POST.get("motif", ""))

    def perform(self):
        if self.typed.is_show_of_hands:
            return super().perform()
        corrections.reopen_count(ballot=self.subject, because=self.because, user=self.request.user)
        form = "console:roll_call" if self.subject.by_name else "console:count"
        self.next_form = reverse(form, args=[self.meeting.pk], query={"scrutin": self.subject.pk})
        return "Le résultat est annulé : procédez à un nouveau comptage."

    def enter(self, tallies):
        return corrections.correct_show_of_hands(
            ballot=self.subject, tallies=tallies, because=self.because, user=self.request.user
        )
