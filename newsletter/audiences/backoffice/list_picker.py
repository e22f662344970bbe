"""The checkboxes that choose the saved lists of a newsletter or of a crisis e-mail."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING, Any

from django import forms
from django.urls import reverse
from django.utils.html import format_html, format_html_join

from cms.backoffice.link_permissions import READ_PERMISSIONS
from cms.backoffice.models import SavedList
from cms.core.french import format_large_count
from newsletter.audiences.services.saved_lists import LIST_LABELS, ORGANISATION_LIST, Selection
from newsletter.issues.editor_actions import SEND_PERMISSION

if TYPE_CHECKING:
    from association.people.models import User

APP_LABELS = {"person": "people", "organisation": "organisations", "contact": "audiences"}
#: The value of the checkbox that stands for a list of a campaign, once that list is deleted.
DELETED_KEY = "0"
UNAVAILABLE_LABEL = "Liste supprimée, ou privée d’une autre personne"
UNAVAILABLE_MESSAGE = "Une liste cochée a été supprimée, ou est la liste privée d’une autre personne."
HIDDEN_COUNT_MESSAGE = (
    "Vos rôles permettent d’écrire à ces listes, mais pas de les lire : le nombre de destinataires n’est "
    "pas affiché. Les désinscriptions sont respectées."
)


class SavedListsField(forms.MultipleChoiceField):
    """Checkboxes for the lists that a user can send to, after some other choices.

    A list that was ticked earlier keeps its checkbox whatever became of it, and is refused. If it vanished
    from the form, the newsletter would leave without it.
    """

    widget = forms.CheckboxSelectMultiple

    def __init__(
        self,
        *,
        user: User,
        ticked: Collection[object],
        first_choices: Sequence[tuple[str, str]] = (),
        **kwargs: Any,
    ) -> None:
        ticked_keys = [str(key) for key in ticked]
        list_names = get_open_list_names(user)
        can_send = user.has_perm(SEND_PERMISSION)
        self.saved_lists = {
            str(saved_list.pk): saved_list
            for saved_list in SavedList.objects.visible_to(user).filter(list_name__in=LIST_LABELS)
            if saved_list.list_name in list_names
            or (can_send and saved_list.user_id is None)
            or str(saved_list.pk) in ticked_keys
        }
        choices = dict(first_choices)
        for key, saved_list in self.saved_lists.items():
            choices[key] = _format_label(saved_list, can_open=saved_list.list_name in list_names)
        self.unavailable_keys = [key for key in ticked_keys if key.isdecimal() and key not in choices]
        choices |= dict.fromkeys(self.unavailable_keys, UNAVAILABLE_LABEL)
        super().__init__(choices=list(choices.items()), **kwargs)

    def validate(self, value: Sequence[str]) -> None:
        super().validate(value)
        if any(key in self.unavailable_keys for key in value):
            raise forms.ValidationError(UNAVAILABLE_MESSAGE)

    def get_lists(self, keys: Collection[str]) -> list[SavedList]:
        return [saved_list for key, saved_list in self.saved_lists.items() if key in keys]


def build_exclusion_field(user: User, ticked: Collection[object]) -> SavedListsField:
    return SavedListsField(
        user=user,
        ticked=ticked,
        label="Sauf",
        required=False,
        help_text="Les personnes de ces listes ne reçoivent rien, à aucune de leurs adresses.",
    )


def get_open_list_names(user: User) -> list[str]:
    """Return the screens, among those whose lists a newsletter can go to, that a user may open."""
    return [
        name
        for name in LIST_LABELS
        if any(user.has_perm(f"{APP_LABELS[name]}.{verb}_{name}") for verb in READ_PERMISSIONS)
    ]


def format_creation_help(user: User) -> str:
    """Return the sentence that leads to the screens on which a list is made."""
    screens = [(reverse(f"{name}:index"), LIST_LABELS[name]) for name in get_open_list_names(user)]
    if not screens:
        return "Pour une autre liste, demandez-la à la personne chargée des newsletters."
    links = format_html_join(", ", '<a href="{}" target="_blank">{}</a>', screens)
    return format_html("Pour créer une liste, enregistrez-la depuis : {}.", links)


def describe_representatives(selection: Selection) -> list[str]:
    """Return the sentences that say whom the lists of organisations stand for."""
    sentences = []
    for members in (*selection.included, *selection.excluded):
        if members.saved_list.list_name != ORGANISATION_LIST:
            continue
        sentence = f"« {members.saved_list} » désigne les représentants titulaires de ses organisations."
        if members.unrepresented and not members.is_hidden:
            count = format_large_count(
                len(members.unrepresented), "organisation n’en a", "organisations n’en ont"
            )
            sentence += f" {count} pas qui ait une adresse e-mail."
        sentences.append(sentence)
    return sentences


def _format_label(saved_list: SavedList, *, can_open: bool) -> str:
    name = saved_list.name
    if saved_list.list_name == ORGANISATION_LIST:
        name += " (représentants de ces organisations)"
    if not can_open:
        return name
    # The label is a flex container, which would put the name and the link in two columns.
    return format_html(
        '<span>{} · <a href="{}" target="_blank">voir les noms</a></span>',
        name,
        saved_list.get_backoffice_url(),
    )
