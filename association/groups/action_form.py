"""The form of a group's action, in Mon espace and in the back office."""

from typing import Any, cast

from django import forms
from django.db.models import Q

from association.groups.models import Action, WorkingGroup
from association.people.models import Person
from cms.backoffice.fields import NativeDateField
from cms.core.cleaners import MAX_URL_LENGTH


class ActionItemForm(forms.Form):
    """The form that adds an action or, given `action`, changes it."""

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
        owners = Q(pk__in=group.roles.active().excluding_guests().order_by().values("person"))
        if action is None:
            del self.fields["done_on"]
        else:
            owners |= Q(pk=action.owner_id)  # The owner may have left the group.
            self.initial = {name: action.serializable_value(name) for name in self.fields}
        cast(forms.ModelChoiceField, self.fields["owner"]).queryset = Person.objects.filter(owners)
