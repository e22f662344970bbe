"""Console forms that cancel a ballot, break a tie and proclaim an election."""

from django import forms
from django.utils.functional import cached_property
from django.utils.text import capfirst

from association.governance.meetings.console.forms import ConsoleFormView
from association.governance.models import AgendaItem
from association.governance.votes.console.count_forms import BallotConsoleView
from association.governance.votes.console.votes import ItemVotes
from association.governance.votes.seat_assignment import SeatAssigner, ShortSeat
from association.governance.votes.services import ballots, counting, elections
from cms.backoffice.fields import LastDayField
from cms.core.cleaners import normalize_text
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count

#: The name of the field that gives every winner's term the same last day.
EVERYBODY = "fin"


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


class ShortSeatField(forms.TypedChoiceField):
    """The choice of the winner who takes a short term. The votes propose one, unless they are tied."""

    def __init__(self, short_seat: ShortSeat) -> None:
        super().__init__(label=f"Mandat {short_seat.term_end}", coerce=int, empty_value=None, required=False)
        self.short_seat = short_seat
        choices: list[tuple[int | str, str]] = [(winner.pk, str(winner)) for winner in short_seat.winners]
        proposed = short_seat.proposed
        if proposed is None:
            choices.insert(0, ("", "Personne : ce siège n’est pas pourvu"))
        elif proposed.is_tied:
            choices.insert(0, ("", "Choisir"))
            self.widget.attrs["required"] = True
            self.help_text = "Les voix sont à égalité : appliquez les statuts, ou tirez au sort."
        else:
            self.initial = proposed.candidate.pk
            self.help_text = "Proposé d’après l’ordre d’élection. Vous pouvez choisir une autre personne."
        self.choices = choices


class ProclaimElectionView(ConsoleFormView[AgendaItem]):
    """The form that proclaims the elections of the item in `?point=`, showing who joins and who leaves."""

    page_title = "Proclamer les élus"
    form_template = "association/governance/votes/backoffice/console/proclaim.html"
    not_found_message = "Cette élection ne fait pas partie de cette séance."

    def find_subject(self) -> AgendaItem | None:
        return self.find_item()

    @cached_property
    def votes(self) -> ItemVotes:
        return ItemVotes(self.subject)

    @cached_property
    def terms(self) -> forms.Form:
        """The optional last day of the terms: for everybody, then in a field named after each winner's ID."""
        labels = {EVERYBODY: "Dernier jour de tous les mandats"}
        winners = [winner for election in self.votes.elections_to_proclaim for winner in election.elected]
        if len(winners) > 1:
            labels |= {str(winner.pk): f"Autre date pour {winner}" for winner in winners}
        form = forms.Form(self.request.POST or None)
        for name, label in labels.items():
            widget = forms.DateInput({"type": "date"}, "%Y-%m-%d")
            form.fields[name] = LastDayField(label, required=False, widget=widget)
        return form

    @cached_property
    def assigners(self) -> list[SeatAssigner]:
        return [SeatAssigner(election.resolution) for election in self.votes.elections_to_proclaim]

    @cached_property
    def short_seats(self) -> list[ShortSeat]:
        return [row for assigner in self.assigners for row in assigner.get_short_seats()]

    @cached_property
    def seat_choices(self) -> forms.Form:
        """Who takes each short term, in a field named after its seat's ID."""
        form = forms.Form(self.request.POST or None, prefix="siege")
        for short_seat in self.short_seats:
            form.fields[str(short_seat.seat.pk)] = ShortSeatField(short_seat)
        return form

    def get_chosen_seats(self) -> dict[int, int]:
        if self.seat_choices.errors:
            raise BusinessRuleError("Les élus viennent de changer : rouvrez « Proclamer les élus ».")
        choices = self.seat_choices.cleaned_data if self.seat_choices.is_bound else {}
        return {int(seat_id): winner_id for seat_id, winner_id in choices.items() if winner_id}

    def get_context_data(self, **kwargs):
        groups = [
            (assigner.election, elections.preview_proclamation(assigner.election, assigner))
            for assigner in self.assigners
        ]
        places = [place for _, group in groups for place in group]
        winners = {place.candidate.person for place in places}
        short_seats = [row.seat for row in self.short_seats]
        terms = {str(place.term_end) for place in places if place.seat not in short_seats}
        return super().get_context_data(**kwargs) | {
            "groups": groups,
            "places": places,
            "common_term": terms.pop() if len(terms) == 1 else "",
            "seat_choices": self.seat_choices,
            "choosing": {winner for row in self.short_seats for winner in row.winners},
            "outgoing": [place.outgoing for place in places if place.outgoing not in (None, *winners)],
            "offices_left": elections.get_offices_left([election for election, _ in groups], places),
            "open_seats": sum(election.open_seats for election in self.votes.elections_to_proclaim),
            "terms": self.terms,
        }

    def perform(self) -> str:
        ready = self.votes.elections_to_proclaim
        if not ready:
            raise BusinessRuleError("Rien n’est à proclamer : c’est déjà fait, ou le vote n’est pas terminé.")
        if self.terms.errors:
            raise BusinessRuleError("Le dernier jour du mandat n’est pas une date valable.")
        dates = self.terms.cleaned_data if self.terms.is_bound else {}
        winners = [winner for election in ready for winner in election.elected]
        elections.proclaim_together(
            resolutions=[election.resolution for election in ready],
            chosen_seats=self.get_chosen_seats(),
            term_ends={winner.pk: dates.get(str(winner.pk)) or dates.get(EVERYBODY) for winner in winners},
            user=self.request.user,
        )
        return f"L’élection est proclamée : {format_count(len(winners), 'mandat')} à partir d’aujourd’hui."
