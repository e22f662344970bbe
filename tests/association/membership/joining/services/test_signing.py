"""Tests of who gets a signing link, and of what it signs."""

import pytest
from django.utils import timezone

from association.membership.joining.services import signing
from association.membership.models import Membership, SigningLink
from association.people.models import PersonEmail
from association.people.recipients import Recipient
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.rows import ago
from tests.association.membership.rows import (
    create_application,
    create_contact,
    create_link,
    create_membership,
    create_term,
    reload,
)
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
ANNE = "anne@ch.invalid"
DESK = "accueil@ch.invalid"


@shared_fixture
def texts():
    return factories.create_founding_texts()


@shared_fixture
def admitted(texts):
    return create_membership("admitted", email=DESK)


@shared_fixture
def anne(admitted):
    return create_term(admitted.organisation, ANNE).person


def sign(link, texts):
    return signing.sign_online(link=link, texts=texts, signatory="Anne Roux", capacity="Directrice")


def test_link_goes_to_the_holder_else_a_deputy_else_the_confirmed_applicant_else_the_organisation(admitted):
    def get_address():
        return signing.get_signing_recipient(reload(admitted)).address

    application = create_application("unconfirmed", membership=admitted)
    assert get_address() == DESK
    application.confirmed_at = timezone.now()
    application.save()
    assert get_address() == application.contact_email
    create_term(admitted.organisation, "paul@ch.invalid", "deputy")
    assert get_address() == "paul@ch.invalid"
    create_term(admitted.organisation, ANNE)
    create_term(factories.OrganisationFactory(), "autre@ch.invalid")
    assert list(signing.get_signing_recipients([admitted.organisation])) == [admitted.organisation_id]
    assert get_address() == ANNE


def test_applicant_gets_the_link_of_an_organisation_that_has_no_address():
    application = create_application("accepted", membership=create_membership("admitted"))
    assert signing.get_signing_recipient(application.membership).address == application.contact_email


def test_required_texts_are_the_latest_versions_adopted_by_a_day(texts):
    new = factories.FoundingTextFactory(version="2", adopted_on=ago(0))
    factories.FoundingTextFactory(kind="statutes")
    assert (signing.get_required_texts(), signing.get_required_texts(ago(1))) == ([new, texts[1]], texts)


def test_new_link_revokes_the_earlier_one_of_the_admission_and_the_copy_does_not_sign(admitted, anne, texts):
    create_contact(admitted.organisation, role="correspondent", email=DESK)
    earlier = create_link(admitted)
    revoked = create_link(admitted, revoked_at=timezone.now())
    of_campaign = create_link(admitted, campaign=texts[0].campaigns.create(due_on=ago(0)))
    with record_effects() as effects:
        link = signing.send_signing_link(membership=admitted)
    assert set(SigningLink.objects.filter(revoked_at=None)) == {link, of_campaign}
    assert reload(earlier).revoked_at > reload(revoked).revoked_at == revoked.revoked_at
    assert (link.person, link.expires_on, effects.actions) == (
        anne,
        ago(-90),
        ["membership.send_signing_link"],
    )
    assert effects.emails == [("membership.copy", DESK), ("membership.signing_link", ANNE)]
    assert ["/adherer/" in message.text for message in effects.messages] == [True, False]


def test_link_is_sent_only_to_an_admitted_organisation_that_has_an_address_and_a_text_to_sign(
    admitted, texts
):
    for text in texts:
        admitted.signatures.create(text=text, signed_on=ago(0))
    for membership, message in (
        (Membership(status="active"), "organisation admise"),
        (Membership(status="admitted", ended_on=ago(0)), "organisation admise"),
        (admitted, "pas encore enregistré"),
        (Membership(pk=admitted.pk, status="admitted", ended_on=ago(-9)), "pas encore enregistré"),
        (create_membership("admitted"), "Aucune adresse"),
    ):
        with pytest.raises(BusinessRuleError, match=message):
            signing.check_can_send_link(membership)


def test_link_that_is_sent_to_another_address_no_longer_opens_from_the_first(admitted, anne):
    link = create_link(admitted, ANNE, person=anne)
    token = signing.SignatureLink(link).token
    assert signing.SignatureLink.load(token).signer.address == ANNE
    signing.email_link(link, Recipient(DESK, "", anne))
    assert (reload(link).email, signing.SignatureLink.load(token)) == (DESK, None)


def test_link_signs_once_the_texts_that_were_shown_and_leaves_a_proof(admitted, anne, texts):
    link = create_link(admitted, ANNE, person=anne)
    with pytest.raises(BusinessRuleError, match="entre-temps"):
        sign(link, texts[:1])
    with record_effects() as effects:
        sign(link, texts)
    assert [(row.text, row.online.email) for row in admitted.signatures.all()] == [
        (text, ANNE) for text in texts
    ]
    assert (reload(admitted).status, effects.actions, effects.emails) == (
        "active",
        ["membership.sign"] * 2,
        [],
    )
    with pytest.raises(BusinessRuleError, match="déjà signés"):
        sign(link, texts)


def test_link_of_a_campaign_signs_its_text_even_if_another_version_is_signed(admitted, texts):
    admitted.signatures.create(text=texts[0], signed_on=ago(0))
    new = factories.FoundingTextFactory(version="2")
    assert signing.get_texts_to_sign(create_link(admitted, campaign=new.campaigns.create(due_on=ago(0)))) == [
        new
    ]


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"expires_on": ago(1)}, "plus valable"),
        ({"revoked_at": timezone.now()}, "plus valable"),
        ({"email": ANNE}, "ne représente plus"),
    ],
)
def test_expired_or_revoked_link_or_that_of_a_former_address_signs_nothing(admitted, texts, fields, message):
    with pytest.raises(BusinessRuleError, match=message):
        sign(create_link(admitted, **{"email": DESK} | fields), texts)


def test_address_without_a_person_signs_if_it_is_that_of_the_organisation_or_of_its_confirmed_applicant(
    admitted,
):
    application = create_application("unconfirmed", membership=admitted)
    links = [
        SigningLink(membership=admitted, email=address)
        for address in (DESK.upper(), application.contact_email)
    ]
    assert list(map(signing.is_recipient_still_authorised, links)) == [True, False]
    application.confirmed_at = timezone.now()
    assert list(map(signing.is_recipient_still_authorised, links)) == [True, True]


def test_person_signs_during_the_term_from_a_trusted_address_or_from_one_that_the_network_has_replaced(
    admitted, anne
):
    def may_sign(address):
        return signing.is_recipient_still_authorised(
            SigningLink(membership=admitted, person=anne, email=address)
        )

    PersonEmail.objects.create(person=anne, address="tiers@ch.invalid", source=PersonEmail.FROM_APPLICATION)
    assert [may_sign(address) for address in (ANNE, "ancienne@ch.invalid", "tiers@ch.invalid")] == [
        True,
        True,
        False,
    ]
    anne.source = PersonEmail.FROM_APPLICATION
    assert not may_sign("ancienne@ch.invalid")
    anne.representations.update(end_on=ago(0))
    assert not may_sign(ANNE)
