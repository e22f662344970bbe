"""Helpers that sign in with a Pro Santé Connect card."""

import requests
from django.test import Client

from tests.association.people.accounts.helpers import reauthenticate

LOGIN = "/compte/oidc/psc/login/"


def authorize_at_psc(client, path=LOGIN, **data):
    """Go through the provider's authorisation and return the callback URL, with its code and state."""
    authorize_url = client.post(path, data).headers["Location"]
    response = requests.get(authorize_url, allow_redirects=False, timeout=5)
    assert response.status_code == 302, response.text
    return response.headers["Location"].removeprefix("http://testserver")


def sign_in_with_psc(client, **data):
    return client.get(authorize_at_psc(client, **data), follow=True)


def link_psc_card(user):
    """Link a Pro Santé Connect card to the user's account and return the user."""
    client = Client()
    client.force_login(user)
    reauthenticate(client)
    sign_in_with_psc(client, process="connect")
    return user
