"""The back-office actions on a mandate: replace, end and correct."""

from association.governance.bodies.backoffice import seat_actions as forms
from association.governance.bodies.backoffice.seat_actions import (
    HOLDERS_NOTIFIED_NOTE,
    NEWCOMER_NOTIFIED_NOTE,
    get_seat_chart_url,
)
from association.governance.bodies.services.mandates import mandates
from association.governance.bodies.services.seats import appoint_people
from association.governance.models import Mandate, Seat
from association.people.backoffice import term_actions
from cms.core.dated import today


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
            "start_on": max(today(), row.start_on),
            "end_on": row.end_on,
            "renewal_year": row.renewal_year and max(row.renewal_year, today().year),
            "no_term": row.end_on is None and row.renewal_year is None,
            "origin": Mandate.Origin.CO_OPTION if is_co_opted else row.origin,
        }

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
        return [*sentences, HOLDERS_NOTIFIED_NOTE, NEWCOMER_NOTIFIED_NOTE]

    def perform(self, data):
        row = self.object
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
        return [*sentences, HOLDERS_NOTIFIED_NOTE]


class CorrectMandateView(term_actions.BaseCorrectTermView):
    terms = mandates
    form_class = forms.CorrectMandateForm
    instead = "terminez le mandat ou remplacez la personne."

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"seat": self.object.seat}

    def get_consequences(self):
        return [*super().get_consequences(), HOLDERS_NOTIFIED_NOTE]


MANDATE_ACTION_VIEWS = (ReplaceMandateView, EndMandateView, CorrectMandateView)
