"""A monthly newsletter is copied from the last one, sent to two groups, then to those who missed it."""

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role, sync_roles
from cms.mail.sender import drain
from newsletter.audiences.models import Contact, Segment
from newsletter.issues.models import IssuePage, Newsletter, NewsletterIndexPage
from newsletter.sending.mail_queue import newsletter_queue
from tests.newsletter.conftest import journalists
from tests.newsletter.conftest import sink as sink
from tests.public_site import make_site, publish

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def march(live_server, settings):
    """The published March issue, with five journalists and one partner as contacts."""
    settings.SITE_URL = live_server.url
    index_page = publish(make_site().home, NewsletterIndexPage(title="Lettres", slug="lettres"))
    sync_roles()
    newsletter = Newsletter.objects.create(
        name="La lettre", slug="la-lettre", description="Ce qui change.", reply_to="a@exemple.invalid",
        legal_basis=Newsletter.LegalBasis.MISSION,
    )  # fmt: skip
    for name, kind in (("Presse", "press"), ("Partenaires", "partner")):
        Segment.objects.create(name=name, contacts=[kind])
    journalists(*(f"p{number}@presse.invalid" for number in range(5)))
    Contact.objects.create(address="ars@exemple.invalid", kind="partner", source="Convention")
    text = {"title": "", "text": "<p>[[salutation]] voici le mois.</p>", "signature": ""}
    issue = IssuePage(title="Mars", newsletter=newsletter, preheader="À lire", body=[("editorial", text)])
    return publish(index_page, issue)


def send(page, *groups):
    for group in groups:
        page.get_by_label(group, exact=True).check()
    page.get_by_role("button", name="Préparer l’envoi").click()
    page.get_by_role("link", name="Envoyer maintenant").click()
    page.get_by_role("button", name="Envoyer maintenant").click()
    expect(page.get_by_text("En cours d’envoi")).to_be_visible()
    return drain(newsletter_queue)


def test_newsletter_is_copied_sent_and_resent_to_missed_recipients(march, enter, sink):
    page = enter(Role.NEWSLETTER_MANAGER)
    page.goto(f"/admin/lettres/{march.pk}/copie/")
    page.get_by_label("Titre du nouveau numéro").fill("Avril")
    page.get_by_role("button", name="Dupliquer").click()
    page.get_by_label("Texte d’aperçu").fill("Ce qui change en avril")
    page.get_by_role("button", name="Publier", exact=True).click()
    expect(page.locator(".messages")).to_contain_text("publiée")

    april = IssuePage.objects.get(title="Avril")
    page.goto(f"/admin/lettres/{april.pk}/envoi/")
    assert send(page, "Presse", "Partenaires") == 6
    journalists("nouvelle@presse.invalid")
    page.get_by_role("link", name="Envoyer à d’autres").click()
    expect(page.get_by_text("6 personnes ont déjà reçu ce numéro")).to_be_visible()
    assert send(page) == 1
