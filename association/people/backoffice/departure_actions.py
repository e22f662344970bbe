"""Actions that record a person's death or departure, which ends all their roles, or undo it."""

from django import forms

from association.people.models import Person
from association.people.services import departures
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import TransitionView
from cms.core.dated import today


class DepartureForm(forms.Form):
    reason = forms.ChoiceField(
        label="Ce qui est arrivé", choices=Person.DepartureReason, widget=forms.RadioSelect
    )
    on = DatePickerField(
        "Depuis le", initial=today, help_text="Ce jour-là, la personne ne participe plus au réseau."
    )


class RecordDepartureView(TransitionView):
    slug, label, icon = "deces-ou-depart", "Noter un décès ou un départ", "cross"
    form_class = DepartureForm
    is_destructive = True
    service, service_argument = staticmethod(departures.record_departure), "person"
    success_message = "tout a pris fin."
    template_name = "backoffice/people/departure.html"
    consequences = [
        "Tout ce qui suit prend fin ce jour-là, et plus aucun message ne part à cette personne.",
        "Sauf si elle représente un adhérent ou occupe un siège : son adresse reçoit un avis de fin de "
        "fonctions, sans le motif, puis un autre si quelqu’un use de sa voix là où elle était convoquée.",
        "Son compte est fermé si elle est décédée ; sinon, elle y garde ses certificats.",
    ]

    @classmethod
    def is_possible(cls, person):
        return not person.has_departed()

    def get_context_data(self, **kwargs):
        ending, vacant = departures.preview_departure(self.object)
        return super().get_context_data(**kwargs) | {"ending": ending, "vacant": vacant}


class UndoDepartureView(TransitionView):
    slug, label, icon = "annuler-le-depart", "Annuler le décès ou le départ", "rotate"
    consequences = [
        "Ses affiliations, représentations, sièges et rôles reprennent comme avant, sauf ceux que quelqu’un "
        "d’autre a pris depuis.",
        "Ses inscriptions aux formations et ses invitations ne reviennent pas : refaites-les.",
        "Un e-mail lui dit que sa fiche avait été fermée par erreur.",
    ]

    @classmethod
    def is_possible(cls, person):
        return person.has_departed()

    def perform(self, data):
        person, not_restored = departures.cancel_departure(person=self.object, user=self.request.user)
        self.success_message = " ".join(["c’était une erreur, tout reprend.", *not_restored])
        return person
