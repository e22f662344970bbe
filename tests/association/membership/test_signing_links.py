"""Tests of signing links, which are valid only while their recipient represents the member."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from association.membership.joining.services import campaigns, signing
from association.membership.joining.services.signing import SignatureLink
from association.membership.models import SignatureCampaign, SigningLink
from association.membership.representatives.models import Representative
from association.membership.representatives.services import representatives
from association.membership.services import memberships
from association.merging.services.merging import merge
from association.people.models import Person, PersonEmail
from association.people.services.emails import add_email
from association.privacy.services.erasure import erase_person
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from cms.requests import services
from cms.requests.kinds import get_kind
from cms.requests.sending import get_owed_answers, send_due_emails
from tests import factories
from tests.association.membership.application_helpers import get_emailed_link
from tests.cms.backoffice.helpers import get_html
from tests.factories import today
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

ANNE = "anne@essais.invalid"
BRUNO = "bruno@essais.invalid"
LAST_WEEK = timedelta(days=7)


@shared_fixture
def anne():
    return factories.create_person(first_name="Anne", last_name="Ancienne", email=ANNE)


@shared_fixture
def bruno():
    return factories.create_person(first_name="Bruno", last_name="Nouveau", email=BRUNO)


@shared_fixture
def holder(anne):
    """Anne has been the holder of a member for a month."""
    return factories.create_representative(
        anne, factories.create_member().organisation, start_on=today() - timedelta(days=30)
    )


@shared_fixture
def membership(holder):
    return holder.organisation.memberships.get()


@shared_fixture
def campaign(membership):
    """A campaign asking every member to sign a new charter; Anne was e-mailed last week."""
    text = factories.FoundingTextFactory(
        kind="network_charter", version="2", adopted_on=today() - timedelta(days=10)
    )
    campaign = SignatureCampaign.objects.create(text=text, due_on=today() + timedelta(days=30))
    campaigns.open_campaign(campaign=campaign, user=None)
    SigningLink.objects.update(sent_at=timezone.now() - LAST_WEEK)
    campaign.refresh_from_db()
    return campaign


def get_link_path(link):
    return SignatureLink(link, sent_to=link.email).path


def get_signing_form_data(link):
    """Open the signing page and return the data that a visitor would post."""
    page = Client().get(get_link_path(link))
    texts = page.context["form"].initial["texts"]
    return {"texts": texts, "signatory": "Anne Ancienne", "capacity": "Directrice", "agreed": "on"}


def assert_link_signs_nothing(link, sent, membership):
    """Post a form opened earlier and check that it is refused with a message."""
    before = membership.signatures.count()
    page = Client().post(get_link_path(link), sent, follow=True)
    text = get_html(page)
    assert "Signature enregistrée" not in text
    assert "n’est plus valable" in text or "ne représente plus l’organisation" in text
    assert membership.signatures.count() == before
    assert Client().get(get_link_path(link)).status_code == 404


def test_next_reminder_sends_new_holder_their_own_link(holder, bruno, membership, campaign):
    representatives.replace(row=holder, person=bruno, on=today())
    assert services.remind(kind=get_kind(SigningLink), campaign=campaign) == 1
    send_due_emails()
    link = membership.signing_links.get(revoked_at=None)
    assert (link.person, link.email) == (bruno, BRUNO)
    assert "Rappel" not in Message.objects.get(address=BRUNO).subject, "it is the first Bruno reads of it"
    assert Client().get(get_emailed_link("membership.resignature", BRUNO)).status_code == 200
    assert Client().get(get_emailed_link("membership.resignature", ANNE)).status_code == 404


def test_new_holder_signs_in_their_own_name_before_any_email(holder, bruno, membership, campaign):
    link = membership.signing_links.get()
    data = get_signing_form_data(link)
    representatives.replace(row=holder, person=bruno, on=today())
    [answer] = get_owed_answers(bruno)
    assert "Signature enregistrée" in get_html(Client().post(answer.path, data, follow=True))
    assert membership.signatures.get(text=campaign.text).online.email == BRUNO
    assert Client().get(get_link_path(link)).status_code == 404


def test_link_to_unverified_email_is_revoked_once_a_trusted_one_is_known(anne, membership, campaign):
    link = membership.signing_links.get()
    anne.emails.filter(address=ANNE).update(source=PersonEmail.FROM_APPLICATION, verified_at=None)
    data = get_signing_form_data(link)
    add_email(person=anne, address="anne@ailleurs.invalid", user=None)
    assert_link_signs_nothing(link, data, membership)


def test_link_to_mistaken_organisation_email_is_revoked(membership, holder):
    organisation = membership.organisation
    organisation.email = "faute@ailleurs.invalid"
    organisation.save()
    representatives.end(row=holder, on=today())
    text = factories.FoundingTextFactory(kind="network_charter", version="3", adopted_on=today())
    campaign = SignatureCampaign.objects.create(text=text, due_on=today() + timedelta(days=30))
    campaigns.open_campaign(campaign=campaign, user=None)
    link = membership.signing_links.get()
    data = get_signing_form_data(link)
    organisation.email = "juste@essais.invalid"
    organisation.save()
    assert_link_signs_nothing(link, data, membership)


def deleted(holder, bruno):
    holder.delete()
    holder.person.delete()


#: The ways in which Anne can stop representing the member.
ENDS = {
    "replaced": lambda holder, bruno: representatives.replace(row=holder, person=bruno, on=today()),
    "ended": lambda holder, bruno: representatives.end(row=holder, on=today()),
    "mended": lambda holder, bruno: representatives.correct(row=holder, end_on=today()),
    "erased": lambda holder, bruno: erase_person(person=holder.person, user=None),
    "deleted": deleted,
}


@pytest.mark.parametrize("end", ENDS)
def test_link_is_revoked_when_recipient_stops_representing_member(holder, bruno, membership, campaign, end):
    link = membership.signing_links.get()
    data = get_signing_form_data(link)
    ENDS[end](holder, bruno)
    assert_link_signs_nothing(link, data, membership)
    link.refresh_from_db()
    assert link.revoked_at or end == "deleted"
    assert (link.person is None) == (end in ("erased", "deleted"))


def test_link_stays_valid_until_mandate_end_date(holder, membership, campaign):
    link = membership.signing_links.get()
    data = get_signing_form_data(link)
    tomorrow = today() + timedelta(days=1)
    representatives.end(row=holder, on=tomorrow)
    assert Client().get(get_link_path(link)).status_code == 200
    # The end date arrives without any job having run.
    Representative.objects.filter(pk=holder.pk).update(end_on=today())
    text = [campaign.text]
    with pytest.raises(BusinessRuleError, match="ne représente plus l’organisation"):
        signing.sign_online(link=link, texts=text, signatory="Anne", capacity="Directrice")
    assert_link_signs_nothing(link, data, membership)


def test_a_deputy_who_becomes_holder_still_signs(holder, bruno, membership, campaign):
    factories.create_representative(bruno, membership.organisation, "deputy")
    SigningLink.objects.update(person=bruno, email=BRUNO)
    link = membership.signing_links.get()
    representatives.replace(row=holder, person=bruno, on=today())
    data = get_signing_form_data(link)
    assert "Signature enregistrée" in get_html(Client().post(get_link_path(link), data, follow=True))


def test_signed_page_stays_available_after_mandate(holder, bruno, membership, campaign):
    link = membership.signing_links.get()
    Client().post(get_link_path(link), get_signing_form_data(link))
    representatives.replace(row=holder, person=bruno, on=today())
    assert "Signature enregistrée" in get_html(Client().get(get_link_path(link)))


def test_merged_duplicate_representative_signs_once(anne, membership, campaign):
    duplicate = factories.create_person(first_name="Anne", last_name="Ancienne")
    link = membership.signing_links.get()
    data = get_signing_form_data(link)
    merge(model=Person, survivor_id=duplicate.pk, absorbed_id=anne.pk, user=factories.UserFactory())
    link.refresh_from_db()
    assert link.person == duplicate
    assert "Signature enregistrée" in get_html(Client().post(get_link_path(link), data, follow=True))
    assert membership.signatures.filter(text=campaign.text).count() == 1


def test_clicking_twice_signs_once(membership, campaign):
    link = membership.signing_links.get()
    data = get_signing_form_data(link)
    for _ in range(2):
        assert "Signature enregistrée" in get_html(Client().post(get_link_path(link), data, follow=True))
    assert membership.signatures.filter(text=campaign.text).count() == 1
    with pytest.raises(BusinessRuleError, match="déjà signé"):
        signing.sign_online(link=link, texts=[campaign.text], signatory="Anne", capacity="Directrice")


def test_admission_link_is_revoked_when_mandate_ends(anne):
    texts = factories.create_founding_texts()
    membership = memberships.admit(membership=factories.create_candidate(), on=today(), decision="CA du jour")
    holder = factories.create_representative(anne, membership.organisation)
    link = signing.send_signing_link(membership=membership)
    data = get_signing_form_data(link)
    representatives.end(row=holder, on=today())
    assert_link_signs_nothing(link, data, membership)
    assert len(signing.get_unsigned_texts(membership)) == len(texts)
