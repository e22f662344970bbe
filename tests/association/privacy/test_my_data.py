"""The « Mes données » pages: viewing and downloading personal data, and requesting erasure."""

from datetime import timedelta

import pytest
import time_machine
from django.utils import timezone
from wagtail.contrib.forms.models import FormSubmission
from wagtail.models import Page

from association.membership.models import Application, Confirmation, ConfirmationCampaign
from association.people.services.email_verification import EmailVerificationLink, verify_person_email
from association.people.services.emails import add_email
from association.privacy.models import ErasureRequest
from association.privacy.services import requests
from association.privacy.services.export import as_json
from association.privacy.services.subjects import build_subject
from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.dated import today
from cms.mail.services import queue_raw_email
from newsletter.audiences.models import Contact
from steering.models import Project
from tests import factories
from tests.association.people.accounts.doing import reauthenticate
from tests.cms.mail.reading import mailed

pytestmark = pytest.mark.django_db

REQUEST_DATA = {"understood": "on"}


def test_data_categories_are_listed_and_explained(client, person):
    page = client.get("/espace/donnees/").text
    for text in ("Adresses e-mail professionnelles", "Savoir qui participe au réseau", "puis trois ans"):
        assert text in page


def test_all_data_is_shown_on_one_page(client, person):
    factories.affiliation(person, factories.OrganisationFactory(display_name="Clinique des Essais"))
    page = client.get("/espace/donnees/tout/").text
    assert "Clinique des Essais" in page
    assert page.count("anne@chu.invalid") >= 3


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


def test_erasure_plan_is_shown_before_request(client, person):
    requests_page = client.get("/espace/donnees/effacement/").text
    assert "Données supprimées" in requests_page
    assert requests_page.index("Données supprimées") < requests_page.index("Demander l’effacement")


def test_erasure_request_is_acknowledged_with_deadline(client, person):
    page = client.post("/espace/donnees/effacement/", REQUEST_DATA, follow=True).text
    erasure_request = ErasureRequest.objects.get()
    assert (erasure_request.person, erasure_request.user) == (person, person.user)
    assert timedelta(days=28) <= erasure_request.due_on - today() <= timedelta(days=31)
    assert f"{erasure_request.due_on:%d/%m/%Y}" in page
    assert "effacement" in mailed("anne@chu.invalid")[-1].subject
    assert "Votre demande d’effacement" in client.get("/espace/").text


def test_erasure_request_requires_checkbox(client, person):
    page = client.post("/espace/donnees/effacement/", {})
    assert "Cochez la case" in page.text
    assert not ErasureRequest.objects.exists()


def test_repeated_request_creates_no_duplicate(client, person):
    for _ in range(2):
        client.post("/espace/donnees/effacement/", REQUEST_DATA)
    assert ErasureRequest.objects.count() == 1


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


def test_refusal_is_shown_to_requester(client, person, staff):
    erasure_request = requests.request_erasure(user=person.user)
    requests.refuse_request(
        request=erasure_request, reason="Un litige est en cours.", by=staff(Role.NETWORK_ADMINISTRATOR)
    )
    assert "Un litige est en cours." in client.get("/espace/donnees/effacement/").text


def test_staff_member_cannot_request_erasure_before_account_is_closed(client, site, staff):
    client.force_login(staff(Role.TRAINING_MANAGER))
    reauthenticate(client)
    page = client.get("/espace/donnees/effacement/").text
    assert "fermer votre compte" in page
    assert "Demander l’effacement" not in page
    client.post("/espace/donnees/effacement/", REQUEST_DATA)
    assert not ErasureRequest.objects.exists()


def test_account_without_person_sees_own_data(client, site):
    client.force_login(factories.UserFactory(email="seul@chu.invalid"))
    reauthenticate(client)
    assert "seul@chu.invalid" in client.get("/espace/donnees/tout/").text


def test_namesake_data_is_not_disclosed(client, person):
    Application.objects.create(
        name="Clinique d’une autre", contact_first_name="Anne", contact_last_name="Martin",
        contact_email="autre@clinique.invalid", message="Notre dossier est confidentiel.",
        college=factories.CollegeFactory(),
    )  # fmt: skip
    assert "confidentiel" not in client.get("/espace/donnees/tout/").text


def test_unverified_email_discloses_nothing(client, person):
    Contact.objects.create(address="compta@clinique.invalid", name="Le comptable", source="Congrès")
    unverified_email = person.emails.model.objects.create(
        person=person, address="compta@clinique.invalid", source=person.emails.model.FROM_SPACE
    )
    assert "Le comptable" not in client.get("/espace/donnees/tout/").text
    verify_person_email(person=person, token=EmailVerificationLink(unverified_email).token, user=person.user)
    assert "Le comptable" in client.get("/espace/donnees/tout/").text


def test_verified_email_discloses_only_messages_linked_to_the_person(client, person):
    queue_raw_email(
        kind="outbox.other", to="patiente@exemple.invalid", subject="Votre question", text="Sa maladie"
    )
    unverified_email = add_email(person=person, address="patiente@exemple.invalid")
    queue_raw_email(
        kind="outbox.other", to=unverified_email.address, subject="Votre place", text="…", recipient=person
    )
    assert "Votre place" not in client.get("/espace/donnees/telecharger/").text
    verify_person_email(person=person, token=EmailVerificationLink(unverified_email).token, user=person.user)
    export_text = client.get("/espace/donnees/telecharger/").text
    assert "Votre place" in export_text
    assert "Votre question" not in export_text, "whoever once proved a mailbox may have lost it since"


def test_record_with_same_email_does_not_disclose_internal_notes(client, person):
    clinic = factories.OrganisationFactory(email="anne@chu.invalid", notes="Exclusion envisagée")
    audit.record(clinic, "wagtail.edit", changes={"notes": ["Cotisation contestée", clinic.notes]})
    export_data = client.get("/espace/donnees/telecharger/").json()
    assert "Texte qui vous mentionne" in str(export_data)
    assert "Exclusion" not in str(export_data) and "contestée" not in str(export_data)


def test_form_submissions_are_not_disclosed_by_email_match(client, person):
    page = Page.objects.last()
    FormSubmission.objects.create(page=page, form_data={"e-mail": "Anne@chu.invalid", "texte": "Ma question"})
    FormSubmission.objects.create(
        page=page, form_data={"nom": "Durand", "texte": "Suivie par anne@chu.invalid"}
    )
    export_text = client.get("/espace/donnees/telecharger/").text
    assert ("Ma question" in export_text, "Suivie par" in export_text, "Durand" in export_text) == (
        False,
        False,
        False,
    )
    assert "Texte qui vous mentionne" in export_text
    assert "Ma question" in str(as_json(build_subject(person=person))), "staff send it to her"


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


@pytest.mark.parametrize("text", BRACKETS.values(), ids=BRACKETS)
def test_malformed_json_in_free_text_breaks_neither_export_nor_erasure(client, person, text):
    FormSubmission.objects.create(page=Page.objects.last(), form_data={"texte": text})
    factories.OrganisationFactory(notes=text)
    assert client.get("/espace/donnees/telecharger/").status_code == 200
    assert requests.grant_request(request=requests.request_erasure(user=person.user), by=None).state == "done"


def test_history_of_record_mentioning_person_is_not_fully_disclosed(client, person):
    project = Project.objects.create(title="Parcours", lead=person)
    audit.record(project, "wagtail.edit", changes={"notes": ["", "À signaler à la tutelle"]})
    assert "À signaler" not in client.get("/espace/donnees/telecharger/").text


def test_confirmation_remarks_are_hidden_from_the_person_asked(client, person):
    Confirmation.objects.create(
        campaign=ConfirmationCampaign.objects.create(year=2027, deadline=today()),
        organisation=factories.OrganisationFactory(display_name="Clinique des Essais"),
        recipient=person,
        remarks="Il est licencié",
        settlement="Retiré du registre",
    )
    page = client.get("/espace/donnees/tout/").text
    assert "Clinique des Essais" in page and "licencié" not in page and "Retiré du registre" not in page
    assert "licencié" in str(as_json(build_subject(person=person))), "staff check the copy that they send"
