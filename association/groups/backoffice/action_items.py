"""The action items of a group in the back office: their list and their form."""

from functools import cached_property
from typing import Any

from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.html import format_html
from django.utils.text import capfirst

from association.groups.forms import ActionItemForm
from association.groups.models import Action, StatusPeriod, WorkingGroup
from association.people.models import User
from cms.backoffice.display import link_to_record
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import TableSection
from cms.core.primary_keys import parse_pk


class ActionItemView(TransitionView):
    """The form that adds an action to a group, or changes the one that the query string names."""

    form_class = ActionItemForm
    form: ActionItemForm
    slug = form_class.slug
    label = form_class.label
    button_label = "Enregistrer"
    icon = "tasks"

    @classmethod
    def is_possible(cls, record: Any) -> bool:
        return record.status == StatusPeriod.Status.ACTIVE

    @cached_property
    def action_item(self) -> Action | None:
        if "action" not in self.request.GET:
            return None
        return get_object_or_404(self.object.actions, pk=parse_pk(self.request.GET["action"]))

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"group": self.object, "action": self.action_item}

    def get_page_title(self) -> str:
        return "Modifier l’action" if self.action_item else self.label

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {"label": self.get_page_title()}

    def perform(self, data: dict[str, Any]) -> WorkingGroup:
        self.success_message = self.form.execute(data, self.request.user)
        return self.object


def build_actions_section(group: WorkingGroup, user: User) -> TableSection:
    """Return the table of a group's actions, with the open ones first."""
    can_edit = ActionItemView.is_available(user, group)
    url = reverse("group:action", args=[group.pk])
    rows = []
    for action in sorted(group.actions.select_related("owner"), key=lambda action: not action.is_open):
        text = action.text
        if can_edit and not action.dropped_on:
            text = format_html('<a href="{}?action={}">{}</a>', url, action.pk, text)
        owner = link_to_record(action.owner) if action.owner else ""
        rows.append([text, action.get_kind_display(), owner, capfirst(action.status_display)])
    headings = ["Action", "Livrable", "Responsable", "Statut"]
    section = TableSection("Actions du groupe", headings, rows, "Aucune action.")
    if can_edit:
        section.add_link = (ActionItemView.label, url)
    return section
