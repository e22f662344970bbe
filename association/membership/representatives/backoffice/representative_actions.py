"""Forms and views of the actions on representatives: designate, replace, end and correct."""

from django import forms
from django.urls import reverse
from django.utils.html import format_html

from association.involvements.events import EventKind
from association.membership.representatives.models import Representative
from association.membership.representatives.services import representatives
from association.people.backoffice import term_actions
from association.people.backoffice.fields import OrganisationField, PersonField
from association.people.backoffice.term_actions import ConfirmWarningsForm, make_confirmation_field
from cms.backoffice.fields import DatePickerField, LastDayField
from cms.backoffice.link_permissions import link_if_allowed
from cms.core.dated import today

Kind = Representative.Kind


class DecisionField(forms.CharField):
    def __init__(self):
        help_text = "La lettre ou la décision, et sa date : « Lettre de la direction du 12 mars 2026 »."
        super().__init__(label="Désigné par", max_length=200, required=False, help_text=help_text)


class RepresentativeForm(ConfirmWarningsForm):
    terms = representatives
    asked = ("organisation", "person", "start_on")


class DesignateRepresentativeForm(RepresentativeForm):
    organisation = OrganisationField()
    person = PersonField()
    kind = forms.ChoiceField(label="Qualité", choices=Kind, initial=Kind.HOLDER, widget=forms.RadioSelect)
    start_on = DatePickerField("À partir du", initial=today)
    decision = DecisionField()
    anyway = make_confirmation_field("Désigner quand même cette personne")


class ReplaceRepresentativeForm(RepresentativeForm):
    person = PersonField("Nouveau représentant")
    on = DatePickerField("À partir du", initial=today)
    decision = DecisionField()
    anyway = make_confirmation_field("Désigner quand même cette personne")


class EndRepresentativeForm(forms.Form):
    on = LastDayField(
        "Jusqu’au",
        initial=today,
        help_text="Dernier jour inclus. Pour un effet immédiat, indiquez la date d’hier.",
    )


class CorrectRepresentativeForm(forms.Form):
    kind = forms.ChoiceField(label="Qualité", choices=Kind, widget=forms.RadioSelect)
    start_on = DatePickerField("À partir du")
    end_on = LastDayField(
        "Jusqu’au", required=False, help_text="Dernier jour inclus. Laissez vide si le mandat est en cours."
    )
    decision = DecisionField()


ESPACE_ACCESS_MESSAGE = "voit cette organisation dans son espace et peut proposer des modifications."
HOLDER_NOTIFIED_MESSAGE = "Le représentant actuel, s’il y en a un, est prévenu par e-mail."


class DesignateRepresentativeView(term_actions.BaseStartTermView):
    model = Representative
    terms = representatives
    label = "Désigner un représentant"
    form_class = DesignateRepresentativeForm
    success_message = "la désignation est enregistrée."
    consequences = [
        f"À partir de ce jour, la personne {ESPACE_ACCESS_MESSAGE}",
        "Une organisation a un seul représentant et peut avoir plusieurs suppléants.",
        HOLDER_NOTIFIED_MESSAGE,
        "La personne désignée ne reçoit aucun e-mail : prévenez-la.",
    ]


class ReplaceRepresentativeView(term_actions.BaseReplaceTermView):
    terms = representatives
    label = "Remplacer le représentant"
    form_class = ReplaceRepresentativeForm
    success_message = "le nouveau représentant est enregistré."

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"missing_prerequisite": self.describe_director_change()}

    def describe_director_change(self) -> str:
        """Return a sentence that leads to the action that also hands over the post and the mailbox."""
        query = {"evenement": EventKind.DIRECTOR}
        url = reverse("life_event_organisation", args=[self.object.organisation_id], query=query)
        return format_html(
            "Si la direction change, choisissez plutôt « {} » : le poste, le mandat et la boîte e-mail "
            "passent alors au successeur.",
            link_if_allowed(url, "Changer de direction"),
        )

    def get_consequences(self):
        return [
            (
                f"{self.object.person} cesse d’être représentant le jour choisi, et la personne choisie lui "
                "succède le même jour."
            ),
            "Un suppléant qui devient représentant cesse d’être suppléant.",
            f"Le nouveau représentant {ESPACE_ACCESS_MESSAGE}",
            HOLDER_NOTIFIED_MESSAGE,
        ]


class EndRepresentativeView(term_actions.BaseEndTermView):
    terms = representatives
    form_class = EndRepresentativeForm

    def get_consequences(self):
        sentences = [
            f"{self.object.person} représente l’organisation jusqu’à cette date, et ne la voit plus ensuite "
            "dans son espace.",
            "Le mandat reste dans l’historique de l’organisation.",
        ]
        if self.object.kind == Representative.Kind.HOLDER:
            sentences.append("L’organisation n’a plus de représentant, tant qu’un autre n’est pas désigné.")
        return [*sentences, HOLDER_NOTIFIED_MESSAGE]


class CorrectRepresentativeView(term_actions.BaseCorrectTermView):
    terms = representatives
    form_class = CorrectRepresentativeForm
    instead = "remplacez le représentant ou terminez le mandat."

    def get_consequences(self):
        changes = "Si la représentation de l’organisation change, son représentant est prévenu par e-mail."
        return [*super().get_consequences(), changes]


REPRESENTATIVE_ACTION_VIEWS = (ReplaceRepresentativeView, EndRepresentativeView, CorrectRepresentativeView)
