"""The subclasses of allauth's forms for sign-in, sign-up and password change.

Neither the responses nor their timing reveal who has an account. One method remains, and it e-mails the
address: signing up, then signing in with that password.
"""

from typing import Any

from allauth.account import forms
from allauth.account.adapter import get_adapter
from allauth.account.utils import passthrough_next_redirect_url
from django.contrib.auth import get_user_model
from django.db import IntegrityError
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.html import format_html

from association.people.models import User
from association.people.services import sign_in_codes
from cms.core.cleaners import canonical_email


class LoginForm(forms.LoginForm):
    """The sign-in form, which e-mails a code if one is asked for or the password is left empty."""

    use_required_attribute = False

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.by_code = self.is_bound and ("by_code" in self.data or not self.data.get("password"))
        self.fields["password"].required = not self.by_code
        reset_url = passthrough_next_redirect_url(self.request, reverse("account_reset_password"), "next")
        self.fields["password"].help_text = format_html('<a href="{}">Mot de passe oublié ?</a>', reset_url)

    def clean_login(self) -> str:
        """Normalise the address, or allauth would add each variant spelling of it to the account."""
        return canonical_email(super().clean_login())

    def clean_password(self) -> str:
        """Ignore a password that the browser filled in when the user asks for a code."""
        return "" if self.by_code else self.cleaned_data["password"]

    def login(self, request: HttpRequest, redirect_url: str | None = None) -> HttpResponseBase:
        if self.by_code:
            self.user = sign_in_codes.get_or_create_account(email=self.cleaned_data["login"])
            request.session.set_expiry(0)  # As with a password, the session ends when the browser closes.
        return super().login(request, redirect_url)


class ChangePasswordForm(forms.ChangePasswordForm):
    """The password change form. A wrong current password is rate limited and logged, as at sign-in."""

    def clean_oldpassword(self) -> str:
        password = self.cleaned_data["oldpassword"]
        if not get_adapter().reauthenticate(self.user, password):
            raise get_adapter().validation_error("enter_current_password")
        return password


class TimingSafeSignupForm(forms.SignupForm):
    """The sign-up form. It also hashes the password for an existing address, so timing reveals nothing."""

    account_already_exists: bool

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        # The other password rules are shown only when one is broken.
        password = self.fields["password1"]
        password.help_text = "Douze caractères au moins. Sinon, vous recevrez un code par e-mail."

    def try_save(self, request: HttpRequest) -> tuple[User | None, HttpResponseBase | None]:
        if self.account_already_exists and self.cleaned_data["password1"]:
            get_user_model()().set_password(self.cleaned_data["password1"])
        try:
            return super().try_save(request)
        except IntegrityError:  # The form was submitted twice at once.
            self.account_already_exists = True
            return super().try_save(request)
