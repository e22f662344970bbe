"""The « Mes données » pages: viewing and downloading personal data, and requesting erasure."""

from datetime import timedelta

import pytest
import time_machine
from django.utils import timezone
from wagtail.contrib.forms.models import FormSubmission
from wagtail.models import Page

from association.privacy.models import ErasureRequest
from association.privacy.services import requests
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests import factories
from tests.association.people.accounts.helpers import reauthenticate
from tests.cms.mail.helpers import get_emails_to

pytestmark = pytest.mark.django_db

REQUEST_DATA = {"understood": "on"}


@pytest.mark.usefixtures("few_tables")
def test_data_categories_are_listed_and_explained(client, person):
    page = client.get("/espace/donnees/").text
    for text in ("Adresses e-mail professionnelles", "Savoir qui participe au réseau", "puis trois ans"):
        assert text in page


def test_all_data_is_shown_on_one_page(client, person):
    factories.create_affiliation(person, factories.OrganisationFactory(display_name="Clinique des Essais"))
    page = client.get("/espace/donnees/tout/").text
    assert "Clinique des Essais" in page
    assert page.count("anne@chu.invalid") >= 3


@pytest.mark.usefixtures("few_tables")
def test_json_download_is_an_attachment_with_person_data(client, person):
    response = client.get("/espace/donnees/telecharger/")
    assert response.headers["Content-Disposition"].startswith("attachment")
    tables = {table["table"]: table["rows"] for table in response.json()["tables"]}
    assert tables["people.Person"][0]["Nom"] == "Martin"


def test_viewing_and_requesting_require_reauthentication(client, person):
    with time_machine.travel(timezone.now() + timedelta(hours=1)):
        responses = [client.get(f"/espace/donnees/{page}") for page in ("tout/", "telecharger/")]
        responses.append(client.post("/espace/donnees/effacement/", REQUEST_DATA))
    assert all(response.headers["Location"].startswith("/compte/reauthenticate/") for response in responses)
    assert not ErasureRequest.objects.exists()


@pytest.mark.usefixtures("few_tables")
def test_erasure_plan_is_shown_before_request(client, person):
    requests_page = client.get("/espace/donnees/effacement/").text
    assert "Données supprimées" in requests_page
    assert requests_page.index("Données supprimées") < requests_page.index("Demander l’effacement")


@pytest.mark.usefixtures("few_tables")
def test_erasure_request_is_acknowledged_with_deadline(client, person):
    page = client.post("/espace/donnees/effacement/", REQUEST_DATA, follow=True).text
    erasure_request = ErasureRequest.objects.get()
    assert (erasure_request.person, erasure_request.user) == (person, person.user)
    assert timedelta(days=28) <= erasure_request.due_on - today() <= timedelta(days=31)
    assert f"{erasure_request.due_on:%d/%m/%Y}" in page
    assert "effacement" in get_emails_to("anne@chu.invalid")[-1].subject
    assert "Votre demande d’effacement" in client.get("/espace/").text


@pytest.mark.usefixtures("few_tables")
def test_erasure_request_requires_checkbox(client, person):
    page = client.post("/espace/donnees/effacement/", {})
    assert "Cochez la case" in page.text
    assert not ErasureRequest.objects.exists()


@pytest.mark.usefixtures("few_tables")
def test_user_withdraws_own_request(client, person):
    client.post("/espace/donnees/effacement/", REQUEST_DATA)
    page = client.post("/espace/donnees/effacement/retirer/", follow=True).text
    assert "rien n’est effacé" in page
    assert ErasureRequest.objects.get().state == ErasureRequest.State.CANCELLED
    assert (
        "Aucune demande n’est en attente"
        in client.post("/espace/donnees/effacement/retirer/", follow=True).text
    )
    client.post("/espace/donnees/effacement/", REQUEST_DATA)
    assert ErasureRequest.objects.filter(state="waiting").count() == 1


def test_user_cannot_withdraw_request_of_another(client, person):
    other = factories.UserFactory()
    other_request = requests.request_erasure(user=other)
    client.post("/espace/donnees/effacement/retirer/")
    other_request.refresh_from_db()
    assert other_request.state == ErasureRequest.State.WAITING


@pytest.mark.usefixtures("few_tables")
def test_refusal_is_shown_to_requester(client, person, create_staff_user):
    erasure_request = requests.request_erasure(user=person.user)
    requests.refuse_request(
        request=erasure_request,
        reason="Un litige est en cours.",
        by=create_staff_user(Role.NETWORK_ADMINISTRATOR),
    )
    assert "Un litige est en cours." in client.get("/espace/donnees/effacement/").text


@pytest.mark.usefixtures("few_tables")
def test_staff_member_cannot_request_erasure_before_account_is_closed(client, site, create_staff_user):
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    reauthenticate(client)
    page = client.get("/espace/donnees/effacement/").text
    assert "fermer votre compte" in page
    assert "Demander l’effacement" not in page
    client.post("/espace/donnees/effacement/", REQUEST_DATA)
    assert not ErasureRequest.objects.exists()


def make_nested_json(times):
    """Return JSON nested in JSON strings, with 25 levels of brackets per nesting."""
    text = "anne@chu.invalid"
    for _ in range(times):
        text = "[" * 25 + '"' + text.replace("\\", "\\u005c").replace('"', "\\u0022") + '"' + "]" * 25
    return text


BRACKETS = {
    "never closed": "[" * 1200 + " anne@chu.invalid",
    "deep": "[" * 600 + '"anne@chu.invalid"' + "]" * 600,
    "in one another": make_nested_json(30),
    "half a character": '["anne@chu.invalid \\ud800"]',
}


def test_malformed_json_in_free_text_breaks_neither_export_nor_erasure(client, person, search_only):
    search_only("wagtailforms.FormSubmission", "organisations.Organisation")
    for text in BRACKETS.values():
        FormSubmission.objects.create(page=Page.objects.last(), form_data={"texte": text})
        factories.OrganisationFactory(notes=text)
    assert client.get("/espace/donnees/telecharger/").status_code == 200
    assert requests.grant_request(request=requests.request_erasure(user=person.user), by=None).state == "done"
