"""Back-office views for the staff list, a staff account's detail page, and unlinked accounts."""

from __future__ import annotations

from typing import Any

from allauth.mfa.models import Authenticator
from django.contrib.auth.models import Group
from django.db.models import Exists, OuterRef, Prefetch, Q, QuerySet
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.views.generic import TemplateView
from wagtail.admin.views.generic import WagtailAdminTemplateMixin

from association.people.accounts.second_factors import SECOND_FACTOR_TYPES
from association.people.models import Invitation, Person, RoleAssignment, User
from association.people.rules import staff_ranks
from association.people.services import staff
from cms.backoffice.roles import Role
from cms.backoffice.views.base import AuthenticatedRequest, PermissionCheckedMixin
from cms.core.dated import has_ended


def get_staff_accounts() -> QuerySet[User]:
    """Return current and former staff accounts, with their roles and a `has_second_factor` annotation."""
    second_factor = Authenticator.objects.filter(user=OuterRef("pk"), type__in=SECOND_FACTOR_TYPES)
    role_groups = Group.objects.filter(name__in=staff.ROLE_BY_GROUP)
    admin_access_groups = Group.objects.filter(permissions__codename="access_admin")
    return (
        User.objects.filter(
            Q(is_superuser=True) | Q(groups__in=admin_access_groups) | Q(role_assignments__isnull=False)
        )
        .distinct()
        .annotate(has_second_factor=Exists(second_factor))
        .prefetch_related(
            Prefetch("role_assignments", RoleAssignment.objects.order_by("role")),
            Prefetch("groups", role_groups),
        )
        .order_by("-is_active", "last_name", "first_name", "email")
    )


def get_unlinked_accounts() -> QuerySet[User]:
    """Return the active non-staff accounts that have a verified address but no linked Person."""
    return (
        User.objects.filter(emailaddress__verified=True, person=None, is_active=True)
        .filter(is_superuser=False, groups=None)
        .distinct()
        .order_by("email")
    )


def describe_roles(user: User) -> str:
    """Return a French summary of an account's current roles."""
    if not user.is_active:
        return "Compte fermé"
    if user.is_superuser:
        return "Tous les droits"
    current_assignments = [assignment for assignment in user.role_assignments.all() if assignment.is_active()]
    names = []
    for assignment in current_assignments:
        until = f" (jusqu’au {assignment.last_day:%d/%m/%Y})" if assignment.end_on else ""
        names.append(assignment.get_role_display() + until)
    roles_with_assignment = {assignment.role for assignment in user.role_assignments.all()}
    names += [
        group.name
        for group in user.groups.all()
        if staff.ROLE_BY_GROUP[group.name] not in roles_with_assignment
    ]
    return ", ".join(names) or "Aucun rôle en cours"


class BaseStaffView(PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):
    request: AuthenticatedRequest
    model = RoleAssignment
    permission_required = "manage"
    header_icon = "group"
    page_title = "Équipe"

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        return [
            *self.breadcrumbs_items,
            {"url": reverse("staff"), "label": "Équipe"},
            *self.get_extra_breadcrumbs(),
        ]

    def get_extra_breadcrumbs(self) -> list[dict[str, str]]:
        """Return the breadcrumbs that follow « Équipe »."""
        return []


class StaffListView(BaseStaffView):
    template_name = "association/people/accounts/backoffice/staff/list.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        pending = Invitation.objects.filter(accepted_at=None, revoked_at=None).select_related("invited_by")
        now = timezone.now()
        invitations = []
        for invitation in pending:
            roles = ", ".join(Role(role).label for role in invitation.roles)
            has_expired = invitation.expires_at < now
            invitations.append((invitation, roles, has_expired))
        return super().get_context_data(**kwargs) | {
            "accounts": [(user, describe_roles(user)) for user in get_staff_accounts()],
            "invitations": invitations,
            "unlinked": get_unlinked_accounts().count(),
        }


class StaffAccountView(BaseStaffView):
    template_name = "association/people/accounts/backoffice/staff/account.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        account = get_object_or_404(get_staff_accounts(), pk=self.kwargs["pk"])
        own_rank = staff.get_user_rank(self.request.user)
        is_oneself = account.pk == self.request.user.pk
        can_manage = not is_oneself and staff_ranks.can_manage_account(own_rank, staff.get_user_rank(account))
        return super().get_context_data(**kwargs) | {
            "account": account,
            "roles": describe_roles(account),
            "assignments": [
                (assignment, not has_ended(assignment)) for assignment in account.role_assignments.all()
            ],
            "can_manage": can_manage,
            "oneself": is_oneself,
        }

    def get_extra_breadcrumbs(self) -> list[dict[str, str]]:
        return [{"url": "", "label": "Fiche"}]


class UnlinkedAccountsView(BaseStaffView):
    """The list of accounts whose verified address matches no person, or several, for staff to correct."""

    template_name = "association/people/accounts/backoffice/staff/unlinked.html"
    page_title = "Comptes sans fiche"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        sharing = Person.objects.filter(emails__address=OuterRef("email"))
        return super().get_context_data(**kwargs) | {
            "accounts": get_unlinked_accounts().annotate(known=Exists(sharing)),
        }

    def get_extra_breadcrumbs(self) -> list[dict[str, str]]:
        return [{"url": "", "label": self.page_title}]
