"""The « Sécurité » page: the account's sign-in addresses, password, second factors and sessions."""

from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.socialaccount.adapter import get_adapter
from allauth.socialaccount.models import SocialAccount
from allauth.usersessions.models import UserSession
from django.views.generic import TemplateView

from association.people.accounts import second_factors, work_accounts
from association.people.espace.pages import PersonalAreaMixin
from cms.settings.identity import PSC_PROVIDER_ID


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
            "linked": SocialAccount.objects.filter(user=user, provider=PSC_PROVIDER_ID).exists(),
            "psc_offered": any(
                provider.app.provider_id == PSC_PROVIDER_ID
                for provider in get_adapter().list_providers(self.request)
            ),
            "uses_work_account": work_accounts.must_use_work_account(user),
        }
