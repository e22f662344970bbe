"""Tests of the campaigns that collect signatures for a new version of a founding text."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse

from association.membership.joining.services import campaigns
from association.membership.joining.services.signing import SignatureLink
from association.membership.models import Membership, SignatureCampaign, SigningLink
from association.membership.services import memberships
from cms.mail.models import Message
from cms.requests import services
from cms.requests.kinds import get_kind
from cms.requests.sending import send_due_emails
from tests import factories
from tests.association.membership.application_helpers import get_emailed_link
from tests.clock import advance_clock
from tests.cms.backoffice.helpers import get_html
from tests.factories import today
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def make_represented_member(name, college=None, address=None):
    """Create a membership with a holder, whose e-mail address is `address` if one is given."""
    organisation = factories.OrganisationFactory(display_name=name)
    membership = factories.create_member(organisation, college)
    person = factories.create_person(first_name="Rep", last_name=name, email=address)
    factories.create_representative(person, organisation, start_on=today())
    return membership


@shared_fixture
def new_text():
    factories.create_founding_texts()
    return factories.FoundingTextFactory(
        kind="network_charter", version="2", adopted_on=today() - timedelta(days=10)
    )


@shared_fixture
def campaign(new_text):
    return SignatureCampaign.objects.create(
        text=new_text, due_on=today() + timedelta(days=30), message="L’article 4 change."
    )


@shared_fixture
def members(campaign):
    college = factories.CollegeFactory(name="Établissements")
    return [
        make_represented_member("Alpha", college, "alpha@essais.invalid"),
        make_represented_member("Beta", college, "beta@essais.invalid"),
        make_represented_member("Muette"),
    ]


def get_signing_path(membership):
    return SignatureLink(membership.signing_links.get(revoked_at=None)).path


def sign(membership):
    visitor = Client()
    url = get_signing_path(membership)
    texts = visitor.get(url).context["form"].initial["texts"]
    data = {"texts": texts, "signatory": "Rep Alpha", "capacity": "Directrice", "agreed": "on"}
    return visitor.post(url, data, follow=True)


def test_staff_create_preview_and_open_campaign(backoffice_client, new_text):
    make_represented_member("Alpha", address="alpha@essais.invalid")
    make_represented_member("Muette")
    deadline = today() + timedelta(days=30)
    data = {"text": new_text.pk, "due_on": f"{deadline:%d/%m/%Y}", "message": "L’article 4 change."}
    backoffice_client.post(reverse("signaturecampaign:add"), data)
    campaign = SignatureCampaign.objects.get()
    detail = get_html(backoffice_client.get(campaign.get_backoffice_url()))
    for expected in ("Destinataires", "alpha@essais.invalid", "par courrier", "En préparation"):
        assert expected in detail, expected
    assert not Message.objects.exists(), "a preview sends nothing"
    page = get_html(backoffice_client.get(reverse("signaturecampaign:ouvrir", args=[campaign.pk])))
    assert "Envoi d’un e-mail (vers la boîte locale)" in page
    assert "à prévenir par courrier" in page
    backoffice_client.post(reverse("signaturecampaign:ouvrir", args=[campaign.pk]))
    message = Message.objects.get(kind="membership.resignature")
    assert message.address == "alpha@essais.invalid"
    assert "L’article 4 change." in message.text


@pytest.mark.parametrize("is_refused", [True, False])
def test_second_campaign_for_a_text_waits_until_the_first_is_closed(backoffice_client, campaign, is_refused):
    SignatureCampaign.objects.update(closed_on=None if is_refused else today())
    data = {"text": campaign.text_id, "due_on": f"{campaign.due_on:%d/%m/%Y}"}
    page = backoffice_client.post(reverse("signaturecampaign:add"), data)
    assert (f'<a href="{campaign.get_backoffice_url()}">Ouvrez sa fiche</a>' in page.text) is is_refused
    assert SignatureCampaign.objects.count() == (1 if is_refused else 2)


def test_draft_campaign_is_not_its_own_duplicate(backoffice_client, campaign):
    data = {"text": campaign.text_id, "due_on": f"{campaign.due_on:%d/%m/%Y}", "message": "Corrigé."}
    backoffice_client.post(reverse("signaturecampaign:edit", args=[campaign.pk]), data)
    assert SignatureCampaign.objects.get().message == "Corrigé."


def test_member_signs_by_link_and_keeps_membership(campaign, members):
    campaigns.open_campaign(campaign=campaign, user=None)
    alpha = members[0]
    since = alpha.active_from
    page = get_html(sign(alpha))
    assert "Signature enregistrée" in page
    signature = alpha.signatures.get(text=campaign.text)
    assert (signature.signatory, signature.capacity) == ("Rep Alpha", "Directrice")
    assert signature.online.email == "alpha@essais.invalid"
    for membership in Membership.objects.filter(pk__in=[member.pk for member in members]):
        assert (membership.status, membership.active_from) == ("active", since)


def test_progress_page_shows_who_has_not_signed(backoffice_client, campaign, members):
    campaigns.open_campaign(campaign=campaign, user=None)
    sign(members[0])
    detail = get_html(backoffice_client.get(campaign.get_backoffice_url()))
    assert "1 sur 3" in detail and "Muette" in detail.rsplit("Suivi des réponses", 1)[1]
    assert "33" in detail.split("Ensemble")[1][:400]


def test_first_link_stays_valid_after_reminder(campaign, members):
    campaigns.open_campaign(campaign=campaign, user=None)
    first = get_emailed_link("membership.resignature", "beta@essais.invalid")
    advance_clock(timedelta(days=23))
    send_due_emails()
    for url in (first, get_emailed_link("requests.reminder", "beta@essais.invalid")):
        assert "Beta" in get_html(Client().get(url))
    assert members[1].signing_links.count() == 1


def test_a_paper_signature_counts_too(campaign, members):
    campaigns.open_campaign(campaign=campaign, user=None)
    memberships.sign_text(
        membership=members[1], text=campaign.text, signed_on=today(), signatory="B", capacity="C"
    )
    assert "autre moyen" in get_html(Client().get(get_signing_path(members[1])))


def test_closing_campaign_revokes_links_and_keeps_signatures(campaign, members):
    campaigns.open_campaign(campaign=campaign, user=None)
    beta_url = get_signing_path(members[1])
    sign(members[0])
    services.close(kind=get_kind(SigningLink), campaign=campaign)
    response = Client().get(beta_url)
    assert response.status_code == 404
    assert response["X-Robots-Tag"] == "noindex, noarchive" and "no-store" in response["Cache-Control"], (
        "the key was good once"
    )
    assert Client().post(beta_url).status_code == 404
    assert members[0].signatures.filter(text=campaign.text).exists()


def test_open_campaign_cannot_be_edited(backoffice_client, campaign, members):
    campaigns.open_campaign(campaign=campaign, user=None)
    later = today() + timedelta(days=90)
    data = {"text": campaign.text_id, "due_on": f"{later:%d/%m/%Y}", "message": "Autre chose"}
    page = backoffice_client.post(reverse("signaturecampaign:edit", args=[campaign.pk]), data)
    assert "n’est plus modifiable" in get_html(page)
    campaign.refresh_from_db()
    assert campaign.message == "L’article 4 change."
