"""The URLs of the staff pages, and safeguards for Wagtail's own user management views."""

from typing import Any

from allauth.mfa.models import Authenticator
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import URLResolver, include, path
from wagtail import hooks
from wagtail.admin import messages

from association.people.accounts.backoffice import actions, pages
from association.people.accounts.second_factors import get_second_factors
from association.people.models import User
from association.people.services import staff
from cms.backoffice.roles import Role
from cms.backoffice.views.base import AuthenticatedRequest
from cms.mail.services import queue_email
from cms.security import security_log
from cms.security.models import SecurityEvent

Kind = SecurityEvent.Kind


@hooks.register("register_admin_urls")
def register_staff_urls() -> list[URLResolver]:
    return [path("equipe/", include(urlpatterns))]


urlpatterns = [
    path("", pages.StaffListView.as_view(), name="staff"),
    path("comptes-sans-fiche/", pages.UnlinkedAccountsView.as_view(), name="staff_unlinked"),
    path("inviter/", actions.InviteView.as_view(), name="staff_invite"),
    path("<int:pk>/", pages.StaffAccountView.as_view(), name="staff_account"),
    path("<int:pk>/role/", actions.GrantRoleView.as_view(), name="staff_grant"),
    path("<int:pk>/adresse/", actions.ReplaceAddressView.as_view(), name="staff_replace_address"),
    path("<int:pk>/fermer/", actions.CloseAccountView.as_view(), name="staff_close"),
    path("<int:pk>/second-facteur/", actions.ResetAccessView.as_view(), name="staff_remove_factors"),
    path("<int:pk>/rouvrir/", actions.ReopenAccountView.as_view(), name="staff_reopen"),
    path("roles/<int:pk>/terminer/", actions.EndRoleView.as_view(), name="staff_end_role"),
    path("invitations/<int:pk>/renvoyer/", actions.InviteAgainView.as_view(), name="staff_invite_again"),
    path("invitations/<int:pk>/annuler/", actions.RevokeInvitationView.as_view(), name="staff_revoke"),
]


def log_account_edited(request: HttpRequest, user: User) -> None:
    """Log the state of an account after a superuser edits it in Wagtail, where more than roles can change."""
    security_log.record(Kind.ACCOUNT_EDITED, user=user, active=user.is_active, superuser=user.is_superuser)


hooks.register("after_create_user", log_account_edited)
hooks.register("after_edit_user", log_account_edited)


@hooks.register("before_edit_user")
def remember_credentials(request: Any, user: User) -> None:
    request.former_credentials = user.email, user.password


@hooks.register("after_edit_user")
def handle_changed_credentials(request: Any, user: User) -> None:
    """Revoke existing access and notify the owner when a superuser changes an address or password.

    The owner must be told, because whoever made the change can now sign in as them.
    """
    former_email, former_password = request.former_credentials
    has_new_email = user.email != former_email
    has_new_password = user.password != former_password
    if has_new_email:
        security_log.record(Kind.EMAIL_CHANGED, user=user)
    if has_new_password:
        security_log.record(Kind.PASSWORD_CHANGED, user=user)
        remove_passkeys(user)
    if has_new_email or has_new_password:
        # An intruder may have added an address or a Pro Santé Connect link.
        user.emailaddress_set.exclude(email=user.email.lower()).delete()
        staff.revoke_access(user=user)
        context = {
            "by": request.user,
            "address": user.email if has_new_email else "",
            "new_password": has_new_password,
        }
        queue_email(
            kind="people.account_notice",
            to=former_email,
            template="association/people/accounts/emails/changed_by_hand.html",
            context=context,
            recipient=user,
        )


def remove_passkeys(user: User) -> None:
    """Delete an account's passkeys. An attacker's passkey would still sign in after a password change."""
    deleted_count, _ = user.authenticator_set.filter(type=Authenticator.Type.WEBAUTHN).delete()
    if deleted_count:
        if not get_second_factors(user).exists():
            user.authenticator_set.filter(type=Authenticator.Type.RECOVERY_CODES).delete()
        security_log.record(Kind.FACTOR_REMOVED, user=user)


@hooks.register("after_bulk_action")
def complete_bulk_activation(
    request: AuthenticatedRequest, action_type: str, objects: list[User], action: Any
) -> None:
    """Close or reopen accounts as the « Équipe » pages do. Wagtail's bulk action only sets `is_active`.

    The instances in `objects` still have their values from before the action.
    """
    if action_type == "set_active_state":
        is_activating = action.cleaned_form.cleaned_data["mark_as_active"]
        for user in objects:
            if is_activating and not user.is_active:
                staff.reactivate_account(user, request.user)
            elif user.is_active and not is_activating:
                staff.deactivate_account_and_notify(user, request.user)


@hooks.register("after_bulk_action")
def notify_of_bulk_administrators(
    request: AuthenticatedRequest, action_type: str, objects: list[User], action: Any
) -> None:
    if (
        action_type == "assign_role"
        and action.cleaned_form.cleaned_data["role"].name == Role.NETWORK_ADMINISTRATOR.label
    ):
        for user in objects:
            staff.notify_of_new_administrator(user=user, by=request.user)


@hooks.register("before_edit_user")
def prevent_editing_own_account(request: HttpRequest, user: User) -> HttpResponseBase | None:
    """Stop superusers from editing their own account: one about to be demoted could take a role."""
    if user.pk != request.user.pk:
        return None
    messages.warning(request, "Vous ne pouvez pas modifier vos propres droits : demandez à un collègue.")
    return redirect("wagtailadmin_account")


@hooks.register("before_bulk_action")
def prevent_assigning_own_role(
    request: HttpRequest, action_type: str, objects: list[User], action: Any
) -> HttpResponseBase | None:
    is_self_assignment = action_type == "assign_role" and request.user in objects
    return prevent_editing_own_account(request, request.user) if is_self_assignment else None


@hooks.register("before_delete_user")
def prevent_account_deletion(request: HttpRequest, user: User) -> HttpResponseBase | None:
    """Block deletion, so that past actions keep their author. An account is closed or erased instead."""
    messages.error(
        request,
        f"Le compte de « {user} » ne peut pas être supprimé ici : fermez-le. Si la personne demande "
        "l’effacement de ses données, passez par « Données personnelles ».",
    )
    return redirect("staff_account", user.pk)


@hooks.register("before_bulk_action")
def prevent_bulk_account_deletion(
    request: HttpRequest, action_type: str, objects: list[User], action: Any
) -> HttpResponseBase | None:
    if action_type != "delete" or action.model is not User or not objects:
        return None
    return prevent_account_deletion(request, objects[0])
