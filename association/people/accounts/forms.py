"""The forms for sign-up, passkeys, staff invitations and the first administrator."""

from typing import Any, cast

from allauth.mfa.webauthn.forms import AddWebAuthnForm as AllauthAddWebAuthnForm
from allauth.mfa.webauthn.forms import EditWebAuthnForm as AllauthEditWebAuthnForm
from django import forms
from django.contrib.auth.password_validation import password_validators_help_text_html
from django.http import HttpRequest

from association.people.accounts.credential_field import CredentialField
from association.people.models import User
from cms.core.cleaners import INVALID_NAME_MESSAGE, is_invalid_name

#: Every passkey of an account is loaded at each sign-in.
MAX_PASSKEYS = 10


class SignupForm(forms.Form):
    """The sign-up fields other than the e-mail address and password (ACCOUNT_SIGNUP_FORM_CLASS)."""

    first_name = forms.CharField(
        label="Prénom",
        max_length=80,
        required=False,
        widget=forms.TextInput(attrs={"autocomplete": "given-name"}),
        help_text="Laissez vide si vous n’avez pas de prénom.",
    )
    last_name = forms.CharField(
        label="Nom", max_length=80, widget=forms.TextInput(attrs={"autocomplete": "family-name"})
    )
    field_order = ("first_name", "last_name", "email", "password1")

    def clean(self) -> dict[str, Any]:
        data = cast(dict, super().clean())
        if any(is_invalid_name(data.get(name) or "") for name in ("first_name", "last_name")):
            raise forms.ValidationError(INVALID_NAME_MESSAGE)
        return data

    def signup(self, request: HttpRequest, user: User) -> None:
        """Mark the name as unverified. allauth saves the name fields itself."""
        user.is_name_unverified = True
        user.save(update_fields=["is_name_unverified"])


class ValidatedCredentialForm(forms.Form):
    credential = CredentialField(widget=forms.HiddenInput)


class AddWebAuthnForm(ValidatedCredentialForm, AllauthAddWebAuthnForm):
    """allauth's form for adding a passkey, with the French labels it lacks and a limit per account."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["name"].label = "Nom de la clé"
        passwordless = self.fields["passwordless"]
        passwordless.label = "Me connecter avec cette clé sans mot de passe"
        passwordless.help_text = "La clé demandera votre empreinte digitale, votre visage ou son code."

    def clean(self) -> dict[str, Any]:
        if self.user.authenticator_set.filter(type="webauthn").count() >= MAX_PASSKEYS:
            raise forms.ValidationError(
                f"Un compte est limité à {MAX_PASSKEYS} clés : supprimez-en une d’abord."
            )
        data = cast(dict, super().clean())
        if "credential" in data:
            # allauth reads this value to decide whether the key is passwordless. It must reflect the owner's
            # choice, not the capability of the key.
            data["credential"]["clientExtensionResults"] = {"credProps": {"rk": data["passwordless"]}}
        return data


class EditWebAuthnForm(AllauthEditWebAuthnForm):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["name"].label = "Nom de la clé"


class InvitationForm(forms.Form):
    """The form in which an invited colleague chooses a password."""

    password1 = forms.CharField(
        label="Mot de passe",
        strip=False,
        widget=forms.PasswordInput(attrs={"autocomplete": "new-password"}),
        help_text=password_validators_help_text_html,
    )
    password2 = forms.CharField(
        label="Confirmation du mot de passe",
        strip=False,
        widget=forms.PasswordInput(attrs={"autocomplete": "new-password"}),
    )

    def clean(self) -> dict[str, Any]:
        data = cast(dict, super().clean())
        if data.get("password1") != data.get("password2"):
            self.add_error("password2", "Les deux mots de passe ne correspondent pas.")
        return data


class FirstAdministratorForm(InvitationForm):
    """The password form with a name and an address, because the first administrator has no invitation."""

    first_name = forms.CharField(
        label="Prénom", max_length=150, widget=forms.TextInput(attrs={"autocomplete": "given-name"})
    )
    last_name = forms.CharField(
        label="Nom",
        max_length=150,
        widget=forms.TextInput(attrs={"autocomplete": "family-name"}),
        help_text="Il figure sur les documents que vous établissez, comme les procès-verbaux.",
    )
    email = forms.EmailField(
        label="Votre adresse e-mail", widget=forms.EmailInput(attrs={"autocomplete": "email"})
    )
    field_order = ("first_name", "last_name", "email")
