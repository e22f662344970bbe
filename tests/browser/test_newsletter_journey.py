"""Browser test of a newsletter, from site news to delivery and one-click unsubscription."""

import email
from email import policy

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from association.organisations.models import Department
from association.people.models import Specialty
from cms.backoffice.roles import Role, sync_roles
from cms.mail.sender import drain
from newsletter.audiences.models import SubscriptionPreference
from newsletter.audiences.services.preferences import record_preference
from newsletter.issues.models import Newsletter, NewsletterIndexPage
from newsletter.sending.mail_queue import newsletter_queue
from tests import factories
from tests.browser.conftest import NARROW
from tests.newsletter.conftest import add_news
from tests.newsletter.conftest import sink as sink
from tests.public_site import make_site, publish

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
TITLE = "Ce qui change en mars"


@pytest.fixture
def newsletter(live_server, settings):
    settings.SITE_URL = live_server.url
    site = make_site()
    publish(site.home, NewsletterIndexPage(title="Lettres", slug="lettres"))
    sync_roles()
    add_news(site, "Le service déménage", "Au deuxième étage, dès mars.")
    return Newsletter.objects.create(
        name="La lettre du réseau",
        slug="lettre-du-reseau",
        description="Ce qui change.",
        reply_to="lettres@exemple.invalid",
        legal_basis=Newsletter.LegalBasis.MISSION,
    )


@pytest.fixture
def readers(newsletter):
    """Two oncologists and a radiotherapist in the Gard (one unsubscribed), and one person in the Hérault."""
    people = []
    for name, specialty, department in (
        ("Anne", "SM36", "30"), ("Bruno", "SM45", "30"), ("Cléa", "SM36", "30"), ("David", "SM36", "34"),
    ):  # fmt: skip
        person = factories.create_person(
            first_name=name, last_name="Martin", email=f"{name[0].lower()}@chu.invalid"
        )
        person.specialties.add(Specialty.objects.get(code=specialty))
        hospital = factories.OrganisationFactory(department=Department.objects.get(code=department))
        factories.create_affiliation(person, hospital)
        people.append(person)
    record_preference(
        subscriber=people[2],
        newsletter=newsletter,
        is_subscribed=False,
        source=SubscriptionPreference.Source.LINK,
    )
    return people


def write_issue(page, newsletter, title=TITLE):
    """Create a newsletter issue and save it as a draft."""
    page.goto(newsletter.get_backoffice_url())
    page.get_by_role("link", name="Écrire un numéro").click()
    page.get_by_label("Titre du nouveau numéro").fill(title)
    page.get_by_role("button", name="Écrire un numéro").click()
    page.get_by_label("Texte d’aperçu").fill("Et ce qui ne change pas")
    page.get_by_role("button", name="Enregistrer le brouillon").click()
    expect(page.locator(".messages")).to_contain_text(title)


def tick(page, number, *labels):
    condition = page.get_by_role("group", name=f"Condition {number}")
    for label in labels:
        condition.get_by_role("checkbox", name=label, exact=True).check()


def write_segment(page, assert_accessible):
    """Create a segment of the Gard's oncologists and radiotherapists, checking the live recipient count."""
    page.goto(reverse("segment:add"))
    page.get_by_label("Nom").fill("Oncologues et radiothérapeutes du Gard")
    page.get_by_label("Critère").select_option(label="Spécialité")
    count = page.locator("#compte")
    tick(page, 1, "Oncologie (option médicale)")
    expect(count).to_contain_text("3 destinataires")
    tick(page, 1, "Radiothérapie")
    expect(count).to_contain_text("4 destinataires")
    page.get_by_role("button", name="Ajouter une condition").click()
    page.get_by_role("group", name="Condition 2").get_by_label("Critère").select_option(
        label="Département d’exercice"
    )
    tick(page, 2, "Gard (30)")
    expect(count).to_contain_text("3 destinataires")
    page.get_by_label("Newsletter utilisée pour le décompte").select_option(label="La lettre du réseau")
    expect(count).to_contain_text("2 destinataires, 1 exclu")
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Enregistrer").click()
    expect(page.get_by_text("Gard (30)")).to_be_visible()


def test_newsletter_is_built_from_site_news_and_delivered(
    newsletter, readers, open_page_as_role, open_page, assert_accessible, sink
):
    page = open_page_as_role(Role.NEWSLETTER_MANAGER)
    write_issue(page, newsletter)
    issue_url = page.url
    page.get_by_role("button", name="Ajouter des contenus").click()
    expect(page.get_by_label("Le service déménage")).to_be_checked()
    page.get_by_role("button", name="Tout décocher").click()
    expect(page.get_by_label("Le service déménage")).not_to_be_checked()
    page.get_by_role("button", name="Tout cocher").click()
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Ajouter les contenus cochés").click()

    write_segment(page, assert_accessible)
    page.goto(issue_url)
    page.get_by_label("Oncologues et radiothérapeutes du Gard").check()
    page.get_by_role("button", name="Envoyer ou programmer").click()
    expect(page.get_by_text("2 personnes recevront")).to_be_visible()
    page.get_by_role("button", name="Envoyer maintenant").click()
    expect(page.get_by_text("0 sur 2")).to_be_visible()
    assert drain(newsletter_queue) == 2
    expect(page.get_by_text("Envoyé, le")).to_be_visible()  # The page polls.

    messages = [email.message_from_bytes(raw, policy=policy.default) for raw in sink.taken]
    assert sorted(message["To"] for message in messages) == ["a@chu.invalid", "b@chu.invalid"]
    received = min(messages, key=lambda message: message["To"])
    assert received["Subject"] == TITLE
    text = received.get_body(("plain",)).get_content()
    assert "Le service déménage" in text.replace("\u00a0", " ")
    email_page = open_page(NARROW)
    for width in (600, 390):
        email_page.set_viewport_size({"width": width, "height": 900})
        email_page.set_content(received.get_body(("html",)).get_content())
        expect(email_page.get_by_role("link", name="Le service déménage")).to_be_visible()
        assert not email_page.evaluate("document.documentElement.scrollWidth > window.innerWidth")

    email_page.goto(received["List-Unsubscribe"].strip("<>"))
    expect(email_page.get_by_role("heading", name="Ne plus recevoir cette newsletter")).to_be_visible()
    assert email_page.request.post(email_page.url, form={"List-Unsubscribe": "One-Click"}).ok

    write_issue(page, newsletter, "Ce qui change en avril")
    page.get_by_role("button", name="Ajouter des contenus").click()
    expect(page.get_by_text("Aucun nouveau contenu")).to_be_visible()
