"""Actions of a lead on documents and action items."""

from functools import cached_property
from typing import Any

from django.shortcuts import get_object_or_404

from association.groups.espace import forms
from association.groups.espace.lead import LeadActionView, LeadFormView
from association.groups.forms import ActionItemForm
from association.groups.models import Action, GroupDocument
from association.groups.services import actions, documents


class BaseAddView(LeadActionView):
    """The base view of an action that adds something to the group."""

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"group": self.group}


class AddDocumentView(BaseAddView):
    form_class = forms.UploadDocumentForm
    anchor = "document"
    rate_limit = "group_document"


class RemoveDocumentView(LeadActionView):
    anchor = "document"
    success_message = "Le document est retiré. Vous pouvez le restaurer pendant un mois."

    def perform(self, data):
        document = get_object_or_404(self.group.documents.select_related("group"), pk=self.kwargs["pk"])
        documents.remove_document(document=document, user=self.request.user)


class RestoreDocumentView(LeadActionView):
    anchor = "document"
    success_message = "Le document est restauré."

    def perform(self, data):
        rows = GroupDocument.with_removed.filter(group=self.group).select_related("group")
        document = get_object_or_404(rows, pk=self.kwargs["pk"])
        documents.restore_document(document=document, user=self.request.user)


class AddActionView(BaseAddView):
    form_class = ActionItemForm
    anchor = "action"


class CloseActionItemView(LeadActionView):
    """The base view that marks an action item as done or dropped, whoever owns it."""

    anchor = "action"
    service = None

    def perform(self, data):
        action = get_object_or_404(self.group.actions.select_related("group"), pk=self.kwargs["pk"])
        type(self).service(action=action, user=self.request.user)


class FinishActionView(CloseActionItemView):
    service = staticmethod(actions.finish_action)
    success_message = "L’action est marquée comme terminée."


class DropActionView(CloseActionItemView):
    service = staticmethod(actions.drop_action)
    success_message = "L’action est abandonnée."


class EditActionView(LeadFormView):
    form_class = ActionItemForm
    anchor = "action"

    @cached_property
    def action_item(self) -> Action:
        return get_object_or_404(self.group.actions.filter(dropped_on=None), pk=self.kwargs["pk"])

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"group": self.group, "action": self.action_item}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {"page_title": "Modifier l’action"}
