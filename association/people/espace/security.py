"""The « Sécurité » page: the account's sign-in addresses, password, second factors and sessions."""

from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.socialaccount.models import SocialAccount
from allauth.usersessions.models import UserSession
from django.conf import settings
from django.views.generic import TemplateView

from association.people.accounts import second_factors
from association.people.espace.pages import PersonalAreaMixin


class AccountSecurityView(PersonalAreaMixin, TemplateView):
    title = "Sécurité"
    template_name = "association/people/espace/security.html"

    def get_context_data(self, **kwargs):
        user = self.request.user
        kinds = list(Authenticator.objects.filter(user=user).values_list("type", flat=True))
        return super().get_context_data(**kwargs) | {
            "addresses": EmailAddress.objects.filter(user=user).order_by("-primary", "email"),
            "application": Authenticator.Type.TOTP in kinds,
            "keys": kinds.count(Authenticator.Type.WEBAUTHN),
            "recovery_codes": Authenticator.Type.RECOVERY_CODES in kinds,
            "second_factor_required": second_factors.needs_second_factor(user),
            "sessions": UserSession.objects.filter(user=user).count(),
            "linked": SocialAccount.objects.filter(user=user).exists(),
            "psc_offered": bool(settings.SOCIALACCOUNT_PROVIDERS),
        }
