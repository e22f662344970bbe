"""Actions of a lead on documents, tasks and deliverables."""

from django.shortcuts import get_object_or_404

from association.groups.espace import forms
from association.groups.espace.lead import LeadActionView, LeadFormView
from association.groups.models import Deliverable, GroupDocument
from association.groups.services import actions, deliverables, documents


class AddDocumentView(LeadActionView):
    form_class = forms.UploadDocumentForm
    name = "document"
    anchor = "document"
    rate_limit = "group_document"
    success_message = (
        "Le document est ajouté. Il est visible uniquement par les membres du groupe, qui en seront "
        "informés demain matin."
    )

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"group": self.group}

    def perform(self, data):
        documents.add_document(
            group=self.group,
            title=data["title"],
            upload=data["file"],
            meeting=data["meeting"],
            user=self.request.user,
        )
        if data["meeting"]:
            return "Le document est ajouté à la réunion. Aucun e-mail n’a été envoyé."
        return None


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


class AddActionView(LeadActionView):
    form_class = forms.ActionItemForm
    name = "action"
    anchor = "action"
    success_message = "L’action est enregistrée : son responsable la voit dans son espace."

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"group": self.group}

    def perform(self, data):
        actions.add_action(group=self.group, user=self.request.user, **data)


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


class AddDeliverableView(LeadActionView):
    form_class = forms.DeliverableForm
    name = "deliverable"
    anchor = "livrable"
    success_message = "Le livrable est enregistré."

    def perform(self, data):
        deliverables.add_deliverable(group=self.group, user=self.request.user, **data)


class MarkDeliveredView(LeadFormView):
    """The page that marks a deliverable as delivered, with its date, its URL and whether it is public."""

    form_class = forms.MarkDeliveredForm
    anchor = "livrable"
    success_message = "Le livrable est marqué comme livré."

    @property
    def deliverable(self) -> Deliverable:
        return get_object_or_404(self.group.deliverables.select_related("group"), pk=self.kwargs["pk"])

    def get_context_data(self, **kwargs):
        title = str(self.deliverable)
        return super().get_context_data(**kwargs) | {"page_title": "Marquer comme livré", "lead": title}

    def perform(self, data):
        deliverables.deliver(deliverable=self.deliverable, user=self.request.user, **data)
