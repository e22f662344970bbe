"""The account views that add to or override allauth's: invitations, sessions, addresses, second factors."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from allauth.account.decorators import reauthentication_required
from allauth.account.views import PasswordResetView as AllauthPasswordResetView
from allauth.mfa.adapter import get_adapter as get_mfa_adapter
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.views import ActivateTOTPView, DeactivateTOTPView
from allauth.mfa.webauthn.views import AddWebAuthnView, RemoveWebAuthnView
from allauth.usersessions.models import UserSession
from django.contrib import messages
from django.contrib.auth import login
from django.contrib.auth.mixins import LoginRequiredMixin
from django.contrib.sessions.models import Session
from django.db import transaction
from django.db.models import QuerySet
from django.forms import BaseForm
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.decorators import method_decorator
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.generic import FormView, TemplateView

from association.people.accounts import security_events
from association.people.accounts.forms import FirstAdministratorForm, InvitationForm
from association.people.accounts.middleware import get_reauthentication_redirect, lock_own_account
from association.people.rules.browser_names import describe_device
from association.people.services import first_administrator, invitations, staff
from cms.backoffice.roles import Role
from cms.backoffice.views.base import AuthenticatedRequest
from cms.core.errors import BusinessRuleError
from cms.core.primary_keys import parse_pk
from cms.core.refusals import shows_refusal_on_form
from cms.patches.allauth_internals import record_authentication
from cms.patches.allauth_overrides import BaseEmailView

if TYPE_CHECKING:
    from association.people.models import User


class PasswordResetView(AllauthPasswordResetView):
    """The reset request view. It ignores `next` on success, because the e-mailed link carries it."""

    def get_success_url(self) -> str:
        return reverse("account_reset_password_done")


class EmailAddressesView(BaseEmailView):
    """The view for an account's addresses, which locks the account during each change.

    Without the lock, removing an address while it is being made primary could leave the account with none.
    """

    @transaction.atomic
    def post(self, request: AuthenticatedRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        lock_own_account(request)
        request.user.refresh_from_db()
        return super().post(request, *args, **kwargs)

    def primary_address_taken(self) -> HttpResponseBase:
        """Show an error: another account signed up with this address earlier and never verified it."""
        messages.error(
            self.request,
            "Un autre compte est en cours de création avec cette adresse. Elle permet de vous "
            "connecter, mais ne peut pas devenir votre adresse principale. Contactez le réseau.",
        )
        return redirect("account_email")


class SecondFactorRequiredView(LoginRequiredMixin, TemplateView):
    template_name = "association/people/accounts/second_factor_required.html"


class ActiveSessionsView(LoginRequiredMixin, TemplateView):
    """The list of an account's active sessions. Ending one requires reauthentication (ASVS 7.5.2)."""

    template_name = "usersessions/usersession_list.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        unexpired_keys = Session.objects.filter(expire_date__gt=timezone.now()).values("session_key")
        sessions = UserSession.objects.filter(
            user=self.request.user, session_key__in=unexpired_keys
        ).order_by("-created_at")
        current_key = self.request.session.session_key
        return super().get_context_data(**kwargs) | {
            "sessions": [
                (session, describe_device(session.user_agent), session.session_key == current_key)
                for session in sessions
            ],
        }

    @method_decorator(reauthentication_required)
    def post(self, request: AuthenticatedRequest) -> HttpResponseBase:
        """End the selected session, or all other sessions if none is selected."""
        session_id = request.POST.get("session", "")
        if not session_id:
            staff.end_sessions(user=request.user, but=request.session.session_key)
            messages.success(request, "Les autres sessions sont fermées.")
        elif staff.end_session(user=request.user, pk=parse_pk(session_id)):
            messages.success(request, "La session est fermée.")
        else:
            raise Http404
        return redirect("usersessions_list")


@method_decorator([sensitive_post_parameters("password1", "password2"), never_cache], name="dispatch")
class AcceptInvitationView(FormView):
    """The view that creates an invited colleague's account, or lets an existing user join with theirs."""

    form_class = InvitationForm
    template_name = "association/people/accounts/invitation.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        invitation = invitations.find_invitation(self.kwargs["key"])
        user = self.request.user
        return super().get_context_data(**kwargs) | {
            "invitation": invitation,
            "roles": [Role(role).label for role in invitation.roles] if invitation else [],
            "known": invitation is not None and invitations.has_account(invitation.email),
            "main": invitation is not None and invitations.is_primary_account_email(invitation.email),
            "is_addressed_to_user": invitation is not None and invitations.is_addressed_to(invitation, user),
            "login_url": f"{reverse('account_login')}?next={self.request.path}",
        }

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        """Require reauthentication, because joining replaces the account's password and second factors."""
        invitation = invitations.find_invitation(self.kwargs["key"])
        is_invitee = invitation is not None and invitations.is_addressed_to(invitation, request.user)
        reauthentication = get_reauthentication_redirect(request) if is_invitee else None
        return reauthentication or super().dispatch(request, *args, **kwargs)

    def form_valid(self, form: BaseForm) -> HttpResponse:
        credentials = {"key": self.kwargs["key"], "password": form.cleaned_data["password1"]}
        try:
            if self.request.user.is_authenticated:
                user = invitations.join_with_account(user=self.request.user, **credentials)
            else:
                user = invitations.accept_invitation(**credentials)
        except BusinessRuleError as error:
            form.add_error("password1", str(error))
            return self.form_invalid(form)
        messages.success(self.request, f"Bienvenue, {user.get_full_name()} : votre compte est créé.")
        return sign_in_to_back_office(self.request, user)


@method_decorator([sensitive_post_parameters("password1", "password2"), never_cache], name="dispatch")
class FirstAdministratorView(FormView):
    """The view that creates the first account of a new site, through the link given at installation."""

    form_class = FirstAdministratorForm
    template_name = "association/people/accounts/first_administrator.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            is_open=first_administrator.is_setup_key_valid(self.kwargs["key"]), **kwargs
        )

    @shows_refusal_on_form
    def form_valid(self, form: BaseForm) -> HttpResponse:
        data = form.cleaned_data
        user = first_administrator.create_first_administrator(
            key=self.kwargs["key"],
            first_name=data["first_name"],
            last_name=data["last_name"],
            email=data["email"],
            password=data["password1"],
        )
        return sign_in_to_back_office(self.request, user)


def sign_in_to_back_office(request: HttpRequest, user: User) -> HttpResponse:
    """Sign in a user who has just chosen a password, so that second-factor setup does not ask for it."""
    login(request, user)
    record_authentication(request, user, method="password", email=user.email, reauthenticated=True)
    UserSession.objects.create_from_request(request)
    response = redirect("wagtailadmin_home")
    security_events.on_signed_in(request, response, user)
    return response


class LockAccountMixin:
    """A view mixin that locks the account, so that its second factors change one request at a time.

    Without the lock, two concurrent removals would each assume that the other factor remains. Recovery codes
    generated meanwhile would outlive the last factor. Two concurrent first factors would each leave the
    other's session open.
    """

    @transaction.atomic
    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if request.method == "POST" and request.user.is_authenticated:
            lock_own_account(request)
        return super().dispatch(request, *args, **kwargs)  # type: ignore[misc]


class AddAuthenticatorAppView(LockAccountMixin, ActivateTOTPView):
    pass


class AddPasskeyView(LockAccountMixin, AddWebAuthnView):
    pass


class RemoveAuthenticatorAppView(LockAccountMixin, DeactivateTOTPView):
    pass


class RemovePasskeyView(LockAccountMixin, RemoveWebAuthnView):
    """The view that removes a passkey. Unlike allauth's, it protects the last required second factor."""

    def get_object(self, queryset: QuerySet | None = None) -> Authenticator:
        key = super().get_object(queryset)
        if not get_mfa_adapter().can_delete_authenticator(key):
            raise BusinessRuleError("C’est votre dernier second facteur : ajoutez-en un autre d’abord.")
        return key

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        try:
            return super().dispatch(request, *args, **kwargs)
        except BusinessRuleError as error:
            messages.error(request, str(error))
            return redirect("mfa_list_webauthn")
