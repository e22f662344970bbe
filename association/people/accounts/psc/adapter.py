"""The allauth adapter that decides which account a Pro Santé Connect card or a work account opens."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING, Any, cast

from allauth.core.exceptions import ImmediateHttpResponse
from allauth.socialaccount.adapter import DefaultSocialAccountAdapter
from allauth.socialaccount.models import SocialAccount
from allauth.socialaccount.providers.base.constants import AuthProcess
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.forms import BaseForm
from django.http import HttpRequest
from django.shortcuts import redirect
from requests import Session

from association.people.accounts import work_accounts
from association.people.accounts.openid_connect import (
    check_authentication_time,
    check_nonce,
    log_failure,
    log_rejected_login,
)
from association.people.accounts.psc.claims import PscIdentity, parse_psc_identity
from association.people.accounts.psc.provider import ProSanteConnect
from association.people.models import Person, User
from association.people.rules.names import make_person_name_key
from association.people.services import account_linking
from cms.security import security_log
from cms.security.models import SecurityEvent
from cms.settings.identity import PSC_PROVIDER_ID, WORK_PROVIDER_ID

if TYPE_CHECKING:
    from allauth.socialaccount.models import SocialLogin
    from allauth.socialaccount.providers.base import Provider

EXISTING_ACCOUNT_MESSAGE = (
    "Un compte à votre nom porte déjà ce numéro RPPS. S’il est à vous, connectez-vous plutôt avec votre mot "
    "de passe, puis reliez Pro Santé Connect dans « Sécurité » ; sinon, continuez ici."
)
#: The time allowed to finish signing up after authenticating: the user may have left the computer.
SIGNUP_TIMEOUT_SECONDS = 10 * 60


class SocialAccountAdapter(DefaultSocialAccountAdapter):
    def get_provider(self, request: HttpRequest, provider: str, client_id: str | None = None) -> Provider:
        return _as_our_provider(super().get_provider(request, provider, client_id))

    def list_providers(self, request: HttpRequest) -> list[Provider]:
        return [_as_our_provider(provider) for provider in super().list_providers(request)]

    def get_requests_session(self) -> Session:
        """Return a session that follows no redirects, which could send our secrets to another host."""
        session = super().get_requests_session()
        session.max_redirects = 0
        return session

    def pre_social_login(self, request: HttpRequest, sociallogin: SocialLogin) -> None:
        """Reject an identity that conflicts with the account, or would give a person a second account."""
        check_nonce(sociallogin)
        check_authentication_time(request, sociallogin)
        if sociallogin.account.provider == WORK_PROVIDER_ID:
            work_accounts.check_and_link(request, sociallogin)
            return
        number = get_login_identity(sociallogin).rpps
        if sociallogin.state.get("process") == AuthProcess.CONNECT:
            self._check_same_user(request, sociallogin)
            self._check_rpps_matches(request, number)
            self._check_no_other_identity(request, sociallogin)
        elif not sociallogin.is_existing:
            self._check_no_existing_account(request, sociallogin, number)
            sociallogin.state["recognised_at"] = time.time()

    def is_open_for_signup(self, request: HttpRequest, sociallogin: SocialLogin) -> bool:
        if time.time() - sociallogin.state.get("recognised_at", 0) > SIGNUP_TIMEOUT_SECONDS:
            messages.warning(
                request, "Le délai de dix minutes est dépassé : reconnectez-vous avec Pro Santé Connect."
            )
            raise ImmediateHttpResponse(redirect("account_login"))
        return super().is_open_for_signup(request, sociallogin)

    def on_authentication_error(
        self,
        request: HttpRequest,
        provider: Provider,
        error: str | None = None,
        exception: Exception | None = None,
        extra_context: dict | None = None,
    ) -> None:
        """Log why a sign-in failed. Only a rejected callback goes to the security log too."""
        is_callback = request.resolver_match and request.resolver_match.url_name == "openid_connect_callback"
        if exception and is_callback:
            log_rejected_login(request, f"{provider.name}: {exception}")
        elif exception:
            log_failure(f"{provider.name}: {exception}")
        elif "state_id" in (extra_context or {}):
            log_failure(f"{provider.name}: the sign-in is too old, or began in another browser.")
        else:
            # The description that comes with this code is free text, which may name the user.
            code = request.GET.get("error", "")
            log_failure(f"{provider.name}: it answered {code if code.isidentifier() else 'with no code'}.")

    def validate_disconnect(self, account: SocialAccount, accounts: Any) -> None:
        """Keep the link with a work account, or a leaver could remove it and go on with their password."""
        if account.provider == WORK_PROVIDER_ID:
            raise ValidationError("Seule l’administration du réseau peut retirer votre compte professionnel.")

    def _check_same_user(self, request: HttpRequest, sociallogin: SocialLogin) -> None:
        if request.user.pk is None or sociallogin.state.get("begun_by") != request.user.pk:
            messages.error(request, "Un autre compte était ouvert : reliez votre carte à nouveau.")
            raise ImmediateHttpResponse(redirect("socialaccount_connections"))

    def _check_no_other_identity(self, request: HttpRequest, sociallogin: SocialLogin) -> None:
        cards = cast(User, request.user).socialaccount_set.filter(provider=PSC_PROVIDER_ID)
        if cards.exclude(uid=sociallogin.account.uid).exists():
            messages.error(request, "Une autre carte est reliée à votre compte : retirez-la d’abord.")
            raise ImmediateHttpResponse(redirect("socialaccount_connections"))

    def _check_rpps_matches(self, request: HttpRequest, number: str) -> None:
        person = Person.objects.filter(user=request.user).first() if request.user.is_authenticated else None
        if person and person.rpps and person.rpps != number:
            messages.error(request, "Votre fiche porte un autre numéro RPPS : écrivez au réseau.")
            raise ImmediateHttpResponse(redirect("socialaccount_connections"))

    def _check_no_existing_account(self, request: HttpRequest, sociallogin: SocialLogin, number: str) -> None:
        person = Person.objects.filter(rpps=number, user__isnull=False).select_related("user").first()
        if person is None:
            return
        if not account_linking.is_rpps_trusted(person):
            # The number is public and was only typed by that account's holder, so sign-up may go ahead.
            if _has_same_name(cast(User, person.user), sociallogin):
                messages.info(request, EXISTING_ACCOUNT_MESSAGE)
            return
        # Do not sign in to that account: a staff member could put their own number on a member's record to
        # get in.
        security_log.record(SecurityEvent.Kind.ACCESS_REFUSED, user=person.user)
        messages.error(
            request,
            "Un compte porte déjà ce numéro RPPS. Connectez-vous avec votre mot de passe, puis reliez "
            "Pro Santé Connect dans « Sécurité » ; si ce compte n’est pas le vôtre, écrivez "
            "au réseau.",
        )
        raise ImmediateHttpResponse(redirect("account_login"))

    def populate_user(self, request: HttpRequest, sociallogin: SocialLogin, data: dict[str, Any]) -> User:
        user = super().populate_user(request, sociallogin, data)
        if sociallogin.account.provider == PSC_PROVIDER_ID:
            identity = get_login_identity(sociallogin)
            user.first_name = identity.first_name
            user.last_name = identity.last_name
        # An e-mail claim is not trusted: the user types their address and verifies it.
        user.email = ""
        sociallogin.email_addresses = []
        return user

    def save_user(self, request: HttpRequest, sociallogin: SocialLogin, form: BaseForm | None = None) -> User:
        """Create the account atomically, since the same identity may have signed up in another browser."""
        try:
            with transaction.atomic():
                return super().save_user(request, sociallogin, form)
        except IntegrityError:
            messages.warning(request, "Ce compte vient d’être créé : connectez-vous.")
            raise ImmediateHttpResponse(redirect("account_login")) from None

    def get_connect_redirect_url(self, request: HttpRequest, socialaccount: SocialAccount) -> str:
        """Link the account to its Person once a Pro Santé Connect identity is connected to it."""
        if socialaccount.pk and socialaccount.user_id == request.user.pk:
            account_linking.link_by_verified_address(user=cast(User, request.user))
        return super().get_connect_redirect_url(request, socialaccount)


def get_login_identity(sociallogin: SocialLogin) -> PscIdentity:
    """Return the identity that Pro Santé Connect authenticated."""
    return parse_psc_identity(sociallogin.account.extra_data["userinfo"])


def _has_same_name(user: User, sociallogin: SocialLogin) -> bool:
    """Return whether the account's name matches the one from Pro Santé Connect."""
    identity = get_login_identity(sociallogin)
    psc_name_key = make_person_name_key(identity.last_name, identity.first_name)
    return make_person_name_key(user.last_name, user.first_name) == psc_name_key


def _as_our_provider(provider: Provider) -> Provider:
    """Replace allauth's generic OpenID Connect provider with ours."""
    if provider.id != ProSanteConnect.id:
        return provider
    is_work_provider = provider.app.provider_id == WORK_PROVIDER_ID
    provider_class = work_accounts.WorkProvider if is_work_provider else ProSanteConnect
    return provider_class(provider.request, app=provider.app)
