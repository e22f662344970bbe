"""Tests of complaints and accessibility requests, their answers and the resulting improvements."""

from datetime import timedelta

import pytest
from django.urls import reverse

from association.people.models import User
from cms.core.dated import today
from tests import factories
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.quality.models import Complaint, Improvement, WelcomeDocument
from training.quality.services import get_unanswered_needs

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications", "site")]


@shared_fixture
def asking(course):
    """A registration with a request for an interpreter."""
    (registration,) = register_people(training_factories.create_session(course), create_professional())
    registration.needs = "Interprète en langue des signes"
    registration.save()
    return registration


def test_interpreter_request_is_answered_and_can_be_renewed(client, manager_client, asking):
    home = manager_client.get(reverse("wagtailadmin_home")).text
    assert "Interprète en langue des signes : " in home
    url = reverse("training_needs_answer", args=[asking.pk])
    assert "Interprète en langue des signes" in manager_client.get(url).text
    manager_client.post(url, {"answer": "Une interprète sera là."})
    message = get_emails_to("pro1@exemple.invalid")[-1]
    assert "Une interprète sera là." in message.text
    responder_name = str(asking.needs_answers.get().answered_by)
    for page in (
        client.get(extract_link(message, "/inscription/")),
        manager_client.get(asking.get_backoffice_url()),
    ):
        assert "Une interprète sera là." in page.text and f"par {responder_name}" in page.text
    assert not get_unanswered_needs().exists()
    type(asking).objects.update(needs="Et une place au premier rang")
    assert get_unanswered_needs().get() == asking
    assert "Répondre" in manager_client.get(reverse("training_needs")).text


def test_house_rules_are_sent_with_convocation(course):
    document = WelcomeDocument.objects.create(kind="rules", title="Règlement intérieur", file="x.pdf")
    WelcomeDocument.objects.create(kind="welcome", title="Ancien livret", file="y.pdf", in_use=False)
    register_people(training_factories.create_session(course), create_professional())
    (message,) = get_emails_to("pro1@exemple.invalid")
    assert extract_link(message, "/accueil-formation/").startswith(document.get_absolute_url())
    assert "Ancien livret" not in message.text


def test_link_to_a_withdrawn_welcome_document_says_so(client):
    document = WelcomeDocument.objects.create(
        kind="welcome", title="Vieux livret", file="y.pdf", in_use=False
    )
    page = client.get(document.get_absolute_url())
    assert page.status_code == 404
    assert "Ce document n’est plus diffusé" in page.text
    assert "Vieux livret" not in page.text


def test_complaint_is_answered_then_leads_to_improvement(manager_client):
    person = factories.create_person(email="plainte@exemple.invalid")
    manager_client.post(
        reverse("complaint:add"),
        {"kind": "complaint", "source": "participant", "subject": "Salle trop petite", "person": person.pk}
        | {"received_on": today() - timedelta(days=20), "details": "", "organisation": "", "session": ""},
    )
    complaint = Complaint.objects.get()
    detail_url = complaint.get_backoffice_url()
    assert complaint.is_late and "Réponse attendue avant le" in manager_client.get(detail_url).text
    manager_client.post(reverse("complaint:repondre", args=[complaint.pk]), {"answer": "Vous avez raison."})
    assert "Vous avez raison." in get_emails_to("plainte@exemple.invalid")[0].text
    url = reverse("improvement:add", query={"reclamation": complaint.pk})
    page = manager_client.get(url)
    assert page.context["form"].initial["complaint"] == complaint.pk
    form_data = {
        "action": "Réserver des salles de 30 places",
        "origin": "complaint",
        "complaint": complaint.pk,
    }
    manager_client.post(
        url, form_data | {"course": "", "responsible": User.objects.first().pk, "due_on": today()}
    )
    improvement = Improvement.objects.get()
    assert "Réserver des salles" in manager_client.get(detail_url).text
    manager_client.post(reverse("improvement:faite", args=[improvement.pk]), {"effect": "Plus de plainte."})
    improvement.refresh_from_db()
    assert improvement.done_on == today()
    manager_client.post(reverse("improvement:rouvrir", args=[improvement.pk]))
    improvement.refresh_from_db()
    assert (improvement.done_on, improvement.effect) == (None, "")
