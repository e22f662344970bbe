"""Forms and views of the actions on group roles: add, replace, end and correct."""

from django import forms

from association.groups.backoffice.group_actions import DECISION_HELP
from association.groups.models import GroupRole, WorkingGroup
from association.groups.services.roles import roles
from association.people.backoffice import term_actions
from association.people.backoffice.fields import OrganisationField, PersonField
from association.people.backoffice.term_actions import ConfirmWarningsForm, make_confirmation_field
from cms.backoffice.fields import DatePickerField
from cms.core.dated import today

Role = GroupRole.Role


class RepresentedOrganisationField(OrganisationField):
    def __init__(self):
        help_text = "Vide : l’organisation de son affiliation principale."
        super().__init__("Au titre de", required=False, help_text=help_text)


class DecisionField(forms.CharField):
    def __init__(self):
        super().__init__(label="Désigné par", max_length=200, required=False, help_text=DECISION_HELP)


class AddForm(ConfirmWarningsForm):
    terms = roles
    group = forms.ModelChoiceField(label="Groupe", queryset=WorkingGroup.objects.all())
    person = PersonField()
    role = forms.ChoiceField(label="Rôle", choices=Role, initial=Role.MEMBER, widget=forms.RadioSelect)
    start_on = DatePickerField("À partir du", initial=today)
    end_on = DatePickerField(
        "Jusqu’au", required=False, help_text="Fin du mandat, s’il en a une : ce jour-là n’y est plus."
    )
    organisation = RepresentedOrganisationField()
    decision = DecisionField()
    anyway = make_confirmation_field("Ajouter quand même cette personne")

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["group"].queryset = WorkingGroup.objects.running()


class ReplaceForm(ConfirmWarningsForm):
    terms = roles
    person = PersonField("Nouvel animateur")
    on = DatePickerField("À partir du", initial=today)
    organisation = RepresentedOrganisationField()
    decision = DecisionField()
    anyway = make_confirmation_field("Ajouter quand même cette personne")


class EndForm(forms.Form):
    on = DatePickerField("Jusqu’au", initial=today, help_text="Ce jour-là, la personne n’a plus ce rôle.")


class CorrectForm(forms.Form):
    role = forms.ChoiceField(label="Rôle", choices=Role, widget=forms.RadioSelect)
    start_on = DatePickerField("À partir du")
    end_on = DatePickerField("Jusqu’au", required=False, help_text="Vide tant que la personne a ce rôle.")
    organisation = RepresentedOrganisationField()
    decision = DecisionField()


class AddView(term_actions.DesignateView):
    """The action that adds a person to a group, or gives a member another role."""

    model, terms = GroupRole, roles
    label = "Ajouter une personne à un groupe"
    form_class = AddForm
    success_message = "la personne est dans le groupe."

    def get_consequences(self):
        return [
            "À partir de ce jour, la personne entre dans la salle du groupe, dans son espace : "
            "réunions, documents, actions. Un invité n’y entre pas.",
            "Une personne peut avoir deux rôles dans un groupe : elle compte une fois.",
            "Aucun message n’est envoyé : prévenez la personne.",
        ]


class ReplaceView(term_actions.ReplaceView):
    terms = roles
    label = "Remplacer l’animateur"
    form_class = ReplaceForm
    success_message = "le nouvel animateur est enregistré."

    def get_consequences(self):
        return [
            f"{self.object.person} cesse d’animer le groupe le jour choisi ; le nouvel animateur "
            "commence ce jour-là.",
            "Leurs autres rôles dans le groupe ne changent pas.",
        ]


class EndView(term_actions.EndView):
    terms = roles
    form_class = EndForm

    def get_consequences(self):
        sentences = [
            f"{self.object.person} a ce rôle jusqu’à la veille.",
            "Sans autre rôle dans le groupe, la personne n’entre plus dans sa salle et ne lit plus ses "
            "comptes rendus ; ses convocations aux réunions de ce jour et d’après sont retirées, par un "
            "message.",
            "La ligne reste dans l’histoire du groupe.",
        ]
        if self.object.role == GroupRole.Role.LEAD:
            sentences.append("Sans autre animateur, le groupe est signalé tant que personne ne l’anime.")
        return sentences


class CorrectView(term_actions.CorrectView):
    terms = roles
    form_class = CorrectForm
    instead = "terminez le rôle et ajoutez le suivant."


TRANSITIONS = (ReplaceView, EndView, CorrectView)
