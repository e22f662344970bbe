"""Browser tests of the e-mail screens: accessibility, CSP compliance, desktop and mobile layouts."""

import pytest
from playwright.sync_api import expect

from cms.mail import services
from cms.mail.rendering import render_email
from tests.browser.conftest import NARROW

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def letter(live_server):
    link = f"{live_server.url}/compte/login/"
    rendered = render_email(
        "association/people/emails/invitation.html",
        {
            "invitation": {"first_name": "Éva", "last_name": "", "invited_by": "Hugo"},
            "roles": ["Formations"],
            "link": link,
        },
    )
    return services.queue_raw_email(
        kind="outbox.other",
        to="eva@chu.invalid",
        subject=rendered.subject,
        text=rendered.text,
        html=rendered.html,
        attachments=[services.AttachmentFile("ordre du jour.pdf", "application/pdf", b"%PDF")],
    )


def test_the_local_mailbox_is_accessible(page, letter, find_defects_at_both_widths):
    problems = []
    for url in ("/boite-locale/", f"/boite-locale/{letter.uuid}/"):
        page.goto(url)
        problems += find_defects_at_both_widths(page)
    # The message's own URL blocks all scripts, including axe.
    page.goto("about:blank")
    page.set_content(letter.html)
    problems += find_defects_at_both_widths(page)
    assert problems == []


def test_a_message_is_read_and_its_link_followed(open_page, letter):
    page = open_page(NARROW)
    page.goto("/boite-locale/")
    page.get_by_role("link", name="Rejoignez l’équipe du réseau").click()
    email_frame = page.frame_locator("iframe")
    expect(email_frame.get_by_role("heading", level=1)).to_have_text("Rejoignez l’équipe du réseau")
    with page.expect_popup() as popup:
        email_frame.get_by_role("link", name="Créer mon compte").click()
    expect(popup.value.get_by_role("heading", level=1)).to_be_visible()
