"""Fixtures for the newsletter tests: a site, a newsletter, an issue and its recipients."""

import pytest
from django.utils.text import slugify

from cms.backoffice.roles import Role, sync_roles
from cms.site.pages.models import NewsPage
from newsletter.audiences.models import Contact, SubscriptionPreference
from newsletter.audiences.services.preferences import record_preference
from newsletter.issues.models import IssuePage, Newsletter, NewsletterIndexPage
from newsletter.sending.mime import get_composer
from newsletter.sending.rules import CampaignAction
from newsletter.sending.services.campaign_actions import apply_campaign_action
from tests import factories
from tests.cms.mail.smtp_server import run_smtp_server
from tests.newsletter.own_servers import only_own_servers as only_own_servers
from tests.newsletter.saved_lists import NOBODY, create_list, get_sender
from tests.public_site import make_site, publish
from tests.shared_fixtures import shared_fixture


@pytest.fixture(autouse=True)
def clear_composer_cache():
    """Clear the composer cache, because mailings of different tests can have the same primary key."""
    get_composer.cache_clear()


@shared_fixture
def newsletter():
    return Newsletter.objects.create(
        name="Covid et cancer",
        slug="covid-et-cancer",
        description="Ce qui change pour les soins.",
        reply_to="lettres@exemple.invalid",
        legal_basis=Newsletter.LegalBasis.MISSION,
    )


@shared_fixture
def site():
    new_site = make_site()
    new_site.newsletter_index = publish(new_site.home, NewsletterIndexPage(title="Lettres", slug="lettres"))
    sync_roles()  # In production this runs when the page is committed.
    return new_site


@shared_fixture
def news(site):
    return add_news(site, "Le service déménage", "Au deuxième étage, dès mars.")


@shared_fixture
def issue(site, newsletter, news):
    """Publish an issue with an editorial and one news item."""
    page = IssuePage(
        title="Tout change en mars", slug="mars", newsletter=newsletter, preheader="Et rien d’autre."
    )
    page.body = [
        ("editorial", {"title": "", "text": "<p>[[salutation]] tout change.</p>", "signature": "Le bureau"}),
        ("picks", {"title": "À lire", "picks": [build_page_item(news)]}),
    ]
    return publish(site.newsletter_index, page)


@shared_fixture
def press():
    """Create the list of press contacts, which is still empty."""
    return create_list(NOBODY, name="Presse", contacts=["press"])


def create_press_contacts(*addresses):
    for address in addresses:
        Contact.objects.create(address=address, kind="press", source="Exercice")


@shared_fixture
def reader(newsletter):
    """Create a subscriber who has an account."""
    address = "anne@exemple.invalid"
    user = factories.UserFactory(email=address)
    person = factories.create_person(first_name="Anne", last_name="Noël", email=address, user=user)
    record_preference(
        subscriber=person,
        newsletter=newsletter,
        is_subscribed=True,
        source=SubscriptionPreference.Source.SPACE,
    )
    return person


@pytest.fixture
def manager_client(staff_client):
    return staff_client(Role.NEWSLETTER_MANAGER)


def create_approved_mailing(campaign, user=None):
    """Approve a mailing so that sending starts."""
    return apply_campaign_action(campaign=campaign, action=CampaignAction.APPROVE, user=user or get_sender())


def add_news(site, title, summary=""):
    """Publish a news item."""
    return publish(site.news, NewsPage(title=title, summary=summary, slug=slugify(title)))


def build_page_item(page, **overrides):
    return {"page": page, "title": "", "summary": "", "image": None, "with_image": True} | overrides


@pytest.fixture
def sink(settings):
    """Start a local SMTP server and point the settings at it."""
    with run_smtp_server() as server:
        settings.OUTBOX_TRANSPORT = "smtp"
        settings.SMTP_HOST = "127.0.0.1"
        settings.SMTP_PORT = server.port
        settings.SMTP_TIMEOUT = settings.OUTBOX_REPLY_TIMEOUT = 15
        yield server
