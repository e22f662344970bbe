"""Addresses of accounts besides allauth's."""

from django.urls import path

from association.people.accounts import recovery_codes
from association.people.accounts.psc import views as psc
from association.people.accounts.views import (
    AcceptInvitationView,
    AddApplicationView,
    AddKeyView,
    EmailView,
    FirstAdministratorView,
    PasswordResetView,
    RemoveApplicationView,
    RemoveKeyView,
    SecondFactorRequiredView,
    SessionsView,
)

CODES = "second-facteur/recovery-codes/"
KEYS = "second-facteur/webauthn/keys/"

urlpatterns = [
    path("email/", EmailView.as_view(), name="account_email"),
    path("password/reset/", PasswordResetView.as_view(), name="account_reset_password"),
    path("second-facteur/requis/", SecondFactorRequiredView.as_view(), name="second_factor_required"),
    path("second-facteur/totp/activate/", AddApplicationView.as_view(), name="mfa_activate_totp"),
    path("second-facteur/webauthn/add/", AddKeyView.as_view(), name="mfa_add_webauthn"),
    path("second-facteur/totp/deactivate/", RemoveApplicationView.as_view(), name="mfa_deactivate_totp"),
    path(f"{KEYS}<int:pk>/remove/", RemoveKeyView.as_view(), name="mfa_remove_webauthn"),
    path(CODES, recovery_codes.index, name="mfa_view_recovery_codes"),
    path(f"{CODES}generate/", recovery_codes.generate, name="mfa_generate_recovery_codes"),
    path(f"{CODES}download/", recovery_codes.download, name="mfa_download_recovery_codes"),
    path("invitation/<str:key>/", AcceptInvitationView.as_view(), name="accept_invitation"),
    path("premier/<str:key>/", FirstAdministratorView.as_view(), name="first_administrator"),
    path("sessions/", SessionsView.as_view(), name="usersessions_list"),
    path("oidc/<slug:provider_id>/login/", psc.login, name="openid_connect_login"),
    path("oidc/<slug:provider_id>/login/callback/", psc.callback, name="openid_connect_callback"),
]
