"""Tests of the newsletter admin views: recipient explanations, preferences, results, rates and crises."""

import pytest
from django.urls import reverse
from django.utils import timezone

from association.involvements.asking import NOW
from association.people.services.consents import record_consent
from association.privacy.services.erasure import erase_person
from cms.backoffice.roles import Role
from cms.mail.sender import drain
from cms.site.traffic.models import Downloads
from newsletter.audiences.models import Contact, SubscriptionPreference, Suppression
from newsletter.audiences.services.preferences import record_preference
from newsletter.audiences.services.recipients import NO_ADDRESS, get_recipients
from newsletter.issues.models import IssuePage, Newsletter
from newsletter.sending.mail_queue import newsletter_queue
from newsletter.sending.models import Campaign, Delivery, RateLimit
from newsletter.sending.services.bounce_suppression import record_delivery_bounce
from newsletter.sending.services.preparing import prepare_campaign
from newsletter.sending.services.results import get_campaign_results
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.factories import UserFactory
from tests.newsletter.audiences import factories as audience_factories
from tests.newsletter.conftest import create_approved_mailing, create_press_contacts
from tests.newsletter.footer_tokens import make_recipient_token
from tests.newsletter.saved_lists import NOBODY, build_list, find_recipients, get_sender, having
from tests.public_site import publish

pytestmark = pytest.mark.django_db


@pytest.fixture
def sent(issue, reader, sink):
    campaign = create_approved_mailing(prepare_campaign(issue=issue))
    drain(newsletter_queue)
    return campaign


def test_newsletter_detail_page_counts_subscribers(manager_client, newsletter, reader):
    facts = dict(manager_client.get(newsletter.get_backoffice_url()).context["sections"][0].rows)
    assert facts["Abonnés"] == "1"


def test_staff_record_preference_given_by_phone(staff_client, newsletter, reader):
    secretary = staff_client(Role.NETWORK_ADMINISTRATOR)
    url = reverse("newsletter_record_request", args=["personne", reader.pk])
    assert url in secretary.get(reader.get_backoffice_url()).text
    data = {"newsletter": newsletter.pk, "is_subscribed": "non", "evidence": "Appel du 12 mars"}
    assert "la demande est enregistrée" in secretary.post(url, data, follow=True).text
    assert [recipient.exclusion_reason for recipient in get_recipients(newsletter)] == [
        "désinscription de cette newsletter"
    ]
    preference = SubscriptionPreference.objects.first()
    assert (preference.source, preference.proof) == ("staff", {"evidence": "Appel du 12 mars"})
    refused = secretary.post(url, data | {"newsletter": "toutes", "is_subscribed": "oui"})
    assert "choisissez une seule newsletter" in refused.text
    assert secretary.get(reverse("newsletter_record_request", args=["organisation", 1])).status_code == 404


def test_withdrawn_consent_excludes_until_resubscription(newsletter, reader):
    user = UserFactory()
    record_consent(person=reader, purpose="newsletters", given=False, source="paper", user=user)
    assert [recipient.exclusion_reason for recipient in get_recipients(newsletter)] == [
        "désinscription de cette newsletter"
    ]
    record_preference(
        subscriber=reader,
        newsletter=newsletter,
        is_subscribed=True,
        source=SubscriptionPreference.Source.SPACE,
    )
    assert [recipient.exclusion_reason for recipient in get_recipients(newsletter)] == [""]


def test_global_opt_out_survives_erasure_and_reimport(newsletter, reader):
    SubscriptionPreference.objects.all().delete()
    record_consent(person=reader, purpose="newsletters", given=False, source="space")
    erase_person(person=reader)
    Contact.objects.create(address="anne@exemple.invalid", kind="press", source="Exercice")
    assert [
        recipient.exclusion_reason
        for recipient in find_recipients(newsletter, build_list(NOBODY, contacts=["press"]))
    ] != [""]
    assert Suppression.objects.get().reason == "objection"


def test_opt_out_after_preparation_prevents_delivery(issue, reader, sink):
    campaign = prepare_campaign(issue=issue)
    record_consent(person=reader, purpose="newsletters", given=False, source="space")
    create_approved_mailing(campaign)
    drain(newsletter_queue)
    assert sink.taken == []
    assert Delivery.objects.get().reason == "Désinscription depuis la préparation de l’envoi."


def test_global_opt_in_suffices_for_consent_based_newsletter(newsletter, reader):
    Newsletter.objects.update(legal_basis="consent")
    newsletter.refresh_from_db()
    willing = factories.create_person(email="paul@exemple.invalid")
    other = factories.create_person(email="lou@exemple.invalid")
    record_consent(person=willing, purpose="newsletters", given=True, source="space")
    record_consent(person=other, purpose="surveys", given=True, source="space")
    consenting = build_list(having("consent", "newsletters", "surveys", qualifier="purpose", period=NOW))
    exclusions = {
        recipient.address: recipient.exclusion_reason for recipient in find_recipients(newsletter, consenting)
    }
    assert exclusions["paul@exemple.invalid"] == ""
    assert "pas d’abonnement" in exclusions["lou@exemple.invalid"]


def test_mailing_results_are_displayed_and_exported(manager_client, sent, reader, newsletter):
    record_delivery_bounce(delivery=Delivery.objects.get().pk, kind="full", status="5.2.2")
    record_preference(
        subscriber=reader,
        newsletter=newsletter,
        is_subscribed=False,
        source=SubscriptionPreference.Source.ONE_CLICK,
    )
    record_delivery_bounce(delivery=Delivery.objects.get().pk, kind="policy", status="5.7.1")
    Downloads.objects.create(
        kind="links", object_id=sent.links.first().pk, month=timezone.localdate(), count=42
    )
    page = manager_client.get(reverse("newsletter_results")).text
    assert "Tout change en mars" in page
    for figure in ("42", "1"):
        assert f'<td class="bo-number">{figure}</td>' in page
    response = manager_client.get(reverse("newsletter_results"), {"export": "csv", "lettre": newsletter.pk})
    line = b"".join(response.streaming_content).decode("utf-8-sig").splitlines()[1]
    assert line.split(";")[4:] == ["0", "0", "1", "0", "0", "1", "42", "0"]
    assert manager_client.get(reverse("newsletter_results"), {"export": "doc"}).status_code == 400


def test_global_opt_out_is_attributed_to_last_mailing_received(sent, reader, issue, newsletter):
    record_preference(
        subscriber=reader, newsletter=None, is_subscribed=False, source=SubscriptionPreference.Source.LINK
    )
    assert get_campaign_results([sent])[sent.pk].opt_outs == 1
    april = publish(issue.get_parent(), IssuePage(title="Avril", slug="avril", newsletter=newsletter))
    now = timezone.now()
    later = Campaign.objects.create(issue=april, state="sent", approved_at=now, prepared_at=now)
    record_preference(
        subscriber=factories.create_person(),
        newsletter=newsletter,
        is_subscribed=False,
        source=SubscriptionPreference.Source.STAFF,
    )
    assert [get_campaign_results([campaign])[campaign.pk].opt_outs for campaign in (sent, later)] == [1, 1]


def test_rate_limit_form_rejects_duplicate_domain_and_zero_rate(manager_client):
    add = reverse("ratelimit:add")
    manager_client.post(add, {"domains": "Orange.fr, wanadoo.fr", "per_minute": 60})
    assert RateLimit.objects.get().domain_list == ["orange.fr", "wanadoo.fr"]
    assert (
        "Domaines déjà soumis à une autre limite"
        in manager_client.post(add, {"domains": "wanadoo.fr", "per_minute": 5}).text
    )
    assert manager_client.post(add, {"domains": "free.fr", "per_minute": 0}).status_code == 200
    assert RateLimit.objects.count() == 1


def test_address_can_be_suppressed_from_list_view(manager_client):
    assert reverse("suppression:suppress") in manager_client.get(reverse("suppression:index")).text
    data = {"address": "Anne@exemple.invalid", "reason": "objection", "evidence": "Courrier du 3 mars"}
    response = manager_client.post(reverse("suppression:suppress"), data, follow=True)
    assert "« Anne@exemple.invalid » ne recevra plus de newsletter." in response.text
    assert Suppression.objects.get().evidence == "Courrier du 3 mars"


def test_excluded_people_are_counted_once_and_listed_by_reason(manager_client, issue, press):
    create_press_contacts("jean@presse.invalid")
    campaign = prepare_campaign(issue=issue, saved_lists=[press], user=get_sender())
    excluded = {"campaign": campaign, "state": Delivery.State.EXCLUDED, "reason": NO_ADDRESS}
    Delivery.objects.bulk_create(
        Delivery(**excluded, values={"nom": name}) for name in ("Anne Noël", "Luc Petit")
    )
    page = get_html(manager_client.get(campaign.get_backoffice_url()))
    assert page.count("2 exclus : pas d’adresse e-mail</h3>") == 1
    assert "Anne Noël" in page and "Luc Petit" in page


@pytest.mark.parametrize("make", [audience_factories.create_person, audience_factories.create_contact])
def test_footer_pages_show_the_masked_address(client, site, newsletter, make):
    token = make_recipient_token(make("claire.durand"), newsletter)
    for url in (f"/lettre/choix/{token}/", f"/lettre/stop/{token}/"):
        for response in (client.get(url), client.post(url, follow=True)):
            assert "c•••.d•••@c•••.invalid" in response.text
            assert "durand" not in response.text
