"""The export that a person downloads without review discloses nothing that others wrote or received."""

import pytest
from wagtail.contrib.forms.models import FormSubmission
from wagtail.models import Page

from association.membership.models import Application, Confirmation, ConfirmationCampaign
from association.people.services.email_verification import EmailVerificationLink, verify_person_email
from association.people.services.emails import add_email
from association.privacy.services.export import as_json
from association.privacy.services.subjects import build_self_service_subject, build_subject
from cms.core import audit
from cms.mail.services import queue_raw_email
from steering.models import Project
from tests import factories
from tests.shared_fixtures import shared_fixture
from training.charter.models import Funder

pytestmark = pytest.mark.django_db

EMAIL = "anne@chu.invalid"


@shared_fixture
def anne():
    user = factories.UserFactory(email=EMAIL)
    return factories.create_person(first_name="Anne", last_name="Martin", email=EMAIL, user=user)


def download(user):
    return str(as_json(build_self_service_subject(user)))


def test_texts_of_namesakes_staff_and_strangers_are_not_disclosed(anne):
    Application.objects.create(
        name="Clinique d’une autre", contact_first_name="Anne", contact_last_name="Martin",
        contact_email="autre@clinique.invalid", message="Notre dossier est confidentiel.",
        college=factories.CollegeFactory(),
    )  # fmt: skip
    clinic = factories.OrganisationFactory(email=EMAIL, notes="Exclusion envisagée")
    audit.record(clinic, "wagtail.edit", changes={"notes": ["Cotisation contestée", clinic.notes]})
    project = Project.objects.create(title="Parcours", lead=anne)
    audit.record(project, "wagtail.edit", changes={"notes": ["", "À signaler à la tutelle"]})
    for form_data in (
        {"e-mail": "Anne@chu.invalid", "texte": "Ma question"},
        {"nom": "Durand", "texte": f"Suivie par {EMAIL}"},
    ):
        FormSubmission.objects.create(page=Page.objects.last(), form_data=form_data)
    Confirmation.objects.create(
        campaign=ConfirmationCampaign.objects.create(year=2027, due_on=factories.today()),
        organisation=factories.OrganisationFactory(display_name="Clinique des Essais"),
        recipient=anne,
        remarks="Il est licencié",
        settlement="Retiré du registre",
    )
    private = ("confidentiel", "Exclusion", "contestée", "À signaler", "Ma question", "Suivie par", "Durand")
    text = download(anne.user)
    assert [words for words in (*private, "licencié", "Retiré du registre") if words in text] == []
    assert "Texte qui vous mentionne" in text and "Clinique des Essais" in text
    reviewed = str(as_json(build_subject(person=anne)))
    assert "Ma question" in reviewed and "licencié" in reviewed, "staff check the copy that they send"


def test_verified_email_discloses_only_messages_linked_to_the_person(anne):
    address = "patiente@exemple.invalid"
    queue_raw_email(kind="outbox.other", to=address, subject="Votre question", text="Sa maladie")
    email = add_email(person=anne, address=address)
    queue_raw_email(kind="outbox.other", to=address, subject="Votre place", text="…", recipient=anne)
    assert "Votre place" not in download(anne.user)
    verify_person_email(person=anne, token=EmailVerificationLink(email).token, user=anne.user)
    text = download(anne.user)
    assert "Votre place" in text
    assert "Votre question" not in text, "whoever once proved a mailbox may have lost it since"


def test_former_staff_cannot_read_records_they_edited():
    former = factories.UserFactory(was_staff=True)
    Funder.objects.create(name="Laboratoire", notes="Négociation en cours", asked_by=former)
    text = download(former)
    assert "charter.Funder" in text and former.email in text
    assert "Négociation" not in text
