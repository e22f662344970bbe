"""Actions of a lead on the members: add somebody, end a role."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.shortcuts import get_object_or_404

from association.groups.espace import forms
from association.groups.espace.lead import LeadActionView, LeadFormView
from association.groups.services.roles import roles
from cms.core.dated import get_last_day, today
from cms.core.errors import BusinessRuleError
from cms.security.rate_limits import is_rate_limited

if TYPE_CHECKING:
    from association.groups.models import GroupRole


class AddMemberView(LeadActionView):
    form_class = forms.AddMemberForm
    name = "member"
    anchor = "membre"

    def perform(self, data):
        if data["person"] == self.person:  # The new role would outlast their role as lead.
            raise BusinessRuleError("Pour avoir vous-même un autre rôle, écrivez à la coordination.")
        if is_rate_limited(self.request, "group_add_member"):
            raise BusinessRuleError(
                "Vous avez atteint le nombre maximal d’ajouts pour aujourd’hui. Réessayez demain."
            )
        row = roles.designate(
            group=self.group,
            person=data["person"],
            role=data["role"],
            start_on=today(),
            source="Animateur du groupe",
            user=self.request.user,
        )
        return f"{row.person.formal_name} fait partie du groupe depuis aujourd’hui."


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
