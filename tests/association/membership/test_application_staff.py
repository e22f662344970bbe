"""Tests of application processing: staff review, board admission and signature."""

import pytest
from django.urls import reverse
from django.utils import timezone

from association.membership.joining.services import admissions, signing
from association.membership.services import memberships
from association.merging import registry
from association.merging.services.merging import merge
from association.merging.services.plan import plan_merge
from association.organisations.models import Organisation
from association.people.models import PersonEmail
from association.people.services import emails
from association.people.services.account_linking import link_by_verified_address
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests import factories
from tests.association.membership.application_helpers import (
    build_application_data,
    create_confirmed_application,
    get_acceptance_url,
    get_emailed_link,
    review_and_accept,
)
from tests.cms.backoffice.helpers import get_html

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("application_setup")]


def action_url(name, application):
    return reverse(f"application:{name}", args=[application.pk])


def test_correction_request_round_trip(anonymous_client, backoffice_client):
    application, link = create_confirmed_application(anonymous_client)
    backoffice_client.post(action_url("corriger", application), {"answer": "Quel est votre SIRET ?"})
    message = Message.objects.get(kind="membership.application_correction")
    assert "Quel est votre SIRET ?" in message.text
    assert "Quel est votre SIRET ?" in get_html(anonymous_client.get(link))
    page = anonymous_client.get(f"{link}corriger/")
    assert "Association des Essais" in get_html(page)
    assert "contact_email" not in page.context["form"].fields, "the address proven stays"
    data = build_application_data(siret="73282932000074", contact_email="autre@ailleurs.invalid")
    anonymous_client.post(f"{link}corriger/", data)
    application.refresh_from_db()
    assert (application.state, application.siret) == ("received", "73282932000074")
    assert application.contact_email == "anne@essais.invalid"
    assert anonymous_client.post(f"{link}corriger/", data).status_code == 200, "a second time, it is told so"


def test_applicant_can_withdraw(anonymous_client):
    application, link = create_confirmed_application(anonymous_client)
    assert "Vous avez retiré" in get_html(anonymous_client.post(f"{link}retirer/", follow=True))
    with pytest.raises(BusinessRuleError, match="maintenant « retirée »"):
        review_and_accept(application)


def test_application_can_be_admitted_as_it_is_accepted(anonymous_client, backoffice_client):
    application, _ = create_confirmed_application(anonymous_client)
    url = get_acceptance_url(application)
    form = backoffice_client.get(url).context["form"]
    data = {field.name: field.value() or "" for field in form} | {"admit": "on"}
    response = backoffice_client.post(url, data)
    application.refresh_from_db()
    assert application.membership.status == "admitted"
    assert response.url == reverse("membership:welcome", args=[application.membership_id])


def test_admitted_applicant_signs_by_link_and_becomes_member(anonymous_client, backoffice_client):
    application, link = create_confirmed_application(anonymous_client)
    membership = review_and_accept(application).membership
    admit_url = reverse("membership:admit", args=[membership.pk])
    assert admit_url in backoffice_client.get(action_url("inspect", application)).text
    decided = {"on": f"{timezone.localdate():%d/%m/%Y}", "decision": "CA du jour"}
    welcome_url = backoffice_client.post(admit_url, decided).url
    page = get_html(backoffice_client.get(welcome_url))
    assert "lien de signature" in page and "À Paul Titulaire" in page
    backoffice_client.post(welcome_url, {"send_email": "on"})
    assert "Votre organisation est admise" in get_html(anonymous_client.get(link))
    signing_url = get_emailed_link("membership.signing_link", "paul@essais.invalid")
    form = anonymous_client.get(signing_url).context["form"]
    data = {"texts": form.initial["texts"], "signatory": "Paul Titulaire", "capacity": "Président"}
    assert "Cochez cette case pour signer." in get_html(anonymous_client.post(signing_url, data))
    signed_page = get_html(anonymous_client.post(signing_url, data | {"agreed": "on"}, follow=True))
    for expected in (
        "Signature enregistrée",
        "Paul Titulaire, Président",
        "Convention constitutive",
        "paul@essais.invalid",
    ):
        assert expected in signed_page, expected
    membership.refresh_from_db()
    assert membership.status == "active"
    assert "membre du réseau" in get_html(anonymous_client.get(link))
    second_response = anonymous_client.post(signing_url, data | {"agreed": "on"})
    assert "Signature enregistrée" in get_html(second_response)
    assert membership.signatures.count() == 2
    detail = get_html(backoffice_client.get(membership.get_backoffice_url()))
    for expected in ("Candidature en ligne", "Lien de signature", "Preuve (PDF)"):
        assert expected in detail, expected


def admitted(visitor):
    application, _ = create_confirmed_application(visitor)
    membership = review_and_accept(application).membership
    membership = memberships.admit(membership=membership, on=timezone.localdate(), decision="CA")
    return membership, signing.send_signing_link(membership=membership)


def test_applicant_cannot_read_hospital_data_and_loses_role_on_rejection(anonymous_client):
    """Anyone can apply on behalf of a hospital in the public register and name themselves as its holder."""
    hospital = factories.OrganisationFactory()
    application, _ = create_confirmed_application(
        anonymous_client, organisation=hospital.pk, holder_email="moi@boite.invalid"
    )
    membership = review_and_accept(application, hospital).membership
    stranger = factories.UserFactory(email="moi@boite.invalid", first_name="Paul", last_name="Titulaire")
    assert link_by_verified_address(user=stranger) == hospital.representatives.get().person
    anonymous_client.force_login(stranger)
    people = reverse("espace_organisation_people", args=[hospital.pk])
    assert anonymous_client.get(people).status_code == 404
    assert anonymous_client.get(reverse("espace_organisation")).status_code == 404
    today = timezone.localdate()
    admissions.refuse(membership=membership, on=today, reason="Il n’y travaille pas.")
    real = factories.create_candidate(hospital, on=today)
    admissions.welcome(membership=memberships.admit(membership=real, on=today), send_email=True)
    assert anonymous_client.get(people).status_code == 404
    assert not Message.objects.filter(kind="membership.signing_link", address=stranger.email).exists()


def test_merge_does_not_make_applicant_a_representative(anonymous_client):
    member = factories.create_member().organisation
    holder = factories.create_representative(organisation=member)
    applying = review_and_accept(create_confirmed_application(anonymous_client)[0]).organisation
    for survivor, absorbed in ((member, applying), (applying, member)):
        plan = plan_merge(registry.get_mergeable(Organisation), survivor, absorbed)
        assert "vient d’une candidature" in " ".join(plan.collisions)
    merge(model=Organisation, survivor_id=member.pk, absorbed_id=applying.pk, user=None)
    assert list(member.representatives.all()) == [holder]


def test_holder_impersonator_is_not_suggested(anonymous_client, backoffice_client):
    """Anyone can register under another name and declare that e-mail address, to vote as the holder."""
    account = factories.UserFactory(email="moi@exemple.invalid")
    intruder = factories.create_person(
        first_name="Paul", last_name="Titulaire", email=account.email, user=account
    )
    emails.add_email(person=intruder, address="paul@essais.invalid", source=PersonEmail.FROM_SPACE)
    application, _ = create_confirmed_application(anonymous_client)
    holder = backoffice_client.get(get_acceptance_url(application)).context["form"]["holder"]
    assert holder.initial == "new"
    assert "moi@exemple.invalid" in str(holder), "staff see who it is"
    real_holder = factories.create_person(email="paul@essais.invalid")
    holder = backoffice_client.get(get_acceptance_url(application)).context["form"]["holder"]
    assert holder.initial == str(real_holder.pk)
