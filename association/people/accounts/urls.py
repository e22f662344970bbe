"""The account URLs that add to or override those of allauth."""

from django.urls import path

from association.people.accounts import recovery_codes
from association.people.accounts.psc import views as psc
from association.people.accounts.session_renewal import SessionRenewedView, session_status
from association.people.accounts.views import (
    AcceptInvitationView,
    ActiveSessionsView,
    AddAuthenticatorAppView,
    AddPasskeyView,
    EmailAddressesView,
    FirstAdministratorView,
    PasswordResetView,
    RemoveAuthenticatorAppView,
    RemovePasskeyView,
    SecondFactorRequiredView,
)

RECOVERY_CODES_PATH = "second-facteur/recovery-codes/"
PASSKEYS_PATH = "second-facteur/webauthn/keys/"

urlpatterns = [
    path("email/", EmailAddressesView.as_view(), name="account_email"),
    path("password/reset/", PasswordResetView.as_view(), name="account_reset_password"),
    path("second-facteur/requis/", SecondFactorRequiredView.as_view(), name="second_factor_required"),
    path("second-facteur/totp/activate/", AddAuthenticatorAppView.as_view(), name="mfa_activate_totp"),
    path("second-facteur/webauthn/add/", AddPasskeyView.as_view(), name="mfa_add_webauthn"),
    path("second-facteur/totp/deactivate/", RemoveAuthenticatorAppView.as_view(), name="mfa_deactivate_totp"),
    path(f"{PASSKEYS_PATH}<int:pk>/remove/", RemovePasskeyView.as_view(), name="mfa_remove_webauthn"),
    path(RECOVERY_CODES_PATH, recovery_codes.index, name="mfa_view_recovery_codes"),
    path(f"{RECOVERY_CODES_PATH}generate/", recovery_codes.generate, name="mfa_generate_recovery_codes"),
    path(f"{RECOVERY_CODES_PATH}download/", recovery_codes.download, name="mfa_download_recovery_codes"),
    path("invitation/<str:key>/", AcceptInvitationView.as_view(), name="accept_invitation"),
    path("premier/<str:key>/", FirstAdministratorView.as_view(), name="first_administrator"),
    path("session/", session_status, name="session_status"),
    path("session/reprise/", SessionRenewedView.as_view(), name="session_renewed"),
    path("sessions/", ActiveSessionsView.as_view(), name="usersessions_list"),
    path("oidc/<slug:provider_id>/login/", psc.login, name="openid_connect_login"),
    path("oidc/<slug:provider_id>/login/callback/", psc.callback, name="openid_connect_callback"),
]
