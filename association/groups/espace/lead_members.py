"""Actions of a lead on the members: add somebody, answer a request, end a role."""

from __future__ import annotations

from typing import Any, cast

from django.db import transaction
from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from association.groups.espace import forms
from association.groups.espace.lead import LeadActionView, LeadFormView
from association.groups.join_forms import JoinDecisionForm
from association.groups.models import GroupRole, JoinRequest
from association.groups.services.join_requests import answer_request
from association.groups.services.roles import roles
from association.people.models import User
from cms.core.dated import get_last_day, today
from cms.core.errors import BusinessRuleError
from cms.security.rate_limits import is_rate_limited


class AddMemberView(LeadActionView):
    form_class = forms.AddMemberForm
    name = "member"
    anchor = "membre"

    def perform(self, data):
        if is_rate_limited(self.request, "group_add_member"):
            raise BusinessRuleError(
                "Vous avez atteint le nombre maximal d’ajouts pour aujourd’hui. Réessayez demain."
            )
        with transaction.atomic():
            person = self.get_or_create_person(data["person"])
            if person == self.person:  # The new role would outlast their role as lead.
                raise BusinessRuleError("Pour avoir vous-même un autre rôle, écrivez à la coordination.")
            row = roles.designate(
                group=self.group,
                person=person,
                role=data["role"],
                start_on=today(),
                source="Animateur du groupe",
                user=self.request.user,
            )
        return f"{row.person.formal_name} fait partie du groupe depuis aujourd’hui."


class AnswerJoinRequestView(LeadFormView):
    """The page that accepts or declines a request to join the group."""

    template_name = "association/groups/espace/join_request.html"
    form_class = JoinDecisionForm
    anchor = "membre"
    success_message = "Votre réponse est enregistrée. La personne en est informée par e-mail."

    @cached_property
    def join_request(self) -> JoinRequest:
        return get_object_or_404(self.group.join_requests.confirmed(), pk=self.kwargs["pk"])

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {
            "page_title": f"Demande pour rejoindre le groupe {self.group}",
            "join_request": self.join_request,
        }

    def perform(self, data: dict[str, Any]) -> None:
        answer_request(join_request=self.join_request, user=cast(User, self.request.user), **data)


class EndRoleView(LeadFormView):
    """The confirmation page that ends a member's role. Only the coordination team can end a lead's role."""

    form_class = forms.LeadEndRoleForm
    anchor = "membre"

    @property
    def role(self) -> GroupRole:
        endable_roles = self.group.roles.active().filter(role__in=forms.ASSIGNABLE_ROLES)
        return get_object_or_404(endable_roles.select_related("person", "group"), pk=self.kwargs["pk"])

    def get_context_data(self, **kwargs):
        role = self.role
        return super().get_context_data(**kwargs) | {
            "page_title": "Retirer du groupe",
            "lead": f"{role.person.formal_name}, {role.get_role_display().lower()}, ne recevra plus les "
            "convocations et n’aura plus accès aux documents ni aux comptes rendus. Un e-mail l’informera "
            "des convocations annulées. Ses présences passées sont conservées.",
        }

    def perform(self, data):
        role = roles.end(row=self.role, user=self.request.user, **data)
        return f"{role.person.formal_name} quitte le groupe le {get_last_day(data['on']):%d/%m/%Y} au soir."
