"""Management of staff accounts by superusers in Wagtail's user views."""

import pytest
from django.contrib.auth.models import Group

from association.people.models import User
from cms.backoffice.roles import Role
from tests.association.people.accounts.helpers import reauthenticate
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db


def test_superuser_creates_account_with_role(client):
    client.force_login(UserFactory(is_superuser=True))
    assert client.post("/admin/users/new/").url.startswith("/compte/reauthenticate/"), (
        "not by a session left open"
    )
    assert client.delete("/admin/groups/delete/1/").url.startswith("/compte/reauthenticate/")
    reauthenticate(client)
    assert client.get("/admin/users/new/").status_code == 200
    group = Group.objects.get(name=Role.TRAINING_MANAGER.label)
    response = client.post(
        "/admin/users/new/",
        {
            "email": "Nouvelle@Exemple.invalid",
            "first_name": "Nadia",
            "last_name": "Faure",
            "password1": "une phrase de passe longue",
            "password2": "une phrase de passe longue",
            "is_active": "on",
            "groups": [group.pk],
        },
    )
    assert response.status_code == 302, response.context["form"].errors
    user = User.objects.get(email="nouvelle@exemple.invalid")
    client.force_login(user)
    assert "Bonjour Nadia" in client.get("/admin/").text


@pytest.mark.django_db
def test_superuser_creation_enforces_staff_password_length(client):
    client.force_login(UserFactory(is_superuser=True))
    reauthenticate(client)
    form_data = {
        "email": "nadia@exemple.invalid",
        "first_name": "Nadia",
        "last_name": "Faure",
        "is_superuser": "on",
    }
    page = client.post(
        "/admin/users/new/", form_data | dict.fromkeys(("password1", "password2"), "kiwi-zebre-1")
    )
    assert "au moins 15 caractères" in page.text
    assert not User.objects.filter(email=form_data["email"]).exists()
