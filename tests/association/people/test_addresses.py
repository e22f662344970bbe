"""Tests of people's e-mail addresses, managed by staff or entered in Mon espace."""

import re

import pytest
from django.core import signing
from django.urls import reverse

from association.people.models import Person, PersonEmail
from association.people.services import email_verification, emails
from association.people.services.email_verification import EmailVerificationLink
from cms.imports.confirmation import confirm
from cms.mail.models import Message
from tests import factories
from tests.association.life_events.helpers import record_departure
from tests.association.people.accounts.helpers import reauthenticate
from tests.cms.backoffice.helpers import get_edit_data
from tests.cms.imports.helpers import upload
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def anne():
    return factories.create_person(
        first_name="Anne", last_name="Martin", email="anne@chu.invalid", user=factories.UserFactory()
    )


def link_in(message):
    return re.search(r"/espace/profil/adresses/confirmer/\S+?/(?=\s|$)", message.text)[0]


def test_changing_email_on_form_notifies_former_address(backoffice_client):
    person = factories.create_person(email="un@chu.invalid")
    url = reverse("person:edit", args=[person.pk])
    row = {"id": person.emails.get().pk, "address": "deux@chu.invalid", "preferred": "on", "ORDER": 1}
    data = {f"emails-0-{name}": value for name, value in row.items()} | {"emails-TOTAL_FORMS": 1}
    backoffice_client.post(url, get_edit_data(backoffice_client, url) | data)
    assert Person.objects.get().preferred_email == "deux@chu.invalid"
    assert Message.objects.get(kind="people.address_changed").address == "un@chu.invalid"


@pytest.mark.parametrize("by_the_form", [False, True])
def test_removing_secondary_email_notifies_it(backoffice_client, by_the_form):
    """Otherwise an account could be linked to the record with nobody notified."""
    person = factories.create_person(email="un@chu.invalid")
    other = emails.add_email(person=person, address="deux@chu.invalid")
    if by_the_form:
        url = reverse("person:edit", args=[person.pk])
        rows = [
            {"id": email.pk, "address": email.address, "ORDER": 1} for email in person.emails.order_by("pk")
        ]
        rows[0]["preferred"] = rows[1]["DELETE"] = "on"
        data = {
            f"emails-{rank}-{name}": value for rank, row in enumerate(rows) for name, value in row.items()
        }
        backoffice_client.post(url, get_edit_data(backoffice_client, url) | data | {"emails-TOTAL_FORMS": 2})
    else:
        backoffice_client.post(f"/admin/person/retirer-adresse/{person.pk}/", {"email": other.pk})
    assert Message.objects.get(kind="people.address_changed").address == "deux@chu.invalid"


def test_import_does_not_change_preferred_email():
    """An importer could otherwise receive a representative's meeting notice and give their proxy."""
    person = factories.create_person(first_name="Éva", last_name="Durand", email="eva@chu.invalid")
    person.emails.update(preferred=False)  # As the form leaves it: not flagged, but still used.
    headings = ["Référence", "Nom", "Prénom", "Adresses e-mail"]
    batch = upload("people", [headings, [person.reference, "Durand", "Éva", "moi@ailleurs.invalid"]])
    confirm(batch=batch, user=None)
    assert person.emails.count() == 2
    assert Person.objects.get().preferred_email == "eva@chu.invalid"


def test_another_persons_email_cannot_be_changed(backoffice_client):
    person = factories.create_person(email="un@chu.invalid")
    other = factories.create_person(email="autre@chu.invalid")
    backoffice_client.post(f"/admin/person/retirer-adresse/{person.pk}/", {"email": other.emails.get().pk})
    assert PersonEmail.objects.count() == 2


def test_confirmation_by_phone_is_recorded(backoffice_client):
    person = factories.create_affiliation().person
    backoffice_client.post(f"/admin/person/confirmer/{person.pk}/", {"how": "phone", "on": "02/03/2026"})
    person.refresh_from_db()
    assert person.profile_confirmed_on == person.affiliations.get().confirmed_on == factories.date(2026, 3, 2)
    page = backoffice_client.post(
        f"/admin/person/confirmer/{person.pk}/", {"how": "phone", "on": "02/03/2099"}
    )
    assert "dans le futur" in page.text


def test_email_added_in_mon_espace_is_verified_by_link(client, anne):
    client.force_login(anne.user)
    reauthenticate(client)
    client.post("/espace/profil/adresses/", {"address": "anne@libre.invalid"})
    added_email = anne.emails.get(address="anne@libre.invalid")
    assert added_email.awaits_verification
    link = link_in(Message.objects.get(address="anne@libre.invalid"))
    assert client.get(link).status_code == 200
    added_email.refresh_from_db()
    assert added_email.verified_at is None
    assert "est confirmée" in client.post(link, follow=True).text
    added_email.refresh_from_db()
    assert added_email.verified_at is not None
    assert Person.objects.get(pk=anne.pk).preferred_email == "anne@chu.invalid"


def test_another_users_link_verifies_nothing(client, anne):
    added_email = email_verification.add_own_email(person=anne, address="anne@libre.invalid", user=anne.user)
    other = factories.create_person(user=factories.UserFactory())
    client.force_login(other.user)
    for token in (
        EmailVerificationLink(added_email).token,
        "rien",
        signing.dumps(added_email.pk, salt="autre"),
    ):
        page = client.post(f"/espace/profil/adresses/confirmer/{token}/", follow=True).text
        assert "n’est plus valable" in page
    added_email.refresh_from_db()
    assert added_email.verified_at is None


def test_verification_link_can_be_resent(client, anne):
    added_email = email_verification.add_own_email(person=anne, address="anne@libre.invalid", user=anne.user)
    client.force_login(anne.user)
    assert "Renvoyer l’e-mail" in client.get("/espace/profil/").text
    reauthenticate(client)
    client.post(f"/espace/profil/adresses/{added_email.pk}/confirmer/")
    assert Message.objects.filter(address="anne@libre.invalid").count() == 2


def test_changing_preferred_email_requires_reauthentication(client, anne):
    """E-mailed links let their reader vote and sign, even after the session is closed."""
    client.force_login(anne.user)
    assert client.get("/espace/profil/adresses/").url.startswith("/compte/reauthenticate/")
    email_verification.add_own_email(person=anne, address="voleur@ailleurs.invalid", user=anne.user)
    client.post(link_in(Message.objects.get(address="voleur@ailleurs.invalid")))
    attacker_email = anne.emails.get(address="voleur@ailleurs.invalid")
    response = client.post(f"/espace/profil/adresses/{attacker_email.pk}/preferer/")
    assert response.headers["Location"].startswith("/compte/reauthenticate/")
    assert Person.objects.get(pk=anne.pk).preferred_email == "anne@chu.invalid"
    reauthenticate(client, then=f"/espace/profil/adresses/{attacker_email.pk}/preferer/")
    assert Person.objects.get(pk=anne.pk).preferred_email == "voleur@ailleurs.invalid"


def record_test_departure(person):
    return record_departure(person=person, reason=Person.DepartureReason.values[-1], on=factories.today())


def test_departure_does_not_cancel_email_change_warning():
    person = factories.create_person(email="un@chu.invalid")
    emails.set_preferred_email(email=emails.add_email(person=person, address="deux@chu.invalid"))
    record_test_departure(person)
    assert Message.objects.get(kind="people.address_changed").state == "queued"


def test_two_phone_numbers_in_one_field_are_refused(client, anne):
    client.force_login(anne.user)
    data = {"last_name": anne.last_name, "phone": "01 99 00 00 01 ou 01 99 00 00 02"}
    assert "a 10 chiffres" in client.post("/espace/profil/modifier/", data).text


@pytest.mark.parametrize("read_by_another", [False, True])
def test_removing_email_owned_by_someone_else_revokes_links(backoffice_client, read_by_another):
    person = factories.create_person(email="erreur@exemple.invalid")
    data = {"email": person.emails.get().pk, "is_compromised": read_by_another}
    backoffice_client.post(f"/admin/person/retirer-adresse/{person.pk}/", data)
    person.refresh_from_db()
    assert not person.emails.exists() and bool(person.links_revoked_at) is read_by_another
