"""Actions that record a person's death or departure, which ends all their roles, or undo it."""

from django import forms

from association.people.models import Person
from association.people.services import departures
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import TransitionView
from cms.core.dated import today


class DepartureForm(forms.Form):
    reason = forms.ChoiceField(label="Motif", choices=Person.DepartureReason, widget=forms.RadioSelect)
    on = DatePickerField(
        "Depuis le",
        initial=today,
        help_text="À partir de cette date, la personne ne participe plus au réseau.",
    )


class RecordDepartureView(TransitionView):
    slug = "deces-ou-depart"
    label = "Enregistrer un décès ou un départ"
    icon = "cross"
    form_class = DepartureForm
    is_destructive = True
    guard = staticmethod(Person.check_not_departed)
    service = staticmethod(departures.record_departure)
    service_argument = "person"
    success_message = "tout a pris fin."
    template_name = "association/people/backoffice/departure.html"
    consequences = [
        (
            "Les éléments ci-dessous prennent fin à cette date. La personne ne reçoit plus aucun e-mail, "
            "sauf, en cas de départ, ceux qui retirent de son agenda les réunions à venir."
        ),
        (
            "Exception : si elle représente un adhérent ou occupe un siège, "
            "un avis de fin de fonctions, sans "
            "le motif, est envoyé à son adresse. Un autre avis est envoyé si quelqu’un vote à sa place à une "
            "séance où elle était convoquée."
        ),
        "En cas de décès, son compte est fermé. Sinon, elle y garde l’accès à ses certificats.",
    ]

    def get_context_data(self, **kwargs):
        preview = departures.preview_departure(self.object)
        return super().get_context_data(**kwargs) | {"ending": preview.ending, "vacant": preview.vacant}


class UndoDepartureView(TransitionView):
    slug = "annuler-le-depart"
    label = "Annuler le décès ou le départ"
    icon = "rotate"
    guard = staticmethod(departures.check_departed)
    consequences = [
        (
            "Ses postes, représentations, sièges et rôles sont rétablis, "
            "sauf ceux attribués depuis à quelqu’un "
            "d’autre."
        ),
        (
            "Ses inscriptions aux formations et ses invitations ne sont pas rétablies : saisissez-les de "
            "nouveau."
        ),
        "Un e-mail l’informe que sa fiche avait été fermée par erreur.",
    ]

    def perform(self, data):
        cancelled = departures.cancel_departure(person=self.object, user=self.request.user)
        self.success_message = " ".join(["le décès ou le départ est annulé.", *cancelled.not_restored])
        return cancelled.person
