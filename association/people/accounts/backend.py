"""Checks a password against one account: the one whose tries are counted."""

from allauth.account.auth_backends import AuthenticationBackend

from association.people.accounts.password_attempts import account_of


class OneAccountBackend(AuthenticationBackend):
    """allauth tries every account that added the address, confirmed or not."""

    def _authenticate_by_email(self, email, password):
        return self._check_password(account_of(email), password)
