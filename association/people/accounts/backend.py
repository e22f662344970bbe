"""The authentication backend, which checks a password only against the account that is rate limited."""

from django.contrib.auth.base_user import AbstractBaseUser

from association.people.accounts.password_attempts import find_account_by_email
from cms.core.demonstration import is_refused_password
from cms.patches.allauth_overrides import BaseEmailBackend


class OneAccountBackend(BaseEmailBackend):
    """A backend that tries one account. allauth's tries all that added the address, verified or not."""

    def authenticate_by_email(self, email: str, password: str) -> AbstractBaseUser | None:
        if is_refused_password(password):
            return None
        return self.check_password(find_account_by_email(email), password)
