"""The back-office actions on a mandate: review, replace, end and correct."""

from datetime import date
from typing import Any

from django.db.models import Model
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse

from association.governance.bodies.backoffice import seat_actions as forms
from association.governance.bodies.backoffice.seat_actions import (
    HOLDERS_NOTIFIED_NOTE,
    NEWCOMER_NOTIFIED_NOTE,
    get_seat_chart_url,
)
from association.governance.bodies.services.mandates import (
    describe_office_ends,
    get_board_mandate,
    mandates,
    validate_seat_college,
)
from association.governance.bodies.services.seats import appoint_people
from association.governance.models import Mandate, Seat
from association.people.backoffice import term_actions
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, get_refusal


class ReviewMandateView(term_actions.UnfinishedTermActionView):
    """The action that asks whether somebody who changed organisation keeps their seat."""

    slug = "revoir"
    label = "Revoir le siège"
    button_label = "Confirmer"
    icon = "help"
    terms = mandates
    form_class = forms.ReviewMandateForm
    success_message = "le siège est à jour."

    def get_form_kwargs(self) -> dict[str, Any]:
        can_move = get_board_mandate(self.object, today()) is None
        return super().get_form_kwargs() | {"seat": self.object.seat, "can_move": can_move}

    def get_initial(self) -> dict[str, Any]:
        """Propose to keep the seat for a present employer that can hold it, from the start of that post."""
        row = self.object
        for post in row.person.affiliations.active().order_by("-start_on"):
            employer = post.organisation.parent or post.organisation
            on = max(post.start_on or today(), row.start_on)
            if employer != row.represented and not get_refusal(validate_seat_college, row.seat, employer, on):
                return {"answer": self.form_class.KEEP, "organisation": employer.pk, "on": on}
        return {}

    def get_consequences(self) -> list[str]:
        row = self.object
        sentences = [
            f"{row.person} siège pour « {row.represented} »." if row.represented else "",
            "Si la personne garde son siège, son mandat et ses fonctions continuent. Rien n’est à ratifier "
            "ni à déclarer, et les séances passées gardent l’ancienne organisation.",
            *(f"Sinon, {sentence}" for sentence in describe_office_ends(row, today())),
            "Si le siège passe à quelqu’un d’autre, la page suivante vous demande à qui.",
        ]
        return list(filter(None, sentences))

    def form_valid(self, form: Any) -> HttpResponse:
        if form.cleaned_data["answer"] == form.REPLACE:
            query = {"debut": form.cleaned_data["on"].isoformat()}
            return redirect(reverse("mandate:remplacer", args=[self.object.pk], query=query))
        return super().form_valid(form)

    def perform(self, data: dict[str, Any]) -> Model:
        if data["answer"] == self.form_class.END:
            return self.call_service(mandates.end, {"on": data["on"], "reason": Mandate.EndReason.LEFT})
        return mandates.move(
            row=self.object, organisation=data["organisation"], on=data["on"], user=self.request.user
        )


class ReplaceMandateView(term_actions.UnfinishedTermActionView):
    """The action that replaces a holder or deputy, possibly from a day after this mandate ends."""

    slug = "remplacer"
    label = "Remplacer"
    icon = "resubmit"
    is_primary = True
    form_class = forms.AppointmentForm
    template_name = "association/governance/bodies/backoffice/appoint.html"
    success_message = "le remplacement est enregistré."

    def get_form_kwargs(self):
        seats = Seat.objects.filter(pk=self.object.seat_id).with_history()
        return super().get_form_kwargs() | {
            "body": self.object.seat.body,
            "seats": seats,
            "kind": self.object.kind,
        }

    def get_initial(self):
        """Default to the rest of the mandate.

        The holder of a college's seat is replaced by co-option until the next election.
        """
        row = self.object
        is_co_opted = row.seat.college_id and row.kind == Mandate.Kind.HOLDER
        return super().get_initial() | {
            "start_on": max(self.get_asked_day(), row.start_on),
            "end_on": row.end_on,
            "renewal_year": row.renewal_year and max(row.renewal_year, today().year),
            "no_term": row.end_on is None and row.renewal_year is None,
            "origin": Mandate.Origin.CO_OPTION if is_co_opted else row.origin,
        }

    def get_asked_day(self) -> date:
        try:
            return date.fromisoformat(self.request.GET.get("debut", ""))
        except ValueError:
            return today()

    def get_consequences(self):
        office_warning = (
            f"La fonction « {self.object.seat.get_office_display()} » est attachée au siège : la personne "
            "nommée l’exercera. Pour la confier à quelqu’un d’autre, retirez-la d’abord à ce siège."
        )
        sentences = [
            f"{self.object.person} cesse de siéger à la date choisie, qui est le premier jour du nouveau "
            "mandat.",
            "Par défaut, la personne nommée achève le mandat en cours.",
        ]
        if self.object.seat.office and self.object.kind == Mandate.Kind.HOLDER:
            sentences.append(office_warning)
        sentences += describe_office_ends(self.object, today())
        return [*sentences, HOLDERS_NOTIFIED_NOTE, NEWCOMER_NOTIFIED_NOTE]

    def perform(self, data):
        row = self.object
        is_same_person = data["people"].get(row.seat, {}).get("person") == row.person
        if is_same_person and data["origin"] == Mandate.Origin.CO_OPTION:
            raise BusinessRuleError(
                f"{row.person} occupe déjà ce siège. Pour changer l’organisation représentée, choisissez "
                "« Revoir le siège » sur son mandat."
            )
        return appoint_people(
            body=row.seat.body, kind=row.kind, replace=True, user=self.request.user, **data
        )[0]

    def get_detail_url(self, record):
        return (
            get_seat_chart_url(self.object.seat) if record != self.object else super().get_detail_url(record)
        )


class EndMandateView(term_actions.BaseEndTermView):
    terms = mandates
    form_class = forms.EndMandateForm

    def get_consequences(self):
        sentences = [
            f"{self.object.person} siège jusqu’à cette date incluse. Le mandat reste dans l’historique "
            "du siège."
        ]
        if self.object.kind == Mandate.Kind.HOLDER:
            sentences.append("Sans autre titulaire, le siège est vacant et compte parmi les sièges à suivre.")
        return [*sentences, *describe_office_ends(self.object, today()), HOLDERS_NOTIFIED_NOTE]


class CorrectMandateView(term_actions.BaseCorrectTermView):
    terms = mandates
    form_class = forms.CorrectMandateForm
    instead = "revoyez le siège, terminez le mandat ou remplacez la personne."

    def get_form_kwargs(self):
        row = self.object
        has_own_organisation = row.represented_id == row.organisation_id
        return super().get_form_kwargs() | {"seat": row.seat, "has_own_organisation": has_own_organisation}

    def get_consequences(self):
        return [*super().get_consequences(), HOLDERS_NOTIFIED_NOTE]


MANDATE_ACTION_VIEWS = (ReplaceMandateView, ReviewMandateView, EndMandateView, CorrectMandateView)
