"""Tests of successive issues: no news is lost, issues can be copied, and missed recipients are reached."""

import pytest
from django.urls import reverse

from cms.core.errors import BusinessRuleError
from cms.mail.sender import drain
from newsletter.audiences.models import Contact
from newsletter.issues import services
from newsletter.issues.email import render_issue_email
from newsletter.issues.models import IssuePage
from newsletter.issues.preflight import run_preflight_checks
from newsletter.sending.mail_queue import newsletter_queue
from newsletter.sending.services.past_campaigns import (
    get_latest_campaign_per_audience,
)
from newsletter.sending.services.preparing import prepare_campaign
from tests.factories import UserFactory
from tests.newsletter.conftest import (
    add_news,
    build_page_item,
    create_approved_mailing,
    create_press_contacts,
)
from tests.newsletter.saved_lists import NOBODY, create_list, get_sender
from tests.public_site import create_image, publish
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@pytest.fixture
def press(press):
    """Create the press list with five contacts."""
    create_press_contacts(*(f"p{number}@presse.invalid" for number in range(5)))
    return press


@shared_fixture
def partners():
    """Create the partners list with one contact."""
    Contact.objects.create(address="ars@exemple.invalid", kind="partner", source="Convention")
    return create_list(NOBODY, name="Partenaires", contacts=["partner"])


def sent(issue, *saved_lists):
    campaign = create_approved_mailing(
        prepare_campaign(issue=issue, saved_lists=saved_lists, user=get_sender())
    )
    drain(newsletter_queue)
    campaign.refresh_from_db()
    assert campaign.state == "sent"
    return campaign


def issue_about(site, newsletter, title, *pages):
    issue = IssuePage(title=title, newsletter=newsletter, preheader="À lire", slug=title.lower())
    issue.body = [("editorial", {"title": "", "text": "<p>Bonjour.</p>", "signature": ""})]
    if pages:
        issue.body.append(("picks", {"title": "À lire", "picks": [build_page_item(page) for page in pages]}))
    return publish(site.newsletter_index, issue)


def test_news_stays_suggested_until_sent_to_the_chosen_audience(
    site, newsletter, issue, press, partners, sink, manager_client
):
    sent(issue, press)
    scanner = add_news(site, "Un nouveau scanner")
    fund = add_news(site, "Un appel à projets")
    sent(issue_about(site, newsletter, "Partenaires", fund), partners)
    sent(issue_about(site, newsletter, "Urgent"), press)
    april = services.create_issue(newsletter=newsletter, title="Avril")
    assert {url.pk for url in services.find_new_content(april).pages} == {scanner.pk, fund.pk}

    url = reverse("issue_new_content", args=[april.pk])
    may = services.create_issue(newsletter=newsletter, title="Mai")
    services.add_content(issue=may, pages=[scanner], courses=[], user=UserFactory())
    text = manager_client.get(url).text
    assert "Un appel à projets (paru dans" in text
    assert "Un nouveau scanner (déjà dans le brouillon" in text
    to_partners = next(
        campaign
        for campaign in get_latest_campaign_per_audience(newsletter)
        if campaign.audience == "Partenaires"
    )
    for_partners = manager_client.get(url, {"lecteurs": to_partners.pk}).text
    assert "Un appel à projets" not in for_partners
    since_2020 = manager_client.get(url, {"depuis": "2020-01-01"}).text
    assert "Un nouveau scanner" in since_2020
    assert "Le service déménage" not in since_2020, "these readers had it"


def test_issue_sent_to_several_groups_reaches_nobody_twice(issue, press, partners, sink, manager_client):
    sent(issue, press)
    with pytest.raises(BusinessRuleError, match="ont déjà reçu ce numéro"):
        prepare_campaign(issue=issue, saved_lists=[press], user=get_sender())
    create_press_contacts("nouvelle@presse.invalid")
    url = reverse("issue_send", args=[issue.pk], query={"recipients": [press.pk, partners.pk]})
    assert "Exclus, numéro déjà reçu" in manager_client.get(url).text
    response = manager_client.post(url, follow=True)
    campaign = issue.campaigns.first()
    queued = campaign.deliveries.filter(state="queued").values_list("address", flat=True)
    assert set(queued) == {"nouvelle@presse.invalid", "ars@exemple.invalid"}
    assert "Partenaires, Presse" in response.text


def test_duplicated_issue_flags_content_already_sent(manager_client, issue):
    url = reverse("issue_duplicate", args=[issue.pk])
    assert url in manager_client.get(reverse("wagtailadmin_pages:edit", args=[issue.pk])).text
    manager_client.post(url, {"title": "Tout change en avril", "keeps_featured": "on"})
    copy = IssuePage.objects.get(title="Tout change en avril")
    assert (copy.live, copy.number, copy.preheader) == (False, issue.number + 1, "")
    assert [block.block_type for block in copy.body] == ["editorial", "picks"]
    findings = {finding.text: finding.field for finding in run_preflight_checks(copy)}
    assert (
        findings["Il manque le texte d’aperçu, affiché à côté de l’objet dans la boîte de réception."]
        == "preheader"
    )
    assert "« Le service déménage » était déjà dans « Tout change en mars »." in findings


def test_next_issue_starts_from_template_and_inserts_news_in_place(manager_client, site, newsletter, issue):
    blocks = [*issue.body.raw_data, {"type": "divider", "value": None}]
    issue.body = issue.body.stream_block.to_python(blocks)
    issue.save_revision().publish()
    manager_client.post(reverse("issue_save_as_template", args=[issue.pk]))
    fresh = add_news(site, "Un nouveau scanner")
    detail_page = manager_client.get(newsletter.get_backoffice_url()).text
    create_url = f"{reverse('issue_create')}?lettre={newsletter.pk}"
    assert create_url in detail_page
    wagtail_add_url = reverse(
        "wagtailadmin_pages:add", args=["issues", "issuepage", site.newsletter_index.pk]
    )
    assert manager_client.get(wagtail_add_url).url == reverse("issue_create")
    manager_client.post(create_url, {"newsletter": newsletter.pk, "title": "Avril"})
    april = IssuePage.objects.get(title="Avril")
    services.add_content(issue=april, pages=[fresh], courses=[], user=None)
    greeting, picks, divider = IssuePage.objects.get(pk=april.pk).get_latest_revision_as_object().body
    assert "[[salutation]]" in greeting.value["text"].source
    assert [item["page"].pk for item in picks.value["picks"]] == [fresh.pk]
    assert divider.block_type == "divider"
    april.locked = True
    april.locked_by = UserFactory()
    with pytest.raises(BusinessRuleError, match="verrouillé"):
        services.add_content(issue=april, pages=[fresh], courses=[], user=UserFactory())


def test_autosave_does_not_increment_issue_number(newsletter, issue):
    april = services.create_issue(newsletter=newsletter, title="Avril")
    services.create_issue(newsletter=newsletter, title="Mai")
    for _ in range(3):
        april.number = None
        april.full_clean(exclude=["preheader"])
    assert (issue.number, april.number) == (1, 2)


def test_issue_uses_pattern_colour_and_image_of_its_newsletter(newsletter, issue):
    newsletter.picture = create_image("Le port au matin")
    newsletter.save()
    issue.refresh_from_db()
    html = render_issue_email(issue).html
    assert "mesh-mail" in html
    assert 'bgcolor="#0b6e6e"' in html or "background:#0b6e6e" in html
    assert "Le port au matin" in html
