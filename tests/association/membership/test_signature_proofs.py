"""Tests of the PDF proof of an online signature, available to staff and to the member's representatives."""

import pytest
from django.core.files.uploadedfile import TemporaryUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from association.membership.documents import render_signature_proof
from association.membership.joining.services import signing
from association.membership.models import OnlineSignature
from association.membership.representatives.services import representatives
from association.membership.services import memberships
from association.organisations.models import Organisation
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.factories import today
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def representing(organisation, address):
    """Create the organisation's holder, and return their signed-in client and their mandate."""
    person = factories.create_person(first_name="Anne", last_name="Relais", email=address)
    person.user = factories.UserFactory(email=address)
    person.save()
    mandate = factories.create_representative(person, organisation, start_on=today())
    browser = Client()
    browser.force_login(person.user)
    return browser, mandate


@shared_fixture
def membership():
    factories.create_founding_texts()
    organisation = factories.OrganisationFactory(display_name="Clinique des Essais", street="1 rue Neuve")
    return memberships.admit(
        membership=factories.create_candidate(organisation), on=today(), decision="CA du jour"
    )


@shared_fixture
def anne(membership):
    browser, _ = representing(membership.organisation, "anne@essais.invalid")
    return browser


@shared_fixture
def online(membership, anne):
    """Sign both texts through Anne's link and return the proof of the first."""
    link = signing.send_signing_link(membership=membership)
    signing.sign_online(
        link=link,
        texts=signing.get_unsigned_texts(membership),
        signatory="Anne Relais",
        capacity="Directrice",
    )
    return OnlineSignature.objects.order_by("pk").first()


def assert_proof_is_complete(response, online):
    assert response["Content-Type"] == "application/pdf"
    assert response["Content-Disposition"] == f'attachment; filename="preuve-{online.reference}.pdf"'
    document = parse_pdf(response.content)
    assert document.tagged
    assert document.title == "Preuve de signature"
    for expected in (
        "Clinique des Essais",
        "1 rue Neuve",
        "Convention constitutive, version 1",
        "Anne Relais, Directrice",
        "habilité à engager l’organisation",
        "anne@essais.invalid",
        f"{timezone.localtime(online.signed_at):%H:%M:%S}",
        online.reference,
    ):
        assert expected in document.words, expected


def test_signatory_reads_proof_from_mon_espace(anne, membership, online):
    url = reverse("espace_signature_proof", args=[online.pk])
    detail = get_html(anne.get(reverse("espace_organisation_detail", args=[membership.organisation_id])))
    assert url in detail
    assert_proof_is_complete(anne.get(url), online)


def test_proof_keeps_the_name_that_the_member_had_when_it_signed(anne, online):
    url = reverse("espace_signature_proof", args=[online.pk])
    given = anne.get(url).content
    Organisation.objects.update(display_name="Clinique rachetée")
    assert anne.get(url).content == given


def test_proof_mentions_signed_in_account_and_manual_copy(online):
    online.user = factories.UserFactory(first_name="Anne", last_name="Relais")
    online.save()
    online.signature.scan = "signatures/essai.pdf"
    online.signature.save()
    pdf = parse_pdf(render_signature_proof(online))
    assert f"Compte connecté : {online.user}" in pdf.words
    assert "versé au dossier" in pdf.words


def test_representative_of_another_member_cannot_read_proof(membership, online):
    proof_url = reverse("espace_signature_proof", args=[online.pk])
    stranger, _ = representing(factories.create_member().organisation, "autre@ailleurs.invalid")
    assert stranger.get(proof_url).status_code == 404


def test_proof_is_unavailable_after_mandate_ends(membership, online):
    mandate = membership.organisation.representatives.get()
    browser = Client()
    browser.force_login(mandate.person.user)
    mandate.start_on = today() - timezone.timedelta(days=9)
    mandate.save()
    representatives.end(row=mandate, on=today())
    assert browser.get(reverse("espace_signature_proof", args=[online.pk])).status_code == 404


def test_a_large_scan_is_kept_with_both_signatures(membership, anne):
    """Django stores an upload of this size in a temporary file, which the first signature moves."""
    link = signing.send_signing_link(membership=membership)
    texts = signing.get_unsigned_texts(membership)
    with TemporaryUploadedFile("signee.pdf", "application/pdf", 0, None) as scan:
        scan.write(b"%PDF-1.4 signed")
        scan.seek(0)
        signatures = signing.sign_online(
            link=link, texts=texts, signatory="Anne Relais", capacity="Directrice", scan=scan
        )
    for signature in signatures:
        with signature.scan.open() as stored_file:
            assert stored_file.read() == b"%PDF-1.4 signed"
