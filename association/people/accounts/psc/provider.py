"""The Pro Santé Connect provider."""

from typing import Any

from allauth.core.exceptions import ImmediateHttpResponse
from django.contrib import messages
from django.http import HttpRequest
from django.shortcuts import redirect

from association.people.accounts.openid_connect import CheckedProvider, log_rejected_login
from association.people.accounts.psc.claims import NotAProfessional, get_claims_to_store


class ProSanteConnect(CheckedProvider):
    def clean_claims(self, request: HttpRequest, token: dict, userinfo: dict) -> dict[str, Any]:
        """Reject users who are not professionals, and keep only their identifier and their name."""
        try:
            return get_claims_to_store(userinfo)
        except NotAProfessional as error:
            log_rejected_login(request, f"{self.name}: the identity is not a health professional's.")
            messages.error(request, str(error))
            raise ImmediateHttpResponse(redirect("account_login")) from None
