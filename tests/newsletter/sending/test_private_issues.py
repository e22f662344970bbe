"""Tests that an issue gets a public page only if it goes to the subscribers of an open newsletter."""

import re
from datetime import timedelta
from html import unescape
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse
from django.utils import timezone
from wagtail.actions.publish_page_revision import PublishPagePermissionError

from cms.site.pages.files.references import get_file_key
from cms.site.pages.files.signed_urls import has_valid_signature
from newsletter.audiences.services.recipients import gets_public_page
from newsletter.issues.models import IssuePage, Newsletter
from newsletter.issues.services import duplicate_issue, find_new_content
from newsletter.sending.models import Campaign
from newsletter.sending.services.campaign_actions import send_issue, start_due_campaigns
from tests.factories import UserFactory
from tests.newsletter.audiences.factories import create_contact, create_preference
from tests.newsletter.conftest import create_press_contacts
from tests.newsletter.saved_lists import get_sender
from tests.public_site import create_document, create_image, get_exposure, restrict_to_signed_in
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
TITLE = "Sous embargo"


@shared_fixture
def draft(issue, reader):
    create_press_contacts("lea@presse.invalid")
    return duplicate_issue(issue=issue, title=TITLE, keeps_featured=True)


def reload(issue):
    return IssuePage.objects.get(pk=issue.pk)


@pytest.mark.parametrize(
    ("is_open", "lists", "kinds", "expected"),
    [
        (True, ["subscribers"], ["reader"], True),
        (False, ["subscribers"], ["reader"], False),
        (True, ["consenting", "network"], ["reader"], False),
        (True, ["subscribers", "network"], ["people", "press"], False),
    ],
)
def test_only_the_subscribers_of_an_open_newsletter_make_an_issue_public(is_open, lists, kinds, expected):
    assert gets_public_page(Newsletter(has_public_form=is_open), lists, kinds) is expected


def test_issue_for_a_few_is_read_only_through_the_link_of_its_email(client, site, draft, press):
    campaign = send_issue(issue=draft, saved_lists=[press], user=get_sender())
    index = site.newsletter_index.url
    archive = f"{index}archives/{draft.newsletter.slug}/"
    for url in (index, archive, f"{index}flux.rss", "/sitemap.xml", "/api/v2/pages/"):
        response = client.get(url)
        assert response.status_code == 200, url
        assert "embargo" not in response.text
    assert not reload(draft).live
    assert client.get(draft.url).status_code == 404
    assert campaign.private_url in campaign.text
    assert campaign.links.filter(url=campaign.private_url).exists()
    copy = client.get(campaign.private_url)
    assert "Bonjour, tout change." in copy.text
    assert "Me désinscrire" not in copy.text and "Vous recevez" not in copy.text
    assert campaign.private_url not in copy.text
    assert "noindex" in copy["X-Robots-Tag"]


def test_files_of_a_private_issue_open_only_from_its_email(draft, press, rf):
    document = create_document()
    draft.picture = create_image()
    draft.body = [("documents", {"title": "À lire", "documents": [document]})]
    draft.save_revision()
    campaign = send_issue(issue=reload(draft), saved_lists=[press], user=get_sender())
    urls = re.findall(r'/(?:media|documents)/[^\s"]+', unescape(campaign.html))
    for file in (draft.picture, document):
        assert get_exposure(file) == "private"
        assert any(has_valid_signature(rf.get(url), get_file_key(file)) for url in urls)


def test_private_issue_is_published_only_by_sending_it_to_the_subscribers(draft, press):
    user = UserFactory(is_superuser=True)
    for _ in ("before sending", "after a private sending"):
        with pytest.raises(PublishPagePermissionError, match="n’est publié que"):
            reload(draft).get_latest_revision().publish(user=user)
        if not Campaign.objects.exists():
            send_issue(issue=draft, saved_lists=[press], user=get_sender())
    Campaign.objects.update(state="sent")
    send_issue(issue=reload(draft), lists=["subscribers"])
    assert reload(draft).live
    reload(draft).unpublish()
    reload(draft).get_latest_revision().publish(user=user)
    assert reload(draft).live


def test_private_sending_does_not_publish_the_draft_of_a_live_issue(issue, draft, press):
    issue.title = TITLE
    issue.save_revision()
    assert send_issue(issue=reload(issue), saved_lists=[press], user=get_sender()).subject == TITLE
    assert reload(issue).title != TITLE


@pytest.mark.parametrize("was_open", [True, False])
def test_newsletter_must_be_open_both_when_scheduled_and_when_sent(client, draft, was_open):
    create_preference(create_contact("listed"), draft.newsletter, True, source="staff")
    Newsletter.objects.update(has_public_form=was_open)
    campaign = send_issue(issue=reload(draft), scheduled_at=timezone.now() + timedelta(days=1))
    assert client.get(campaign.private_url).status_code == 404
    Newsletter.objects.update(has_public_form=not was_open)
    start_due_campaigns(campaign.scheduled_at)
    assert not reload(draft).live
    assert client.get(campaign.private_url).status_code == 200


def test_content_of_a_private_issue_is_not_suggested_again_to_its_readers(issue, draft, press, news):
    IssuePage.objects.filter(pk=issue.pk).delete()
    send_issue(issue=draft, saved_lists=[press], user=get_sender()).deliveries.update(state="accepted")
    assert news not in find_new_content(duplicate_issue(issue=reload(draft), title="Mai")).pages


def test_back_office_shows_that_an_issue_left_privately(manager_client, draft, press):
    campaign = send_issue(issue=draft, saved_lists=[press], user=get_sender())
    editor = manager_client.get(reverse("wagtailadmin_pages:edit", args=[draft.pk]))
    assert campaign.private_url in editor.text
    assert "hors du site" in manager_client.get(draft.newsletter.get_backoffice_url()).text
    for name, page in (("wagtailadmin_explore", draft.get_parent()), ("wagtailadmin_pages:history", draft)):
        assert manager_client.get(reverse(name, args=[page.pk])).status_code == 200


def test_closed_newsletter_without_a_public_issue_is_not_listed(client, site, newsletter):
    Newsletter.objects.update(has_public_form=False)
    assert newsletter.name not in client.get(site.newsletter_index.url).text
    assert client.get(f"{site.newsletter_index.url}archives/{newsletter.slug}/").status_code == 404


def upgrade():
    migration = import_module("newsletter.sending.migrations.0004_private_issues")
    migration.mark_public_campaigns(apps, None)
    migration.withdraw_private_issues(apps, None)
    migration.forget_scheduled_recipients(apps, None)


@pytest.mark.parametrize(
    ("case", "stays_live"),
    [
        ("list", False),
        ("closed newsletter", False),
        ("alert to the press", False),
        ("subscribers", True),
        ("closed since", True),
        ("published by hand", True),
        ("restricted", True),
    ],
)
def test_upgrade_withdraws_the_issues_sent_to_a_few_and_keeps_their_links(client, issue, case, stays_live):
    lists = {"list": [], "published by hand": [], "restricted": []}.get(case, ["subscribers"])
    released_at = reload(issue).first_published_at
    if case == "published by hand":
        released_at += timedelta(hours=1)
    campaign = Campaign.objects.create(
        issue=issue, lists=lists, state="sent", released_at=released_at, html="Le texte"
    )
    if case.startswith("closed"):
        Newsletter.objects.update(has_public_form=False)
    if case == "closed since":
        create_preference(create_contact("visitor", kind="reader"), issue.newsletter, True, source="form")
    if case == "alert to the press":
        Campaign.objects.update(lists=["subscribers", "network"])
        campaign.deliveries.create(contact=create_contact("journalist"), state="accepted")
    if case == "restricted":
        restrict_to_signed_in(issue)
    upgrade()
    assert reload(issue).live is stays_live
    if not stays_live:
        assert "Le texte" in client.get(issue.url, follow=True).text


def test_upgrade_empties_the_list_of_a_scheduled_campaign(draft):
    campaign = Campaign.objects.create(
        issue=draft, lists=["subscribers"], state="scheduled", scheduled_at=timezone.now()
    )
    campaign.deliveries.create(contact=create_contact("former"), address="former@chu.invalid")
    upgrade()
    assert not campaign.deliveries.exists()
    start_due_campaigns()
    assert (campaign.deliveries.get().address, reload(draft).live) == ("anne@exemple.invalid", True)
