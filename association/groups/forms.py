"""The base of the actions that both staff and a group's lead perform, and the forms that they share."""

from collections.abc import Sequence
from typing import Any, cast

from django import forms
from django.db.models import Q

from association.groups.models import Action, GroupMeeting, WorkingGroup
from association.groups.services import actions
from association.meetings.forms import MeetingScheduleForm
from association.people.models import Person, User
from cms.backoffice.fields import NativeDateField, NativeLastDayField
from cms.core.cleaners import MAX_URL_LENGTH, max_lines_validator
from cms.core.dated import today


class BaseAction(forms.Form):
    """An operation, as a form that also holds its texts and calls its service.

    A view adds only its permission, its layout, its redirect and its way of naming a person: staff search the
    directory, whereas a lead must know an exact identifier.
    """

    #: The key of the form on the lead's page, which posts it to the URL named `lead_<name>`.
    name = ""
    #: Its anchor on that page, and its segment in URLs.
    slug = ""
    label = ""
    button_label = ""
    is_destructive = False
    consequences: Sequence[str] = ()
    #: Whether the initial values are what a record holds. See `ConcurrentEditsMixin`.
    edits_record = False

    def get_consequences(self) -> list[str]:
        """Return the French sentences that say what submitting will do."""
        return list(self.consequences)

    def execute(self, data: dict[str, Any], user: User) -> str:
        """Call the service with the cleaned data, and return the success message, without a capital."""
        raise NotImplementedError


class MeetingForm(MeetingScheduleForm):
    """The fields of a meeting."""

    field_order = ["group", "title"]

    title = forms.CharField(label="Objet", max_length=150)
    agenda = forms.CharField(
        label="Ordre du jour",
        required=False,
        max_length=10_000,
        validators=[max_lines_validator(200)],
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="Un point par ligne.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["mode"].initial = GroupMeeting.Mode.MIXED
        self.fields[
            "place"
        ].help_text = "Nécessaire pour convoquer, sauf si la réunion est uniquement à distance."
        self.fields[
            "link"
        ].help_text = "Nécessaire pour convoquer, sauf si la réunion est uniquement sur place."

    def clean_agenda(self) -> str:
        return self.cleaned_data["agenda"].replace("\r\n", "\n")

    def is_brought_on_site(self) -> bool:
        """Return whether the choice of « Sur place » is newer than the video link."""
        return False

    def clean(self) -> dict[str, Any]:
        """Keep the mode and the video link in agreement, by following whichever was just entered."""
        data = super().clean()
        if data.get("link") and data.get("mode") == GroupMeeting.Mode.ON_SITE:
            if self.is_brought_on_site():
                data["link"] = ""
            else:
                data["mode"] = GroupMeeting.Mode.MIXED
        return data


class ActionItemForm(BaseAction):
    """The form that adds an action or, given `action`, changes it."""

    name = "action"
    slug = "action"
    label = "Ajouter une action"
    button_label = "Ajouter l’action"

    text = forms.CharField(label="Action à réaliser", max_length=300)
    owner = forms.ModelChoiceField(
        label="Responsable", queryset=Person.objects.none(), required=False, empty_label="Tout le groupe"
    )
    due_on = NativeDateField("Échéance", required=False)
    kind = forms.ChoiceField(label="Livrable", choices=[("", "Aucun"), *Action.Kind.choices], required=False)
    link = forms.URLField(
        label="Lien",
        max_length=MAX_URL_LENGTH,
        required=False,
        assume_scheme="https",
        help_text="Adresse web du document produit.",
    )
    is_public = forms.BooleanField(
        label="Afficher sur la page publique du groupe",
        required=False,
        help_text="Le responsable n’y est pas nommé. Le lien y paraît une fois l’action terminée.",
    )
    done_on = NativeDateField(
        "Terminée le", required=False, help_text="Laissez vide si l’action est en cours."
    )

    def __init__(self, *args: Any, group: WorkingGroup, action: Action | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.group = group
        self.action = action
        owners = Q(pk__in=group.roles.active().excluding_guests().order_by().values("person"))
        if action is None:
            del self.fields["done_on"]
        else:
            owners |= Q(pk=action.owner_id)  # The owner may have left the group.
            self.initial = {name: action.serializable_value(name) for name in self.fields}
        cast(forms.ModelChoiceField, self.fields["owner"]).queryset = Person.objects.filter(owners)

    def execute(self, data: dict[str, Any], user: User) -> str:
        if self.action:
            actions.change_action(action=self.action, user=user, **data)
        else:
            actions.add_action(group=self.group, user=user, **data)
        return "l’action est enregistrée. Les membres la voient dans leur espace, sans e-mail."


class EndRoleForm(forms.Form):
    on = NativeLastDayField(
        "Jusqu’au",
        initial=today,
        help_text="Dernier jour inclus. Pour un effet immédiat, indiquez la date d’hier.",
    )
