"""The allauth account adapter: e-mails, limits on password attempts, and redirects after sign-in."""

import time
from functools import partial
from typing import Any

from allauth.account.adapter import DefaultAccountAdapter
from allauth.account.models import EmailAddress
from allauth.account.utils import get_next_redirect_url, has_verified_email, passthrough_next_redirect_url
from allauth.core.exceptions import ImmediateHttpResponse
from allauth.socialaccount.models import SocialAccount
from django.conf import settings
from django.contrib import messages
from django.contrib.auth import logout
from django.core.mail import EmailMultiAlternatives
from django.core.validators import validate_email
from django.db import transaction
from django.db.models import Q
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.encoding import iri_to_uri

from association.people.accounts import (
    emailed_codes,
    known_browsers,
    password_attempts,
    second_factors,
    work_accounts,
)
from association.people.accounts.middleware import (
    CLAIMED_EMAIL_KEY,
    LAST_ACTIVITY_KEY,
    RECENT_AUTH_KEY,
    SESSION_LISTED_KEY,
    SESSION_STARTED_KEY,
)
from association.people.accounts.sign_in_methods import describe_other_sign_in_methods
from association.people.models import PersonEmail, User
from association.people.services import account_linking, staff
from cms.backoffice.views.base import AuthenticatedRequest
from cms.core.cleaners import canonical_email, strip_plus_tag
from cms.core.errors import BusinessRuleError
from cms.mail.backend import KIND_HEADER
from cms.mail.mailbox_limits import check_mailbox_limit
from cms.mail.rendering import render_email
from cms.security import security_log
from cms.security.models import SecurityEvent
from cms.security.rate_limits import get_ip_key, is_rate_limited, too_many_requests
from cms.security.token_urls import redact_tokens
from cms.settings.identity import WORK_PROVIDER_ID

Kind = SecurityEvent.Kind
#: How long after a confirmation link is opened signing in still confirms that address.
EMAIL_CLAIM_SECONDS = 30 * 60
#: How long after authenticating a browser can confirm an address. Computers are shared, so it is no longer
#: than the wait for a late e-mail.
RECENT_AUTH_SECONDS = settings.ACCOUNT_LOGIN_TIMEOUT


#: allauth template name → kind of e-mail. Any other template is a notice that the account changed.
MAIL_KINDS_BY_TEMPLATE = {
    "email_confirmation": "people.confirm_address",
    "email_confirmation_signup": "people.confirm_address",
    "login_code": "people.prove_presence",
    "sign_in_code": "people.sign_in_code",
    "no_login_code": "people.no_new_account",
    "password_reset_key": "people.reset_password",
    "account_already_exists": "people.no_new_account",
    "unknown_account": "people.no_new_account",
}
RESET_LINK_TEMPLATE = "account/email/password_reset_key"
#: The templates that answer a password reset request, whether or not the account exists.
RESET_TEMPLATES = (RESET_LINK_TEMPLATE, "account/email/unknown_account")
#: allauth template → its replacement when the sign-in form sends it. allauth uses each for two purposes.
SIGN_IN_TEMPLATES = {
    "account/email/login_code": "account/email/sign_in_code",
    "account/email/unknown_account": "account/email/no_login_code",
}
#: The maximum number of characters that the `next` parameter may add to a link in an e-mail.
MAX_NEXT_PARAMETER_LENGTH = 400
#: The maximum length of a redirect URL, once encoded.
MAX_REDIRECT_URL_LENGTH = 2_000


def _is_first_valid_reset_link(user: User, email: str) -> bool:
    """Return whether this is today's only valid reset link for a verified or primary address.

    Such an e-mail is sent even beyond the mailbox's limit. A sign-in, a new password or a change of addresses
    invalidates earlier links, so an attacker could otherwise use up the limit and then invalidate them all.
    """
    addresses = dict(
        EmailAddress.objects.filter(user=user).order_by("email").values_list("email", "verified")
    )
    state = f"{email}:{_get_auth_fingerprint(user)}:{user.last_login}:{user.email}:{list(addresses)}"
    is_untagged_primary = email == user.email and email == strip_plus_tag(email)
    is_own_address = addresses.get(email) or is_untagged_primary
    return is_own_address and not is_rate_limited(None, "uncounted_reset_link", key=state)


def _is_code_for_known_browser(request: HttpRequest, email: str) -> bool:
    """Return whether a browser that has signed in to the account asks. Strangers cannot spend its limit."""
    user = password_attempts.find_account_by_email(email)
    return (
        user is not None
        and known_browsers.is_known_browser(request, user)
        and not is_rate_limited(None, "uncounted_sign_in_code", key=str(user.pk))
    )


def _get_auth_fingerprint(user: User) -> str:
    """Return a value that identifies the account and changes when its password changes."""
    return f"{user.pk}:{user.get_session_auth_hash()}"


def _has_recently_authenticated(request: HttpRequest, user: User) -> bool:
    """Return whether this browser has just passed the account's password or Pro Santé Connect check."""
    fingerprint, authenticated_at = request.session.get(RECENT_AUTH_KEY, (None, 0))
    return fingerprint == _get_auth_fingerprint(user) and time.time() - authenticated_at < RECENT_AUTH_SECONDS


class AccountAdapter(DefaultAccountAdapter):
    def render_mail(
        self, template_prefix: str, email: str, context: dict[str, Any], headers: dict[str, str] | None = None
    ) -> EmailMultiAlternatives:
        """Render an allauth e-mail from a single project template that gives the subject, HTML and text."""
        name = template_prefix.rpartition("/")[2]
        rendered = render_email(f"association/people/accounts/emails/{name}.html", context)
        mail = EmailMultiAlternatives(rendered.subject, rendered.text, self.get_from_email(), [email])
        mail.attach_alternative(rendered.html, "text/html")
        mail.record = context.get("user")  # type: ignore[attr-defined]
        kind = MAIL_KINDS_BY_TEMPLATE.get(name, "people.account_notice")
        if name == "email_confirmation" and context["user"].email.lower() not in ("", email.lower()):
            kind = "people.confirm_added_address"
        mail.extra_headers[KIND_HEADER] = kind
        return mail

    def clean_email(self, email: str) -> str:
        """Normalise an address, and remove it from any account that added it without verifying it.

        Otherwise its real owner would be told that they already have an account, and would set a password for
        somebody else's.
        """
        address = canonical_email(super().clean_email(email))
        # Validate again: normalising turns « （a） » into a comment, which mail servers drop.
        validate_email(address)
        unverified_copies = EmailAddress.objects.filter(email=address, verified=False, primary=False)
        # An address set by a superuser is not marked as primary.
        unverified_copies.exclude(user__email=address).delete()
        return address

    def can_delete_email(self, email_address: EmailAddress) -> bool:
        """Protect the last verified address, or allauth would give the account an unverified one."""
        verified = EmailAddress.objects.filter(user=email_address.user_id, verified=True)
        others = verified.exclude(pk=email_address.pk)
        return super().can_delete_email(email_address) and (not email_address.verified or others.exists())

    def pre_authenticate(self, request: HttpRequest, **credentials: Any) -> None:
        """Replace allauth's per-account rate limit, which would let anybody lock the owner out."""
        self.attempt = password_attempts.PasswordAttempt(request, credentials.get("email", ""))
        if not self.attempt.start():
            password_attempts.log_lockout(self.attempt.user)
            raise self.validation_error("too_many_login_attempts")

    def authenticate(self, request: HttpRequest, **credentials: Any) -> User | None:
        user = super().authenticate(request, **credentials)
        if user is not None:
            self.attempt.record_success()
        return user

    def authentication_failed(self, request: HttpRequest, **credentials: Any) -> None:
        """Log the failure without the submitted address, which may be a password in the wrong field."""
        self.attempt.record_failure()
        security_log.record(Kind.ACCESS_REFUSED, user=self.attempt.user)

    def respond_user_inactive(self, request: HttpRequest, user: User) -> HttpResponseBase:
        security_log.record(Kind.ACCESS_REFUSED, user=user, closed_account=True)
        return super().respond_user_inactive(request, user)

    def send_mail(self, template_prefix: str, email: str, context: dict[str, Any]) -> None:
        """Add the `next` URL, such as a course or an invitation, to the links in an e-mail, then send it.

        A reset request is logged for an unknown address too, so that the response time does not reveal which
        addresses have an account.

        Raises:
            ImmediateHttpResponse: The mailbox is over its limit. The form is shown again and says so.
        """
        if template_prefix in SIGN_IN_TEMPLATES and self.request.path == reverse("account_login"):
            template_prefix = SIGN_IN_TEMPLATES[template_prefix]
            accounts = User.objects.filter(
                Q(email=email) | Q(emailaddress__email=email, emailaddress__verified=True)
            )
            on_record = PersonEmail.objects.reliable().filter(address=email, person__user__is_active=True)
            context = context | {"has_account": accounts.exists(), "is_on_record": on_record.exists()}
        if template_prefix in RESET_TEMPLATES:
            security_log.record(Kind.PASSWORD_RESET_REQUESTED, user=context.get("user"))
        # A mistyped address belongs to a stranger, who must not receive a `next` URL that contains a personal
        # token.
        if template_prefix == RESET_LINK_TEMPLATE or not self._next_url_has_token():
            links = {
                name: self._add_next_parameter(url) for name, url in context.items() if name.endswith("_url")
            }
            context = context | links
        name = template_prefix.rpartition("/")[2]
        is_reset_link = template_prefix == RESET_LINK_TEMPLATE
        is_needed = is_reset_link and _is_first_valid_reset_link(context["user"], email)
        try:
            self._check_mailbox_limit(name, email)
        except BusinessRuleError as error:
            if is_needed:  # The page stays the same, or it would reveal that the address has an account.
                super().send_mail(template_prefix, email, context)
            messages.error(self.request, str(error))
            raise ImmediateHttpResponse(redirect(self._add_next_parameter(self.request.path))) from None
        if "code" in context:
            emailed_codes.remember_code(self.request, code=context["code"], email=email)
        super().send_mail(template_prefix, email, context)

    def _check_mailbox_limit(self, template_name: str, email: str) -> None:
        """Count an e-mail that anybody can ask for, by page: its template depends on who has an account."""
        if template_name not in MAIL_KINDS_BY_TEMPLATE or template_name == "login_code":
            return
        if template_name != "sign_in_code" or not _is_code_for_known_browser(self.request, email):
            check_mailbox_limit(purpose=self.request.path, address=email)

    def _next_url_has_token(self) -> bool:
        next_url = get_next_redirect_url(self.request) or ""
        return redact_tokens(next_url) != next_url

    def _add_next_parameter(self, url: str) -> str:
        """Add the `next` parameter to a URL, unless the result would be too long to open.

        Anybody can request the e-mail for somebody else, and could otherwise make its link unusable.
        """
        link = passthrough_next_redirect_url(self.request, url, "next")
        return link if len(link) - len(url) <= MAX_NEXT_PARAMETER_LENGTH else url

    def send_notification_mail(
        self,
        template_prefix: str,
        user: User,
        context: dict[str, Any] | None = None,
        email: str | None = None,
    ) -> None:
        if not is_rate_limited(self.request, "account_notice", key=f"{user.pk}:{template_prefix}"):
            defaults = {"user": user, "other_sign_in_methods": partial(describe_other_sign_in_methods, user)}
            super().send_notification_mail(template_prefix, user, defaults | (context or {}), email)

    def get_reauthentication_methods(self, user: Any) -> list[dict[str, Any]]:
        """Offer a code by e-mail only as a last resort: the mailbox is often open on the same device."""
        if not hasattr(user, "reauthentication_methods"):  # This is called several times per page.
            methods = super().get_reauthentication_methods(user)
            others = [method for method in methods if method["id"] != "reauthenticate_by_code"]
            user.reauthentication_methods = others or methods
        return user.reauthentication_methods

    def is_reauthentication_required(self, *, app: str, **kwargs: Any) -> bool:
        """Do not ask for the password again to set up a first second factor just after signing in."""
        if app == "allauth.mfa" and second_factors.can_set_up_without_reauthentication(self.request):
            return False
        return super().is_reauthentication_required(app=app, **kwargs)

    @transaction.atomic
    def set_password(self, user: User, password: str) -> None:
        """Set the password, end the account's other sessions, and revoke the invitations it has sent.

        If the primary address was never verified, the account may have been created by somebody other than
        the person who received the reset link. Its other addresses and its Pro Santé Connect link are then
        removed.

        Nothing is changed if another request, such as a double click, has changed the password since this
        request began.
        """
        if user.pk and not user.is_active:  # The link predates the closing of the account.
            raise ImmediateHttpResponse(redirect("account_inactive"))
        if user.pk and not User.objects.select_for_update().filter(pk=user.pk, password=user.password):
            messages.warning(
                self.request,
                "Le mot de passe vient d’être changé : cette nouvelle modification n’a pas été enregistrée.",
            )
            raise ImmediateHttpResponse(redirect("espace_security"))
        super().set_password(user, password)
        if user.pk and not has_verified_email(user, user.email):
            EmailAddress.objects.filter(user=user).exclude(email=user.email).delete()
            SocialAccount.objects.filter(user=user).delete()
        staff.end_sessions(user=user, but=self.request.session.session_key)
        if staff.revoke_sent_invitations(user=user):
            messages.warning(
                self.request,
                "Par sécurité, vos invitations en attente ont été annulées : envoyez-les de nouveau.",
            )

    def get_login_redirect_url(self, request: HttpRequest) -> str:
        """Send staff to the back office, and everybody else to Mon espace."""
        if request.user.has_perm("wagtailadmin.access_admin"):
            return reverse("wagtailadmin_home")
        return reverse("espace_home")

    def is_safe_url(self, url: str) -> bool:
        """Also reject back office URLs for users without a role, and URLs unusable in a Location header.

        The back office would send those users back to sign in, in an endless loop. An unusable URL would make
        the request fail halfway through.
        """
        try:
            if (
                url != url.strip()
                or len(iri_to_uri(url)) > MAX_REDIRECT_URL_LENGTH
                or not super().is_safe_url(url)
            ):
                return False
        except ValueError:
            return False
        user = self.request.user
        lacks_admin_access = user.is_authenticated and not user.has_perm("wagtailadmin.access_admin")
        return not (lacks_admin_access and url.startswith(reverse("wagtailadmin_home")))

    def get_signup_redirect_url(self, request: HttpRequest) -> str:
        return reverse("espace_home")

    def get_password_change_redirect_url(self, request: HttpRequest) -> str:
        return reverse("espace_security")

    def pre_login(self, request: HttpRequest, user: User, **kwargs: Any) -> HttpResponseBase | None:
        sociallogin = (kwargs.get("signal_kwargs") or {}).get("sociallogin")
        is_work_sign_in = sociallogin and sociallogin.account.provider == WORK_PROVIDER_ID
        if not is_work_sign_in and work_accounts.must_use_work_account(user):
            security_log.record(Kind.ACCESS_REFUSED, user=user)
            messages.error(
                request, "Connectez-vous avec le bouton « Équipe du réseau : compte professionnel »."
            )
            return redirect(self._add_next_parameter(reverse("account_login")))
        # The key includes the password hash, so changing the password clears a daily quota that an attacker
        # has used up.
        rate_limit_key = f"{user.pk}:{user.password}:{get_ip_key(request)}"
        if is_rate_limited(request, "sign_in", key=rate_limit_key):
            return too_many_requests(request)
        has_second_factor = second_factors.get_second_factors(user).exists()
        if has_second_factor or not (kwargs["signup"] or has_verified_email(user)):
            security_log.record(Kind.FIRST_FACTOR_PASSED, user=user)
        request.session[RECENT_AUTH_KEY] = (_get_auth_fingerprint(user), time.time())
        email_address_id, claimed_at = request.session.pop(CLAIMED_EMAIL_KEY, (None, 0))
        if time.time() - claimed_at < EMAIL_CLAIM_SECONDS:
            for claimed in EmailAddress.objects.filter(pk=email_address_id, user=user, verified=False):
                self.confirm_email(request, claimed)
        return super().pre_login(request, user, **kwargs)

    @transaction.atomic
    def confirm_email(self, request: HttpRequest, email_address: EmailAddress) -> bool:
        """Verify an address, and link the account to the person who has that address.

        The browser must also have authenticated as the account. Otherwise an attacker could add a victim's
        address to their own account, and the victim would truthfully confirm that the address is theirs.

        Nothing is verified if the account's access was reset after this request began, because the request
        may be an intruder's.
        """
        user = email_address.user
        same_account = User.objects.select_for_update().filter(pk=user.pk, password=user.password)
        if not (same_account and EmailAddress.objects.select_for_update().filter(pk=email_address.pk)):
            return False
        if user.pk != request.user.pk and not _has_recently_authenticated(request, user):
            request.session[CLAIMED_EMAIL_KEY] = (email_address.pk, time.time())
            messages.warning(
                request,
                "Connectez-vous dans ce navigateur pour confirmer votre adresse. Si vous n’avez rien "
                "demandé, fermez cette page.",
            )
            return False
        confirmed = super().confirm_email(request, email_address)
        if confirmed:
            account_linking.link_by_verified_address(user=user)
            if email_address.email != user.email.lower():  # This address can now be used to sign in too.
                security_log.record(Kind.EMAIL_CHANGED, user=user, confirmed=True)
                added = {"added": email_address.email}
                self.send_notification_mail("account/email/email_confirm", user, added, email=user.email)
        return confirmed

    def login(self, request: HttpRequest, user: User) -> None:
        """Sign in, and require the session to be listed in « Mes sessions » from now on.

        A sign-in that is interrupted before it is listed and logged therefore grants no access.
        """
        super().login(request, user)
        request.session[SESSION_LISTED_KEY] = True
        now = int(time.time())
        request.session[SESSION_STARTED_KEY] = now
        request.session[LAST_ACTIVITY_KEY] = now

    def post_login(self, request: AuthenticatedRequest, user: User, **kwargs: Any) -> HttpResponseBase:
        """Recheck the credentials, end the oldest sessions, and link the account to a matching person."""
        response = super().post_login(request, user, **kwargs)
        if not second_factors.is_sign_in_still_valid(request):
            logout(request)
            account = User.objects.filter(pk=user.pk).first()  # The account may have been erased.
            security_log.record(Kind.ACCESS_REFUSED, user=account)
            messages.warning(request, "Ce compte vient de changer : reconnectez-vous.")
            return redirect("account_login")
        staff.end_oldest_sessions(user=user)
        account_linking.link_by_verified_address(user=user)
        return response
