"""Tests of sending from the editor of an issue, of its publication when it leaves, and of click counts."""

import email
import re
from datetime import timedelta
from email import policy

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from association.people.services.consents import record_consent
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from cms.mail.sender import drain
from cms.site.traffic.figures import get_monthly_totals, get_year_period
from cms.site.traffic.tasks import load_traffic_counts
from newsletter.audiences.models import Contact
from newsletter.audiences.services.subscribing import confirm_subscription
from newsletter.issues.editor_actions import EDITOR_ACTIONS
from newsletter.issues.email import render_issue_email
from newsletter.issues.models import IssuePage, Newsletter
from newsletter.issues.services import add_content, duplicate_issue
from newsletter.sending.backoffice.issue_editor import SendingForm
from newsletter.sending.mail_queue import newsletter_queue
from newsletter.sending.models import Campaign
from newsletter.sending.rules import MIN_SIZE_FOR_FIRST_BATCH, CampaignAction
from newsletter.sending.services.campaign_actions import (
    apply_campaign_action,
    send_issue,
    start_due_campaigns,
)
from newsletter.sending.services.results import get_campaign_results
from newsletter.sending.templatetags.issue_sending import issue_sending
from newsletter.sending.tracked_links import get_links_with_clicks, store_links
from tests.clock import advance_clock
from tests.cms.backoffice.helpers import get_html
from tests.cms.forms.helpers import read_form
from tests.cms.site.traffic.conftest import FIREFOX
from tests.newsletter.audiences.factories import create_contact, create_preference
from tests.newsletter.conftest import create_press_contacts
from tests.newsletter.saved_lists import get_sender
from tests.public_site import create_image
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def draft(issue):
    create_press_contacts("lea@presse.invalid", "luc@presse.invalid")
    return correct(duplicate_issue(issue=issue, title="Avril", keeps_featured=True), preheader="À lire")


@shared_fixture
def scheduled(draft, press):
    return send_issue(
        issue=draft,
        saved_lists=[press],
        user=get_sender(),
        lists=["subscribers"],
        scheduled_at=timezone.now() + timedelta(days=5),
    )


def correct(issue, **changes):
    """Save a new draft of an issue, and return the reloaded page."""
    draft = IssuePage.objects.get(pk=issue.pk).get_latest_revision_as_object()
    for name, value in changes.items():
        setattr(draft, name, value)
    draft.save_revision()
    return IssuePage.objects.get(pk=issue.pk)


def press_button(client, issue, button, **fields):
    """Submit the editor of an issue with one of the buttons of its sending panel."""
    data = {
        "title": issue.title, "slug": issue.slug, "newsletter": issue.newsletter_id, "preheader": "À lire",
        "body-count": 1, "body-0-type": "divider", "body-0-order": 0, "body-0-deleted": "",
    }  # fmt: skip
    url = reverse("wagtailadmin_pages:edit", args=[issue.pk])
    return client.post(url, data | {"sending_action": button} | fields, follow=True)


def read(raw):
    return email.message_from_bytes(raw, policy=policy.default)


def test_scheduled_issue_is_published_and_sent_as_last_corrected(draft, scheduled, sink):
    assert not correct(draft, title="Avril, corrigé").live
    assert start_due_campaigns(scheduled.scheduled_at) == 1
    assert drain(newsletter_queue) == 2
    assert (
        read(sink.taken[0])["Subject"] == IssuePage.objects.live().get(pk=draft.pk).title == "Avril, corrigé"
    )


def test_saving_a_draft_keeps_its_boxes_and_date_and_sends_nothing(staff_client, draft, press):
    client = staff_client(Role.NEWSLETTER_MANAGER)
    press_button(client, draft, "", recipients=[press.pk], scheduled_at="2040-03-01T09:00")
    shown = read_form(client.get(reverse("wagtailadmin_pages:edit", args=[draft.pk])), having="recipients")
    assert (shown["recipients"], shown["scheduled_at"]) == ([str(press.pk)], ["2040-03-01T09:00"])
    assert not Campaign.objects.exists()


def test_unfinished_correction_pauses_the_campaign_until_it_is_fixed(draft, scheduled, sink):
    correct(draft, preheader="[à compléter]")
    start_due_campaigns(scheduled.scheduled_at)
    assert "complétez" in Campaign.objects.get().pause_reason
    assert (drain(newsletter_queue), correct(draft, preheader="Fini").live) == (0, False)
    apply_campaign_action(campaign=scheduled, action=CampaignAction.RESUME)
    assert (drain(newsletter_queue), IssuePage.objects.get(pk=draft.pk).live) == (2, True)


def test_unexpected_error_at_departure_pauses_the_campaign(scheduled, monkeypatch):
    monkeypatch.setattr("newsletter.sending.services.campaign_actions.store_links", lambda campaign: 1 / 0)
    assert start_due_campaigns(scheduled.scheduled_at) == 1
    assert "erreur technique" in Campaign.objects.get().pause_reason
    assert not IssuePage.objects.get(pk=scheduled.issue_id).live


def test_issue_locked_by_a_colleague_is_not_sent(draft, press, create_staff_user):
    draft.locked = True
    draft.locked_by = create_staff_user(Role.COMMUNICATION_OFFICER)
    with pytest.raises(BusinessRuleError, match="verrouillé"):
        send_issue(issue=draft, saved_lists=[press], user=get_sender())


def test_new_schedule_replaces_the_earlier_one_unless_it_fails(draft, scheduled, press):
    with pytest.raises(BusinessRuleError, match="Personne ne recevrait"):
        send_issue(issue=draft)
    assert Campaign.objects.get().state == "scheduled"
    send_issue(issue=draft, saved_lists=[press], user=get_sender())
    assert list(Campaign.objects.values_list("state", flat=True)) == ["sending", "cancelled"]


def test_editor_who_may_not_send_can_neither_send_nor_change_a_scheduled_issue(
    client, create_staff_user, issue, draft, scheduled, news
):
    client.force_login(officer := create_staff_user(Role.EDITOR_IN_CHIEF))
    assert "est programmé" in press_button(client, draft, "", title="Détourné").text
    assert not IssuePage.objects.filter(draft_title="Détourné").exists()
    with pytest.raises(BusinessRuleError, match="est programmé"):
        add_content(issue=draft, pages=[news], courses=[], user=officer)
    assert "Envoyer un test" not in press_button(client, issue, "test", test_to="a@exemple.invalid").text
    assert not Message.objects.filter(kind="sending.trial").exists()


def test_communication_officer_tests_sends_and_cancels_without_seeing_addresses(staff_client, draft, press):
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    assert "Un test a été préparé" in press_button(officer, draft, "test", test_to="a@exemple.invalid").text
    create_preference(create_contact("reader"), draft.newsletter, True)
    confirmation = officer.get(f"/admin/lettres/{draft.pk}/envoi/?recipients={press.pk}").text
    assert "mais pas de les lire" in confirmation and "presse (" not in confirmation
    officer.post(f"/admin/lettres/{draft.pk}/envoi/?recipients=subscribers")
    campaign = Campaign.objects.get(state="sending")
    for path in ("", f"inspect/{campaign.pk}/", f"destinataires/{campaign.pk}/"):
        assert officer.get(f"/admin/campaign/{path}").status_code != 200
    assert officer.get(cancel_url := f"/admin/campaign/annuler/{campaign.pk}/").status_code == 200
    officer.post(cancel_url)
    assert Campaign.objects.get().state == "cancelled"


@pytest.mark.parametrize("url_name", [action.url_name for action in EDITOR_ACTIONS])
def test_action_button_saves_draft_then_opens_its_screen(manager_client, draft, url_name):
    editor = manager_client.get(reverse("wagtailadmin_pages:edit", args=[draft.pk])).text
    assert f'name="editor_action" value="{url_name}"' in editor
    response = press_button(manager_client, draft, "", editor_action=url_name, preheader="Tout juste saisi")
    assert response.redirect_chain == [(reverse(url_name, args=[draft.pk]), 302)]
    assert IssuePage.objects.get(pk=draft.pk).get_latest_revision_as_object().preheader == "Tout juste saisi"


def test_test_email_shows_unsaved_changes_and_keeps_the_audience(manager_client, draft, press):
    assert (
        "n’est pas une adresse" in press_button(manager_client, draft, "test", test_to="la directrice").text
    )
    page = press_button(
        manager_client,
        draft,
        "test",
        test_to="a@exemple.invalid; b@exemple.invalid",
        subject="Neuf",
        recipients=press.pk,
    ).text
    assert [message.subject for message in Message.objects.filter(kind="sending.trial")] == [
        "[Test] Neuf"
    ] * 2
    assert re.search(rf'name="recipients" value="{press.pk}"[^>]* checked', page)
    assert not re.search(r'value="subscribers"[^>]* checked', page)


def test_sending_is_confirmed_once_after_the_checks(manager_client, draft, press):
    create_preference(create_contact("subscriber", kind="reader"), draft.newsletter, True)
    unfinished = press_button(manager_client, draft, "send", preheader="[à compléter]", recipients=press.pk)
    assert re.search(r"ne peut pas encore partir\. [^<]*à compléter", unfinished.text)
    assert "à venir" in press_button(manager_client, draft, "send", scheduled_at="2020-01-01T09:00").text
    refusal = get_html(manager_client.post(reverse("issue_send", args=[draft.pk])))
    assert "Cochez au moins une case" in refusal
    assert "Modifier mes choix" in refusal
    confirmation = press_button(manager_client, draft, "send", preheader="", recipients=press.pk)
    assert "2 personnes recevront" in get_html(confirmation)
    assert not Campaign.objects.exists()
    for _ in range(2):
        manager_client.post(confirmation.redirect_chain[-1][0])
    assert Campaign.objects.get().state == "sending"
    assert Campaign.objects.get().audience == press.name
    assert Campaign.objects.get().deliveries.count() == 2


def test_boxes_start_from_the_schedule_and_offer_only_the_lists_of_the_newsletter(
    draft, press, rf, create_staff_user
):
    request = rf.get("/")
    request.user = create_staff_user(Role.NEWSLETTER_MANAGER)
    assert issue_sending(draft, request)["form"].initial["recipients"] == ["subscribers"]
    tomorrow = timezone.now() + timedelta(days=1)
    for lists in ([], ["subscribers"]):
        send_issue(issue=draft, saved_lists=[press], user=get_sender(), lists=lists, scheduled_at=tomorrow)
        assert issue_sending(draft, request)["form"].initial["recipients"] == [*lists, press.pk]
    assert SendingForm(
        {"recipients": ["subscribers"]}, newsletter=draft.newsletter, user=request.user
    ).is_valid()
    assert not SendingForm(
        {"recipients": ["network"]}, newsletter=draft.newsletter, user=request.user
    ).is_valid()


def test_recipients_are_those_of_the_hour_of_sending(scheduled, manager_client):
    assert "Établie au départ" in manager_client.get(scheduled.get_backoffice_url()).text
    confirm_subscription(newsletter=scheduled.issue.newsletter, address="abonne@exemple.invalid")
    create_press_contacts("eva@presse.invalid")
    Contact.objects.filter(address="luc@presse.invalid").update(kind="other")
    start_due_campaigns(scheduled.scheduled_at)
    queued = scheduled.deliveries.filter(state="queued").values_list("address", flat=True)
    assert set(queued) == {"abonne@exemple.invalid", "eva@presse.invalid", "lea@presse.invalid"}
    assert Campaign.objects.get().candidate_count == 3


def test_audience_that_has_grown_since_scheduling_gets_a_first_batch(scheduled):
    create_press_contacts(*(f"p{rank}@presse.invalid" for rank in range(MIN_SIZE_FOR_FIRST_BATCH)))
    start_due_campaigns(scheduled.scheduled_at)
    assert Campaign.objects.get().is_in_first_batch
    assert scheduled.deliveries.filter(is_in_first_batch=True).exists()


def test_campaign_whose_audience_has_emptied_is_paused_and_publishes_nothing(draft, scheduled):
    Contact.objects.update(kind="other")
    start_due_campaigns(scheduled.scheduled_at)
    assert "Personne ne recevrait" in Campaign.objects.get().pause_reason
    assert not IssuePage.objects.get(pk=draft.pk).live


def test_addresses_are_read_again_at_the_scheduled_time_and_after_a_pause(scheduled, sink):
    Contact.objects.filter(address="lea@presse.invalid").update(address="lea@radio.invalid")
    start_due_campaigns(scheduled.scheduled_at)
    assert scheduled.deliveries.filter(address="lea@radio.invalid").exists()
    apply_campaign_action(campaign=scheduled, action=CampaignAction.PAUSE)
    Contact.objects.filter(address="luc@presse.invalid").update(address="luc@radio.invalid")
    apply_campaign_action(campaign=scheduled, action=CampaignAction.RESUME)
    drain(newsletter_queue)
    assert sorted(read(raw)["To"] for raw in sink.taken) == ["lea@radio.invalid", "luc@radio.invalid"]


def test_label_of_a_tracked_link_keeps_its_exponent(scheduled):
    scheduled.html = '<a href="https://reseau.invalid/seuil/">Plaquettes sous 50 × 10<sup>9</sup>/L</a>'
    store_links(scheduled)
    assert scheduled.links.get().label == "Plaquettes sous 50 × 10⁹/L"


def test_clicks_are_counted_by_link_and_identify_nobody(draft, press, news, sink, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    campaign = send_issue(issue=draft, saved_lists=[press], user=get_sender())
    drain(newsletter_queue)
    first, second = (
        re.findall(r'/lettre/lien/[^"]+', read(raw).get_body(("html",)).get_content()) for raw in sink.taken
    )
    assert first == second
    for agent in (FIREFOX, FIREFOX, "Googlebot"):
        response = Client().get(f"{first[1]}?url=https://ailleurs.invalid", headers={"User-Agent": agent})
        assert response.url.endswith(news.url) and not response.cookies
    assert Client().get("/lettre/lien/inconnu/").status_code == 404
    advance_clock(timedelta(seconds=10))
    scanned = [campaign.links.create(key=f"key{rank}", url=news.full_url, label="Autre") for rank in range(4)]
    for rank, link in enumerate(scanned):
        url = reverse("newsletter_link", args=[link.key])
        Client().get(url, headers={"User-Agent": "Mozilla/5.0 Chrome/120"}, REMOTE_ADDR=f"192.0.2.{rank}")
    load_traffic_counts()
    assert not list(tmp_path.rglob("*.clicks"))
    assert get_campaign_results([campaign])[campaign.pk].scanner_clicks == 5
    clicks = {link.label: link.clicks for link in get_links_with_clicks([campaign])}
    assert clicks == {"Lire cette newsletter sur le site": 0, "Le service déménage": 2, "Autre": 0}
    assert not any(
        month.downloads for month in get_monthly_totals(get_year_period(timezone.localdate().year))
    )


def test_crisis_alert_has_direct_links_and_ignores_withdrawn_consent(issue, reader, sink):
    Newsletter.objects.update(is_for_crises=True)
    campaign = send_issue(issue=IssuePage.objects.get())
    record_consent(person=reader, purpose="newsletters", given=False, source="space")
    drain(newsletter_queue)
    assert (len(sink.taken), campaign.links.count()) == (1, 0)


def test_picture_block_is_in_the_email_and_on_the_page(client, issue):
    issue.body = [("picture", {"image": create_image("Le port au matin"), "caption": "Sète, en mars"})]
    issue.save_revision().publish()
    for html in (render_issue_email(issue).html, client.get(issue.url).text):
        assert "Le port au matin" in html and "Sète, en mars" in html
