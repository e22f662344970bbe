"""Tests that Mon espace forms are validated before locking and saved only to the account's own record."""

import pytest
from django.db import connection
from django.forms import BaseForm

from association.people.models import Person
from tests import factories


@pytest.mark.parametrize("path", ["/espace/interets/declarer/", "/espace/profil/modifier/"])
def test_validation_holds_no_lock_and_detached_account_saves_nothing(site, client, monkeypatch, path):
    person = factories.create_person(user=factories.UserFactory(), last_name="Durand")
    client.force_login(person.user)
    full_clean = BaseForm.full_clean
    atomic_depth = len(connection.atomic_blocks)

    def detached_meanwhile(form):
        assert len(connection.atomic_blocks) == atomic_depth
        Person.objects.update(user=None)
        full_clean(form)

    monkeypatch.setattr(BaseForm, "full_clean", detached_meanwhile)
    link = {"company": "Labo", "nature": "consulting", "amount_band": "none", "start_on": "2024-01-01"}
    form = {f"liens-0-{name}": value for name, value in link.items()}
    form |= {"liens-TOTAL_FORMS": 1, "liens-INITIAL_FORMS": 0, "first_name": "Éva", "last_name": "Autre"}
    assert client.post(path, form).url == "/espace/"
    assert Person.objects.filter(last_name="Durand", declarations=None).exists()
