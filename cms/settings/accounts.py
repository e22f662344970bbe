"""Accounts and second factors, as allauth is told of them. None of it comes from the environment."""

ACCOUNT_ADAPTER = "association.people.accounts.adapter.AccountAdapter"
ACCOUNT_LOGIN_METHODS = {"email"}
ACCOUNT_SIGNUP_FIELDS = ["email*", "password1*"]
ACCOUNT_USER_MODEL_USERNAME_FIELD = None
ACCOUNT_SIGNUP_FORM_CLASS = "association.people.accounts.forms.SignupForm"
ACCOUNT_FORMS = {
    "change_password": "association.people.accounts.signup.ChangePasswordForm",
    "login": "association.people.accounts.signup.LoginForm",
    "signup": "association.people.accounts.signup.QuietSignupForm",
}
ACCOUNT_EMAIL_VERIFICATION = "mandatory"
# In the browser where the password was chosen: it is not asked for again.
ACCOUNT_LOGIN_ON_EMAIL_CONFIRMATION = True
# Whoever changes a password, an address or a second factor of mine, I hear of it.
ACCOUNT_EMAIL_NOTIFICATIONS = True
ACCOUNT_MAX_EMAIL_ADDRESSES = 5
ACCOUNT_PREVENT_ENUMERATION = True
ACCOUNT_SESSION_REMEMBER = False
# A link that sets a password is soon too old (24 hours; Django's default is three days).
PASSWORD_RESET_TIMEOUT = 24 * 3600
# An unattended session must not become somebody else's account.
ACCOUNT_REAUTHENTICATION_REQUIRED = True
ALLAUTH_RATE_LIMIT_IPV6_PREFIX = 48  # as cms.visitor_networks.WIDEST_PREFIX
ACCOUNT_RATE_LIMITS = {
    # As many as nginx lets through: a whole hospital has one address.
    "login": "300/m/ip",
    # By account and address together, then by account from all addresses: nobody keeps somebody else out
    # (association/people/accounts/password_attempts.py).
    # allauth counts wrong codes of the second factor under the first name too, by account.
    "login_failed": "5/5m/key,40/h/key",
    "login_failed_from_address": "10/m/ip",
    "login_failed_anywhere": "50/h/key",
    # Right or wrong, a password takes a third of a second to check. Known browsers: by account and address.
    "password_checked": "60/m/ip",
    "password_checked_known": "20/m/key",
    # Each writes to whoever is named: by the day too, or the network's relay would write to thousands.
    "signup": "20/m/ip,300/d/ip",
    "reset_password": "20/m/ip,300/d/ip",  # not by mailbox, which a stranger would use up: as below
    "manage_email": "10/m/user,300/d/ip",
    # Counted by address, a stranger would keep its owner's message from leaving. The outbox bounds them.
    "confirm_email": None,
}
MFA_RATE_LIMITS = {"webauthn_login": ACCOUNT_RATE_LIMITS["login"]}
MFA_ADAPTER = "association.people.accounts.second_factors.MFAAdapter"
MFA_FORMS = {
    "activate_totp": "association.people.accounts.second_factor_forms.ActivateApplicationForm",
    "authenticate": "association.people.accounts.second_factor_forms.AuthenticateForm",
    "reauthenticate": "association.people.accounts.second_factor_forms.ReauthenticateForm",
    "authenticate_webauthn": "association.people.accounts.second_factor_forms.AuthenticateKeyForm",
    "reauthenticate_webauthn": "association.people.accounts.second_factor_forms.ReauthenticateKeyForm",
    "login_webauthn": "association.people.accounts.second_factor_forms.LoginKeyForm",
    "add_webauthn": "association.people.accounts.forms.AddWebAuthnForm",
    "edit_webauthn": "association.people.accounts.forms.EditWebAuthnForm",
}
MFA_SUPPORTED_TYPES = ["totp", "webauthn", "recovery_codes"]
# Whoever takes over a session cannot read them: new ones are logged, and their owner is written to.
MFA_RECOVERY_CODES_SHOW_ONCE = True
MFA_PASSKEY_LOGIN_ENABLED = True
MFA_TOTP_ISSUER = "Maillage"
# The code that has just changed, or is about to, is accepted: clocks differ, and typing takes time.
MFA_TOTP_TOLERANCE = 1
