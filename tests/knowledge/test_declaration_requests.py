"""Tests of requesting a declaration of interests from a guideline's author."""

import re
from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from association.people.models import InterestDeclaration, Person
from association.people.services.declaration_requests import DeclarationLink
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests import factories
from tests.knowledge import factories as knowledge_factories

pytestmark = pytest.mark.django_db

ASK = "Demander les déclarations d’intérêts"


def request_emails():
    return Message.objects.filter(kind="people.declaration_request")


def test_author_declares_interests_through_requested_link(site, officer_client, client):
    jeanne = knowledge_factories.create_author(
        declared=False, last_name="Marty", email="jeanne@exemple.invalid"
    )
    without_email = knowledge_factories.create_author(declared=False, last_name="Sansadresse")
    status = knowledge_factories.create_draft(
        site, authors=[jeanne, without_email, knowledge_factories.create_author()]
    )
    detail_url = reverse("guideline:inspect", args=[status.pk])
    assert ASK in officer_client.get(detail_url).text
    request_url = reverse("guideline:declarations", args=[status.pk])
    assert "Marty" in officer_client.get(request_url).text
    assert "Sansadresse n’a pas d’adresse" in officer_client.post(request_url, follow=True).text
    officer_client.post(request_url)
    message = request_emails().get()  # At most one request is sent per day.
    assert message.address == "jeanne@exemple.invalid" and message.is_secret

    client.logout()
    link = re.search(r"/declaration/[^\s\"<]+", message.text)[0]
    assert "Votre déclaration d’intérêts" in client.get(link).text
    assert not jeanne.declarations.exists()
    empty_form = {"liens-TOTAL_FORMS": "1", "liens-INITIAL_FORMS": "0"}
    assert "liens-0-company" in client.post(link, empty_form).text
    confirmation = client.post(link, empty_form | {"nothing": "on"}, follow=True).text
    assert "Merci, c’est enregistré" in confirmation
    assert "ce lien ne la remplace pas" in client.post(link, empty_form | {"nothing": "on"}).text
    assert jeanne.declarations.get().source == InterestDeclaration.Source.LINK
    client.force_login(factories.UserFactory(is_superuser=True))
    assert "Marty n’a pas de déclaration" not in client.get(detail_url).text


def test_link_expires_after_sixty_days_or_when_person_leaves(client):
    person = knowledge_factories.create_author(declared=False, email="jeanne@exemple.invalid")
    token = DeclarationLink(person).token
    link = DeclarationLink.load(token)
    assert (link.person, link.get_declaration()) == (person, None)
    with time_machine.travel(timezone.now() + timedelta(days=61)):
        assert DeclarationLink.load(token) is None
    Person.objects.filter(pk=person.pk).update(departed_on=factories.today())
    assert client.get(reverse("requested_declaration", args=[token])).status_code == 404


def test_declaration_list_sends_requests_to_people_without_one(staff_client):
    secretary = staff_client(Role.GOVERNANCE_SECRETARY)
    undeclared, up_to_date = (
        knowledge_factories.create_author(declared=declared, email=f"{declared}@exemple.invalid")
        for declared in (0, 1)
    )
    factories.create_affiliation(undeclared)
    page = secretary.get(reverse("declarations")).text
    assert reverse("request_declaration", args=[undeclared.pk]) in page
    assert reverse("request_declaration", args=[up_to_date.pk]) not in page
    secretary.post(reverse("request_declaration", args=[undeclared.pk]))
    rejection = secretary.post(reverse("request_declaration", args=[up_to_date.pk]), follow=True).text
    assert "est à jour" in rejection
    assert request_emails().get().address == undeclared.preferred_email


def test_home_page_asks_an_author_for_a_missing_declaration(client, site):
    person = knowledge_factories.create_author(declared=False, user=factories.UserFactory())
    person.guidelines_written.create(page=knowledge_factories.create_published_guideline(site).page)
    client.force_login(person.user)
    assert "pas encore déclaré vos liens d’intérêts" in client.get("/espace/").text
