"""Tests of the network's own words at the top of automatic e-mails."""

from datetime import timedelta

import pytest
from django.urls import reverse

from association.membership.joining.services import admissions
from association.membership.services import memberships
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.modules import Module
from cms.mail import openings
from cms.mail.models import Message
from cms.mail.rendering import render_email
from cms.site.pages.models import NetworkSettings
from tests import factories

pytestmark = pytest.mark.django_db

URL = "/admin/textes-des-e-mails/"


def save_openings(**texts):
    NetworkSettings.objects.filter(pk=NetworkSettings.load().pk).update(**texts)


@pytest.mark.parametrize("name", openings.registry)
def test_preview_shows_unsaved_text_on_empty_site(staff_client, name):
    page = staff_client(Role.NETWORK_ADMINISTRATOR).post(URL, {name: "Chers <amis>", "preview": name})
    assert "<iframe" in page.text
    assert "Chers &lt;amis&gt;</textarea>" in page.text
    for email in page.context["emails"]:
        assert email.html.index("Bonjour") < email.html.index("<p>Chers &lt;amis&gt;</p>")
    assert getattr(NetworkSettings.current(), name) == ""


def test_role_changes_only_the_emails_that_it_sends(staff_client):
    save_openings(dues_call_opening="Merci")
    staff_client(Role.TRAINING_MANAGER).post(URL, dict.fromkeys(openings.registry, "À bientôt"))
    network = NetworkSettings.current()
    assert network.registration_opening == "À bientôt"
    assert network.dues_call_opening == "Merci"


def test_module_that_is_off_has_no_opening(create_staff_user, disable_modules):
    disable_modules(Module.BILLING, Module.GROUPS)
    user = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    assert openings.get_editable_openings(user) == ["welcome_opening"]


@pytest.mark.parametrize("name", ["dues_call_opening", "dues_reminder_opening"])
def test_dues_opening_is_left_out_of_other_invoices(name):
    save_openings(**{name: "Votre soutien compte."})
    opening = openings.registry[name]
    context = opening.get_sample_context()
    assert "Votre soutien" in render_email(opening.templates[0], context).text
    context["invoice"].source = "training"
    assert "Votre soutien" not in render_email(opening.templates[0], context).text


@pytest.mark.parametrize(("days_ago", "count"), [(0, 1), (91, 0)])
def test_recent_admission_with_nothing_to_sign_sends_welcome(days_ago, count):
    save_openings(welcome_opening="Nous sommes ravis.")
    membership = factories.create_candidate(factories.OrganisationFactory(email="direction@chu.invalid"))
    factories.sign_founding_texts(membership)
    memberships.admit(membership=membership, on=today() - timedelta(days=days_ago))
    admissions.welcome(membership=membership, send_email=True)
    assert Message.objects.filter(kind="membership.welcome", text__contains="sommes ravis").count() == count


def test_sending_screen_links_to_its_opening(staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    member = factories.create_member(factories.OrganisationFactory(email="a@chu.invalid"), on=today())
    page = client.get(reverse("membership:welcome", args=[member.pk]))
    assert f"{URL}#welcome_opening" in page.text


def test_refusal_promises_no_welcome(staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    page = client.get(reverse("membership:refuse", args=[factories.create_candidate().pk]))
    assert "bienvenue" not in " ".join(page.context["consequences"])


def test_second_greeting_and_merge_field_are_refused(staff_client):
    texts = {"welcome_opening": "Bonjour à tous,", "dues_call_opening": "Merci, {prénom}."}
    page = staff_client(Role.NETWORK_ADMINISTRATOR).post(URL, texts)
    assert "commence déjà par saluer" in page.text
    assert "le même pour tous" in page.text
    assert NetworkSettings.current().welcome_opening == ""
