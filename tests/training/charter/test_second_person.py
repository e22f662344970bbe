"""Tests that a second person checks funding data before it is published."""

import pytest
from django.test import Client
from django.urls import reverse

from cms.backoffice.roles import Role
from tests import factories
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from training.catalogue.models import Trainer
from training.charter.models import Funder, FundingLine
from training.charter.register import get_dossiers
from training.charter.services import approval, funding
from training.charter.services.approval import SigningLink
from training.charter.services.content import get_year_funding, latest_charter

pytestmark = pytest.mark.django_db


@pytest.fixture
def manager(create_staff_user):
    return create_staff_user(Role.TRAINING_MANAGER)


@pytest.fixture
def secretary(create_staff_user):
    return create_staff_user(Role.GOVERNANCE_SECRETARY)


@shared_fixture
def line(site):
    training_factories.publish_with_charter(
        training_factories.create_course(), payers=[training_factories.create_funder()]
    )
    return FundingLine.objects.get()


def test_received_funding_is_public_after_colleague_review(line, client, manager, secretary):
    record_url, review_url = (
        reverse(f"fundingcharter:{action}", args=[line.charter_id]) for action in ("recu", "relire-recu")
    )
    client.force_login(manager)
    client.post(record_url, {line.reference: "2500", "source": "Relevé de mars"})
    assert (
        "doivent être relus par une autre personne"
        in client.post(review_url, {"agrees": "yes", "seen": seen(client, review_url)}).text
    )
    assert "2\u202f500" not in client.get("/financements/").text

    client.force_login(secretary)
    response = client.get(review_url)
    assert "Relevé de mars" in response.text and "2\u202f500" in response.text
    client.post(review_url, {"agrees": "yes", "seen": response.context["form"].initial["seen"]})
    client.logout()
    text = client.get("/financements/").text
    assert "2\u202f500" in text and "25 %" in text, "it counts in the share of companies"


def test_signer_confirms_from_a_link_that_a_withdrawn_sponsor_paid_nothing(line, client, manager):
    course = line.charter.course
    funding.remove_line(line=line)
    charter = training_factories.complete_next_charter(course)
    assert "Un financement retiré compte" in client.get(SigningLink(charter).path).text
    charter = approval.sign_and_publish(
        charter=charter, expected_checksum=training_factories.read_charter(charter)
    )
    client.force_login(manager)
    amounts = {line.reference: "0", "source": "Relevé de mars", "ask_signer": "on"}
    for _click in range(2):
        client.post(reverse("fundingcharter:recu", args=[charter.pk]), amounts)
    client.logout()
    subjects = [email.subject for email in get_emails_to(charter.signer_email)]
    assert sum(subject.startswith("Montants reçus à confirmer") for subject in subjects) == 1
    path = SigningLink(charter).path
    page = client.get(path)
    assert "Relevé de mars" in page.text
    assert "ont changé" in client.post(path, {"amounts": "confirm", "seen": "other"}).text
    assert get_dossiers(course=course)[0].industry_funding.industry == 1000

    answer = {"amounts": "confirm", "seen": page.context["seen"]}
    assert "sont confirmés" in client.post(path, answer).text
    assert "déjà reçu une réponse" in client.post(path, answer).text
    assert get_dossiers(course=course)[0].industry_funding.industry == 0
    assert [line["counted"] for line in get_year_funding(latest_charter(course))] == ["0.00"]
    assert "Aucun montant reçu n’attend" in client.get(path).text


def seen(client, address):
    return client.get(address).context["form"].initial["seen"]


def test_funder_type_is_confirmed_by_colleague(line, client, manager, secretary):
    request_url, confirm_url = (
        reverse(f"funder:{action}", args=[line.funder_id]) for action in ("nature", "confirmer-nature")
    )
    client.force_login(manager)
    request_data = {"kind": "foundation", "siren": "123 456 789", "reason": "Erreur de saisie"}
    assert "clé de contrôle" in client.post(request_url, request_data).text
    client.post(request_url, request_data | {"siren": "732 829 320", "kind": "public"})
    colleague = Client()
    colleague.force_login(secretary)
    confirm_data = {"agrees": "yes", "seen": seen(colleague, confirm_url)}
    assert "il doit être confirmé par une autre personne" in client.post(confirm_url, confirm_data).text
    client.post(request_url, request_data | {"siren": "732 829 320"})
    assert "La demande a changé depuis" in colleague.post(confirm_url, confirm_data).text
    colleague.post(confirm_url, confirm_data | {"seen": seen(colleague, confirm_url)})
    funder = Funder.objects.get()
    assert (funder.kind, funder.siren, funder.requested_kind) == ("foundation", "732829320", "")


def test_signer_sees_changes_and_items_to_check(line, client):
    Funder.objects.update(name="Association Soins Demain", kind="foundation")
    charter = funding.change_line(line=line, purpose="Repas").charter
    charter = funding.declare_budget(
        charter=charter,
        budget=20_000,
        nothing_received=False,
        reason="Deux journées",
        commitments=list(charter.commitments),
    )
    charter = training_factories.complete_next_charter(charter.course)
    text = client.get(SigningLink(charter).path).text
    for expected_text in (
        "Laboratoire Exemple, objet : Location de la salle devient Repas.",
        "Part des entreprises : 10 % devient 5 %.",
        "Deux journées",
        "figure dans une version signée sous le nom du Laboratoire Exemple (Entreprise de produits de "
        "santé).",
        "n’a pas de n° SIREN",
    ):
        assert expected_text in text


def test_trainer_cannot_be_changed_to_another_person(client, manager):
    trainer = Trainer.objects.create(person=factories.create_person())
    client.force_login(manager)
    url = reverse("trainer:edit", args=[trainer.pk])
    form_data = {"qualifications": "Oncologue"}
    assert (
        "ne peut pas être changée"
        in client.post(url, form_data | {"person": factories.create_person().pk}).text
    )
    assert client.post(url, form_data | {"person": trainer.person_id}).status_code == 302
