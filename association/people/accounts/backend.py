"""The authentication backend, which checks a password only against the account that is rate limited."""

from allauth.account.auth_backends import AuthenticationBackend

from association.people.accounts.password_attempts import find_account_by_email
from association.people.models import User
from cms.core.demonstration import is_refused_password


class OneAccountBackend(AuthenticationBackend):
    """A backend that tries one account. allauth's tries all that added the address, verified or not."""

    def _authenticate_by_email(self, email: str, password: str) -> User | None:
        if is_refused_password(password):
            return None
        return self._check_password(find_account_by_email(email), password)
