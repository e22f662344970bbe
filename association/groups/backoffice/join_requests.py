"""The requests to join a group, in the back office: their list, their answer and their dashboard panel."""

from typing import Any

from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property

from association.groups.join_forms import JoinDecisionForm
from association.groups.models import JoinRequest, WorkingGroup
from association.groups.services import join_requests
from association.people.models import User
from cms.backoffice import dashboard
from cms.backoffice.display import link, mailto
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.inspection import SUMMARY_TAB, TableSection
from cms.core.french import french_date


class AnswerJoinRequestView(ActionView):
    """The action that accepts or declines a request in place of the lead."""

    model = WorkingGroup
    label = "Répondre à la demande"
    permission_required = "change"
    form_class = JoinDecisionForm
    success_message = "la réponse est enregistrée."

    @cached_property
    def join_request(self) -> JoinRequest:
        return get_object_or_404(JoinRequest.objects.confirmed(), pk=self.kwargs["pk"])

    def get_page_subtitle(self) -> str:
        return str(self.join_request)

    def get_back_url(self) -> str:
        return self.join_request.group.get_backoffice_url()

    def get_consequences(self) -> list[str]:
        join_request = self.join_request
        if join_request.state != JoinRequest.State.PENDING:
            return [f"Cette demande est déjà {join_request.get_state_display().lower()}."]
        sentences = [
            f"La personne reçoit la réponse par e-mail. Elle a confirmé son adresse : {join_request.email}."
        ]
        if join_request.introduction:
            sentences.append(f"Sa présentation : « {join_request.introduction} »")
        return [
            *sentences,
            JoinDecisionForm.warning,
        ]

    def perform(self, data: dict[str, Any]) -> WorkingGroup:
        join_requests.answer_request(join_request=self.join_request, user=self.request.user, **data)
        return self.join_request.group


def build_join_request_sections(group: WorkingGroup) -> list[TableSection]:
    """Return the section of a group's pending requests, or no section if there is none."""
    rows = [
        [
            join_request.full_name,
            mailto(join_request.email),
            french_date(timezone.localdate(join_request.created_at)),
            link("Répondre", join_request.get_backoffice_url()),
        ]
        for join_request in group.join_requests.pending()
    ]
    headings = ["Personne", "Adresse e-mail", "Date", "Actions"]
    return [TableSection("Demandes en attente", headings, rows, tab=SUMMARY_TAB)] if rows else []


@dashboard.register(permission="groups.change_workinggroup")
def join_requests_panel(user: User) -> dashboard.DashboardPanel:
    return dashboard.build_panel(
        "Demandes pour rejoindre un groupe", join_requests.get_requests_for_staff(), reverse("group:index")
    )
