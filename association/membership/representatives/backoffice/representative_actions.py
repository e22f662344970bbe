"""Forms and views of the actions on representatives: designate, replace, end and correct."""

from django import forms

from association.membership.representatives.models import Representative
from association.membership.representatives.services import representatives
from association.people.backoffice import term_actions
from association.people.backoffice.fields import OrganisationField, PersonField
from association.people.backoffice.term_actions import ConfirmWarningsForm, make_confirmation_field
from cms.backoffice.fields import DatePickerField
from cms.core.dated import today

Kind = Representative.Kind


class DecisionField(forms.CharField):
    def __init__(self):
        help_text = "La lettre ou la décision, et sa date : « Lettre de la direction du 12 mars 2026 »."
        super().__init__(label="Désigné par", max_length=200, required=False, help_text=help_text)


class RepresentativeForm(ConfirmWarningsForm):
    terms = representatives
    asked = ("organisation", "person", "start_on")


class DesignateForm(RepresentativeForm):
    organisation = OrganisationField()
    person = PersonField()
    kind = forms.ChoiceField(label="Qualité", choices=Kind, initial=Kind.HOLDER, widget=forms.RadioSelect)
    start_on = DatePickerField("À partir du", initial=today)
    decision = DecisionField()
    anyway = make_confirmation_field("Désigner quand même cette personne")


class ReplaceForm(RepresentativeForm):
    person = PersonField("Nouveau titulaire")
    on = DatePickerField("À partir du", initial=today)
    decision = DecisionField()
    anyway = make_confirmation_field("Désigner quand même cette personne")


class EndForm(forms.Form):
    on = DatePickerField("Jusqu’au", initial=today, help_text="Ce jour-là, la personne ne représente plus.")


class CorrectForm(forms.Form):
    kind = forms.ChoiceField(label="Qualité", choices=Kind, widget=forms.RadioSelect)
    start_on = DatePickerField("À partir du")
    end_on = DatePickerField("Jusqu’au", required=False, help_text="Vide tant que la personne représente.")
    decision = DecisionField()


ESPACE_ACCESS_MESSAGE = "voit cette organisation dans son espace et peut proposer des modifications."
HOLDER_NOTIFIED_MESSAGE = "Le titulaire en place aujourd’hui, s’il y en a un, en est prévenu par e-mail."


class DesignateView(term_actions.DesignateView):
    model, terms = Representative, representatives
    label = "Désigner un représentant"
    form_class = DesignateForm
    success_message = "la désignation est enregistrée."

    def get_consequences(self):
        return [
            f"À partir de ce jour, la personne {ESPACE_ACCESS_MESSAGE}",
            "Une organisation a un titulaire à la fois, et autant de suppléants qu’il en faut.",
            HOLDER_NOTIFIED_MESSAGE,
            "La personne désignée ne reçoit aucun message : prévenez-la.",
        ]


class ReplaceView(term_actions.ReplaceView):
    terms = representatives
    label = "Remplacer le titulaire"
    form_class = ReplaceForm
    success_message = "le nouveau titulaire est enregistré."

    def get_consequences(self):
        return [
            f"{self.object.person} cesse d’être titulaire le jour choisi, et le nouveau l’est ce jour-là.",
            "Un suppléant qui devient titulaire cesse d’être suppléant.",
            f"Le nouveau titulaire {ESPACE_ACCESS_MESSAGE}",
            HOLDER_NOTIFIED_MESSAGE,
        ]


class EndView(term_actions.EndView):
    terms = representatives
    form_class = EndForm

    def get_consequences(self):
        sentences = [
            f"{self.object.person} représente l’organisation jusqu’à la veille, et ne la voit plus ensuite "
            "dans son espace.",
            "La ligne reste dans l’histoire de l’organisation.",
        ]
        if self.object.kind == Representative.Kind.HOLDER:
            sentences.append("L’organisation n’a plus de titulaire, tant qu’un autre n’est pas désigné.")
        return [*sentences, HOLDER_NOTIFIED_MESSAGE]


class CorrectView(term_actions.CorrectView):
    terms = representatives
    form_class = CorrectForm
    instead = "remplacez le titulaire ou terminez la ligne."

    def get_consequences(self):
        changes = "Si cela change qui représente l’organisation, son titulaire en est prévenu par e-mail."
        return [*super().get_consequences(), changes]


TRANSITIONS = (ReplaceView, EndView, CorrectView)
