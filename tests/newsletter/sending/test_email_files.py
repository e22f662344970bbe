"""The documents and pictures of a newsletter, before and after it is sent."""

import re

from cms.mail.models import Message
from cms.site.pages.files.references import get_file_key
from cms.site.pages.files.signed_urls import has_valid_signature
from newsletter.sending.services.preparing import prepare_campaign
from newsletter.sending.services.preview_emails import send_test_issue
from tests.factories import UserFactory
from tests.newsletter.conftest import create_approved_mailing
from tests.public_site import create_document, create_image, get_exposure
from tests.shared_fixtures import shared_fixture


@shared_fixture
def files(issue):
    """The picture and the document of a draft of the issue."""
    file = create_document()
    issue.picture = create_image()
    issue.body = [("documents", {"title": "À lire", "documents": [file]})]
    issue.save_revision()
    return [issue.picture, file]


def test_test_email_opens_its_files_without_making_them_public(issue, files, rf):
    send_test_issue(issue=issue, user=UserFactory(), to=["essai@exemple.invalid"])
    urls = re.findall(r'/(?:media|documents)/[^\s"]+', Message.objects.get().html)
    for file in files:
        assert any(has_valid_signature(rf.get(url), get_file_key(file)) for url in urls)
        assert get_exposure(file) == "private"


def test_files_are_public_once_sent_even_if_the_page_is_withdrawn(issue, files, reader):
    campaign = prepare_campaign(issue=issue)
    assert {get_exposure(file) for file in files} == {"private"}
    create_approved_mailing(campaign)
    issue.unpublish()
    assert {get_exposure(file) for file in files} == {"unlisted"}


def test_default_picture_is_public_while_it_heads_a_live_issue(issue, newsletter):
    newsletter.picture = create_image()
    newsletter.save()
    assert get_exposure(newsletter.picture) == "unlisted"
    issue.unpublish()
    assert get_exposure(newsletter.picture) == "private"
