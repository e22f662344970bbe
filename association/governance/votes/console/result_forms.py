"""Console forms that cancel a ballot, break a tie and proclaim an election."""

from django import forms
from django.utils.functional import cached_property
from django.utils.text import capfirst

from association.governance.meetings.console.forms import ConsoleFormView
from association.governance.models import Resolution
from association.governance.votes.console.count_forms import BallotConsoleView
from association.governance.votes.services import ballots, counting, elections
from cms.backoffice.fields import LastDayField
from cms.core.cleaners import normalize_text
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.core.primary_keys import parse_pk


class CancelBallotView(BallotConsoleView):
    page_title = "Annuler ce vote"
    form_template = "association/governance/votes/backoffice/console/cancel_ballot.html"

    def perform(self):
        because = normalize_text(self.request.POST.get("motif", ""))
        ballots.cancel_ballot(ballot=self.subject, because=because, user=self.request.user)
        return "Ce vote est annulé et ne sera pas dépouillé. Vous pouvez le recommencer."


class BreakTieView(BallotConsoleView):
    """The form for choosing among candidates tied for the last seats, under the statutes or by lot."""

    page_title = "Départager"
    form_template = "association/governance/votes/backoffice/console/break_tie.html"

    @cached_property
    def tied(self):
        keys = self.subject.result_sheet.get("tied", [])
        return list(self.subject.resolution.candidates.filter(pk__in=keys).select_related("person"))

    def get_context_data(self, **kwargs):
        typed = self.request.POST
        return super().get_context_data(**kwargs) | {
            "tied": self.tied,
            "selected_candidate": typed.get("candidat", ""),
            "because": typed.get("motif", ""),
        }

    def perform(self):
        data = self.request.POST
        chosen = next(
            (candidate for candidate in self.tied if str(candidate.pk) == data.get("candidat")), None
        )
        if chosen is None:
            raise BusinessRuleError("Choisissez qui obtient le siège.")
        reason = normalize_text(data.get("motif", ""))
        counting.choose_among_tied(
            ballot=self.subject, candidate=chosen, because=reason, user=self.request.user
        )
        return f"{capfirst(chosen.ballot_label)} : siège obtenu ({reason.strip()})."


class ProclaimElectionView(ConsoleFormView):
    """The confirmation form for proclaiming an election, showing who takes each seat and who leaves."""

    page_title = "Proclamer l’élection"
    form_template = "association/governance/votes/backoffice/console/proclaim.html"
    not_found_message = "Cette élection ne fait pas partie de cette séance."

    @cached_property
    def subject(self):
        rows = Resolution.objects.select_related("item__meeting__body").filter(item__meeting=self.meeting)
        return rows.filter(pk=parse_pk(self.request.GET.get("texte")), kind="election").first()

    @cached_property
    def terms(self) -> forms.Form:
        """The form with the last day of each winner's term, in a field named after the candidate's ID."""
        form = forms.Form(self.request.POST or None)
        ends = elections.get_default_term_ends(self.subject)
        for candidate in self.subject.candidates.filter(pk__in=ends).select_related("person"):
            form.fields[str(candidate.pk)] = LastDayField(
                f"{candidate} : dernier jour du mandat",
                required=False,
                initial=ends[candidate.pk],
                widget=forms.DateInput(format="%d/%m/%Y"),
            )
        return form

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "resolution": self.subject,
            "places": elections.preview_proclamation(self.subject),
            "terms": self.terms,
        }

    def perform(self):
        if self.terms.errors:
            raise BusinessRuleError("Saisissez le dernier jour de chaque mandat sous la forme 31/12/2030.")
        ends = {
            int(name): self.terms.cleaned_data[name]
            for name in self.terms.fields
            if name in self.request.POST
        }
        mandates = elections.proclaim(resolution=self.subject, term_ends=ends, user=self.request.user)
        return f"L’élection est proclamée : {format_count(len(mandates), 'mandat')} à partir d’aujourd’hui."
