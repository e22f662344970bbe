"""The subclasses of allauth's forms for sign-in, sign-up and password change."""

from allauth.account import forms
from allauth.account.adapter import get_adapter
from allauth.account.utils import passthrough_next_redirect_url
from django.contrib.auth import get_user_model
from django.db import IntegrityError
from django.urls import reverse
from django.utils.html import format_html

from cms.core.cleaners import canonical_email


class LoginForm(forms.LoginForm):
    """The sign-in form. Its « Mot de passe oublié » link preserves the `next` URL."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        reset_url = passthrough_next_redirect_url(self.request, reverse("account_reset_password"), "next")
        self.fields["password"].help_text = format_html('<a href="{}">Mot de passe oublié ?</a>', reset_url)

    def clean_login(self):
        """Normalise the address, or allauth would add each variant spelling of it to the account."""
        return canonical_email(super().clean_login())


class ChangePasswordForm(forms.ChangePasswordForm):
    """The password change form. A wrong current password is rate limited and logged, as at sign-in."""

    def clean_oldpassword(self):
        password = self.cleaned_data["oldpassword"]
        if not get_adapter().reauthenticate(self.user, password):
            raise get_adapter().validation_error("enter_current_password")
        return password


class TimingSafeSignupForm(forms.SignupForm):
    """The sign-up form. It also hashes the password for an existing address, so timing reveals nothing."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        # The other password rules are shown only when one is broken.
        self.fields["password1"].help_text = "Douze caractères au moins. Vous pouvez utiliser une phrase."

    def try_save(self, request):
        if self.account_already_exists:
            get_user_model()().set_password(self.cleaned_data["password1"])
        try:
            return super().try_save(request)
        except IntegrityError:  # The form was submitted twice at once.
            self.account_already_exists = True
            return super().try_save(request)
