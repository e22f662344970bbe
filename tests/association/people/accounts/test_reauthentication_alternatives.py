"""Each page that confirms an identity links to the account's other methods."""

import pytest
from allauth.mfa.models import Authenticator
from bs4 import BeautifulSoup
from django.template.loader import render_to_string
from django.urls import reverse

from association.people.accounts.adapter import AccountAdapter
from tests.factories import UserFactory


@pytest.mark.django_db
def test_each_method_has_its_own_label():
    user = UserFactory()
    user.set_password("un mot de passe de test")
    for kind in (Authenticator.Type.TOTP, Authenticator.Type.WEBAUTHN):
        Authenticator.objects.create(user=user, type=kind, data={})
    context = {"reauthentication_alternatives": AccountAdapter().get_reauthentication_methods(user)}

    html = render_to_string("account/reauthentication_alternatives.html", context)

    links = BeautifulSoup(html, "html.parser").select("a")
    assert {link.get_text(strip=True): link["href"] for link in links} == {
        "Avec mon mot de passe": reverse("account_reauthenticate"),
        "Avec un code": reverse("mfa_reauthenticate"),
        "Avec une clé d’accès": reverse("mfa_reauthenticate_webauthn"),
    }
