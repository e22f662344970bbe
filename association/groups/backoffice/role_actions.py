"""Forms and views of the actions on group roles: add, end and correct."""

from django import forms

from association.groups.backoffice.group_actions import DECISION_HELP
from association.groups.forms import EndRoleForm
from association.groups.models import GroupRole, WorkingGroup
from association.groups.services.roles import roles
from association.people.backoffice import term_actions
from association.people.backoffice.fields import OrganisationField, PersonField
from association.people.backoffice.term_actions import ConfirmWarningsForm, make_confirmation_field
from cms.backoffice.fields import DatePickerField, LastDayField
from cms.core.dated import today

Role = GroupRole.Role


class RoleForm(forms.Form):
    role = forms.ChoiceField(label="Rôle", choices=Role, initial=Role.MEMBER, widget=forms.RadioSelect)
    start_on = DatePickerField("À partir du", initial=today)
    end_on = LastDayField(
        "Jusqu’au",
        required=False,
        help_text="Dernier jour inclus. Laissez vide si le rôle n’a pas de date de fin.",
    )
    organisation = OrganisationField(
        "Organisation", required=False, help_text="Par défaut, l’organisation de son poste principal."
    )
    decision = forms.CharField(label="Désigné par", max_length=200, required=False, help_text=DECISION_HELP)


class AddRoleForm(RoleForm, ConfirmWarningsForm):
    terms = roles
    field_order = ["group", "person"]

    group = forms.ModelChoiceField(label="Groupe", queryset=WorkingGroup.objects.all())
    person = PersonField()
    anyway = make_confirmation_field("Ajouter quand même cette personne")

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["group"].queryset = WorkingGroup.objects.running()


class AddRoleView(term_actions.BaseStartTermView):
    """The action that adds a person to a group, or gives a member another role."""

    model = GroupRole
    terms = roles
    label = "Ajouter une personne à un groupe"
    form_class = AddRoleForm
    success_message = "la personne est ajoutée au groupe."
    consequences = [
        "À partir de cette date, la personne a accès à l’espace du groupe (réunions, documents, "
        "actions), sauf avec le rôle d’invité.",
        "Une personne peut avoir deux rôles dans un groupe : elle n’est comptée qu’une fois.",
        "Elle en est informée par e-mail, sauf avec le rôle d’invité ou si le rôle a commencé il y a "
        "plus d’un mois.",
    ]

    def get_initial(self):
        initial = super().get_initial()
        role = self.request.GET.get("role")
        return initial | {"role": role} if role in Role.values else initial


class EndRoleView(term_actions.BaseEndTermView):
    terms = roles
    form_class = EndRoleForm

    def get_detail_url(self, record):
        """Return to the group, because a role that had not begun is deleted."""
        return record.group.get_backoffice_url()

    def get_consequences(self):
        sentences = [
            f"{self.object.person} conserve ce rôle jusqu’à cette date incluse.",
            "Si elle n’a pas d’autre rôle dans le groupe, la personne perd ensuite l’accès à son espace et "
            "à ses comptes rendus. Ses convocations aux réunions suivantes sont annulées et elle en est "
            "informée par e-mail.",
            "Le rôle reste dans l’historique du groupe, sauf s’il se termine avant d’avoir commencé.",
        ]
        if self.object.role == GroupRole.Role.LEAD:
            sentences.append("S’il n’y a pas d’autre animateur, le groupe reste sans animateur.")
        return sentences


class CorrectRoleView(term_actions.BaseCorrectTermView):
    terms = roles
    form_class = RoleForm
    instead = "terminez le rôle et ajoutez le suivant."


ROLE_ACTION_VIEWS = (EndRoleView, CorrectRoleView)
