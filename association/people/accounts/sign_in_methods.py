"""A description of an account's sign-in methods, for security e-mails to its owner."""

from __future__ import annotations

from typing import TYPE_CHECKING

from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.socialaccount.models import SocialAccount

from association.people.accounts import second_factors
from cms.core.french import format_list
from cms.settings.identity import PSC_PROVIDER_ID

if TYPE_CHECKING:
    from association.people.models import User


def describe_other_sign_in_methods(user: User) -> str:
    """List in French the sign-in methods other than the primary address and password, or return "".

    The owner needs to check them, because an intruder may have added one.
    """
    others = EmailAddress.objects.filter(user=user, verified=True).exclude(email=user.email)
    methods = [f"l’adresse {address.email}" for address in others]
    if SocialAccount.objects.filter(user=user, provider=PSC_PROVIDER_ID).exists():
        methods.append("une carte Pro Santé Connect")
    if SocialAccount.objects.filter(user=user).exclude(provider=PSC_PROVIDER_ID).exists():
        methods.append("un compte professionnel")
    if second_factors.get_second_factors(user).filter(type=Authenticator.Type.WEBAUTHN).exists():
        methods.append("une clé d’accès")
    return format_list(methods) if methods else ""
