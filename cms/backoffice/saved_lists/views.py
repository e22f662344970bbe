"""The views that save a list under a name, and that rename, share or delete a saved list."""

from __future__ import annotations

from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import get_object_or_404
from django.urls import NoReverseMatch
from django.utils import timezone
from django.utils.html import escape

from cms.backoffice.models import SavedList
from cms.backoffice.saved_lists import services
from cms.backoffice.saved_lists.opening import build_list_view
from cms.backoffice.saved_lists.uses import get_uses
from cms.backoffice.transitions import ActionView
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import format_list, french_date

MAX_QUERY_LENGTH = 8000


class ListNameForm(forms.Form):
    name = forms.CharField(label="Nom", max_length=SavedList._meta.get_field("name").max_length)
    is_shared = forms.BooleanField(
        label="Partager avec l’équipe",
        required=False,
        help_text="Chaque collègue n’y voit que ce que ses rôles lui permettent de lire.",
    )


class SaveListForm(ListNameForm):
    query = forms.CharField(max_length=MAX_QUERY_LENGTH, required=False, widget=forms.HiddenInput)

    def clean_query(self) -> dict[str, list[str]]:
        parameters = dict(QueryDict(self.cleaned_data["query"]).lists())
        if any("\x00" in text for name, values in parameters.items() for text in (name, *values)):
            raise forms.ValidationError("Ce texte contient un caractère interdit.")  # PostgreSQL rejects NUL.
        return parameters


class SavedListView(ActionView):
    """Base view for an action on a saved list. It needs the permission of the list's own screen."""

    saved_list: SavedList

    def find_list(self) -> SavedList:
        return get_object_or_404(SavedList.objects.visible_to(self.request.user), pk=self.kwargs["pk"])

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        self.saved_list = self.find_list()
        try:
            screen = build_list_view(self.saved_list, self.request.user)
        except NoReverseMatch as error:
            raise Http404 from error
        except BusinessRuleError as error:
            raise PermissionDenied from error
        self.model = screen.model
        self.index_url_name = screen.index_url_name
        return super().dispatch(request, *args, **kwargs)

    def get_back_url(self) -> str:
        return self.saved_list.get_backoffice_url()


class SaveListView(SavedListView):
    """The target of the menu of a list. It shows a page only for an error, or before it replaces a list."""

    http_method_names = ["post"]
    label = "Enregistrer la liste"
    form_class = SaveListForm
    success_message = "liste enregistrée."

    def find_list(self) -> SavedList:
        return SavedList(list_name=self.kwargs["list_name"], parameters={})

    def form_invalid(self, form: forms.Form) -> HttpResponse:
        self.saved_list.parameters = form.cleaned_data.get("query", {})
        return super().form_invalid(form)

    def perform(self, data: dict[str, Any]) -> SavedList:
        user = self.request.user
        list_name = self.saved_list.list_name
        namesake = services.find_namesake(list_name, data["name"], user)
        if namesake is None:
            return services.create_list(
                list_name=list_name,
                name=data["name"],
                parameters=data["query"],
                is_shared=data["is_shared"],
                user=user,
            )
        if namesake.parameters != data["query"]:
            self.check_replacement_confirmed(namesake)
            namesake = services.replace_list(saved_list=namesake, parameters=data["query"], user=user)
        if data["is_shared"] and namesake.user_id:
            return services.edit_list(saved_list=namesake, name=namesake.name, is_shared=True, user=user)
        return namesake

    def check_replacement_confirmed(self, namesake: SavedList) -> None:
        """Add a box to the form, which must be ticked for this very list."""
        name = f"replaces_{namesake.pk}"
        if name in self.request.POST:
            return
        sharing = "" if namesake.user_id else " Elle restera partagée."
        self.form.fields[name] = forms.BooleanField(
            label=f"Remplacer la liste « {namesake} »",
            required=False,
            help_text=escape(describe_list(namesake) + sharing),
        )
        raise BusinessRuleError(
            "Une liste porte déjà ce nom : changez de nom, ou confirmez son remplacement."
        )


class EditListView(SavedListView):
    label = "Modifier la liste enregistrée"
    button_label = "Enregistrer"
    form_class = ListNameForm
    template_name = "cms/backoffice/lists/saved_list_edit.html"
    success_message = "liste enregistrée."

    def get_page_subtitle(self) -> str:
        return describe_list(self.saved_list)

    def get_initial(self) -> dict[str, Any]:
        return {"name": self.saved_list.name, "is_shared": self.saved_list.user_id is None}

    def perform(self, data: dict[str, Any]) -> SavedList:
        return services.edit_list(saved_list=self.saved_list, user=self.request.user, **data)


class DeleteListView(SavedListView):
    label = "Supprimer la liste enregistrée"
    button_label = "Supprimer"
    is_destructive = True
    success_message = "liste supprimée."

    def get_page_subtitle(self) -> str:
        return self.saved_list.name

    def get_consequences(self) -> list[str]:
        if refusal := get_refusal(services.check_unused, self.saved_list):
            return [refusal]
        return [describe_list(self.saved_list), "Aucune fiche n’est supprimée."]

    def perform(self, data: dict[str, Any]) -> None:
        services.delete_list(saved_list=self.saved_list, user=self.request.user)


def describe_list(saved_list: SavedList) -> str:
    """Return whose list it is, who last changed it, and what uses it."""
    kind = "Liste privée" if saved_list.user_id else "Liste de l’équipe"
    author = f" par {saved_list.changed_by}" if saved_list.changed_by else ""
    text = f"{kind}, modifiée le {french_date(timezone.localdate(saved_list.updated_at))}{author}."
    names = [use.name for use in get_uses(saved_list)]
    return f"{text} Utilisée par : {format_list(names)}." if names else text
