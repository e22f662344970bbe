"""Tests that the audit board reports past sessions lacking names or documents, and links to the fix."""

import io
import zipfile
from datetime import timedelta
from decimal import Decimal

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from cms.backoffice.roles import Role
from tests import factories
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.billing.helpers import configure_invoicing
from tests.training.registration.helpers import create_professional, register_people
from training.billing.models import BillingDocument, Fee
from training.billing.services.issuing import issue
from training.billing.services.payers import get_session_payers
from training.catalogue.models import Trainer
from training.quality.models import Complaint
from training.quality.session_folder import GENERATED_DOCUMENTS
from training.quality.session_proofs import get_past_year_proofs
from training.registration.models import SlotSignature
from training.registration.services import attendance
from training.registration.services.changes import mark_as_notified
from training.registration.services.notifications import notify
from training.registration.services.walk_ins import add_walk_in


@shared_fixture
def unnamed(site):
    """A session for which only a count of three seats was recorded."""
    configure_invoicing()
    course = training_factories.create_published_course(
        price=Decimal(180), **training_factories.AGREEMENT_DETAILS
    )
    return training_factories.create_session(course, external_seats_taken=3)


@pytest.fixture
def forgotten(unnamed, stop_clock):
    """That session, two days after it was held."""
    stop_clock(unnamed.ends_at + timedelta(days=2))
    return unnamed


def pdf(name="signe.pdf"):
    return SimpleUploadedFile(name, b"%PDF-1.4 signature")


@pytest.mark.django_db
@pytest.mark.usefixtures("immediate_notifications")
def test_forgotten_session_is_documented_from_board(staff_client, forgotten):
    manager = staff_client(Role.TRAINING_MANAGER)
    url_args = [forgotten.pk]
    slots = list(forgotten.slots.all())

    def board():
        [past_session] = get_past_year_proofs()
        return [sentence for sentence, _ in past_session.todo_links]

    assert "0 session sur 1" in manager.get(reverse("training_quality")).text
    assert board()[:-1] == ["Aucun nom de participant n’est renseigné"], "then a CV"
    assert "Saisir les noms des participants" in manager.get(forgotten.get_backoffice_url()).text

    first = create_professional(1)
    second = create_professional(2)
    url = reverse("registration:walk_in", args=url_args)
    for person in (first, second):
        names = {"first_name": person.first_name, "last_name": person.last_name}
        manager.post(url, names | {"email": person.preferred_email, "slots": [slot.pk for slot in slots]})
    forgotten.refresh_from_db()
    assert (forgotten.external_seats_taken, forgotten.registered_seats, forgotten.taken) == (1, 2, 3), (
        "counted once"
    )
    type(forgotten).objects.update(external_seats_taken=0)
    assert board() == [
        "Convocations à joindre : aucune n’a été envoyée depuis le site",
        "Convention à établir pour 2 personnes",
        "Présences à signer pour 2 créneaux",
        "Acquis non évalués, avant ou après",
        "Aucun avis de participant",
        f"CV ou diplôme à joindre pour {Trainer.objects.get()}",
    ]

    manager.post(reverse("registration:roll", args=url_args), {"signatory": "Dr Anne Martin", "close": "1"})
    signature = SlotSignature.objects.first()
    assert signature.description.startswith("D’après la feuille signée par Dr Anne Martin, saisie par ")
    assert "Feuille de présence signée à joindre" in board()
    manager.post(reverse("registration:roll", args=url_args), {"sheet": pdf()})

    for fee in (row.fee for row in forgotten.registrations.all()):
        url = reverse("registration:correct", args=[fee.registration_id])
        manager.post(url, {"price": "180", "payer": "person", "billed_to": "1 rue X\n31000 Toulouse"})
    payers = [past_session.key for past_session in get_session_payers(forgotten)]
    manager.post(reverse("billingdocument:session", args=url_args), {"payers": payers, "kind": "agreement"})
    assert "Convention à faire signer pour 2 personnes" in board()
    for document in BillingDocument.objects.all():
        acceptance_data = {"by": "Elle-même", "on": document.issued_on.isoformat()}
        manager.post(
            reverse("billingdocument:accord", args=[document.pk]), acceptance_data | {"signed": pdf()}
        )
        signed = manager.get(reverse("billingdocument:signed", args=[document.pk]))
        assert b"".join(signed.streaming_content) == b"%PDF-1.4 signature"

    assert "2 places à facturer" in board()
    manager.post(reverse("registration:add_document", args=url_args), {"kind": "invoices", "file": pdf()})
    billing_page = manager.get(reverse("billingdocument:session", args=url_args))
    assert "seront en double" in billing_page.text and not billing_page.context["form"].initial, (
        "made elsewhere"
    )
    assert "Facturer" not in manager.get(forgotten.get_backoffice_url()).text

    *document_links, (_, cv_url) = get_past_year_proofs()[0].todo_links
    for sentence, url in document_links:
        kind = manager.get(url).context["form"]["kind"].value()
        assert kind in ("convened", "levels", "opinions"), sentence
        manager.post(url, {"kind": kind, "file": pdf()})
    trainer = manager.get(cv_url).context["form"]["trainer"].value()
    form_data = {"trainer": trainer, "kind": "cv", "title": "CV de 2026", "dated_on": "2026-01-05"}
    manager.post(cv_url, form_data | {"file": pdf()})
    assert "CV de 2026" in manager.get(reverse("trainer:inspect", args=[trainer])).text
    assert not board()
    assert "1 complète sur 1" in manager.get(reverse("training_quality")).text


@pytest.mark.django_db
def test_session_archive_has_certificate_and_agreement_per_attendee(staff_client, forgotten):
    manager = staff_client(Role.TRAINING_MANAGER)
    slots = list(forgotten.slots.all())
    user = factories.UserFactory()
    for number in range(2):
        person = factories.create_person(email=f"pro{number}@exemple.invalid")
        add_walk_in(session=forgotten, person=person, slots=slots, reason="Sa signature", user=user)
    self_paid = {"payer": "person", "billed_to": "1 rue X\n31000 Toulouse"}
    Fee.objects.update(**self_paid)
    for slot in slots:
        attendance.sign(slot=slot, signatory="Dr Anne Martin")
    attendance.close(session=forgotten)
    for payer in get_session_payers(forgotten):
        issue(session=forgotten, payer=payer.key, kind="agreement")
    response = manager.get(reverse("training_session_folder", args=[forgotten.pk]))
    names = zipfile.ZipFile(io.BytesIO(response.content)).namelist()
    assert sum(name.startswith("Certificats/") for name in names) == 2
    assert sum(name.startswith("Conventions et factures/Contrat C") for name in names) == 2


@pytest.mark.django_db
def test_session_page_file_and_board_report_same_missing_items(staff_client, forgotten):
    manager = staff_client(Role.TRAINING_MANAGER)
    user = factories.UserFactory()
    slots = list(forgotten.slots.all())
    add_walk_in(
        session=forgotten, person=create_professional(), slots=slots, reason="Sa signature", user=user
    )
    Complaint.objects.create(session=forgotten, subject="Convocation reçue trop tard")
    [proofs] = get_past_year_proofs()
    page = manager.get(forgotten.get_backoffice_url()).text
    [summary] = GENERATED_DOCUMENTS["sommaire"][1](proofs.session)
    assert summary["text"] == "Ce dossier est incomplet."
    assert "1 réclamation sans réponse" in dict(proofs.todo_links)
    for sentence, url in proofs.todo_links:
        assert f'href="{url}"' in page
        assert sentence in dict(summary["rows"]).values()
    assert "Convocation reçue trop tard" in manager.get(proofs.todo_links[-1][1]).text
    for name in GENERATED_DOCUMENTS:
        url = reverse("training_session_folder", args=[forgotten.pk], query={"piece": name})
        assert manager.get(url).content.startswith(b"%PDF"), name


@pytest.mark.django_db
def test_convocation_method_is_recorded_and_missing_ones_reported(site):
    course = training_factories.create_course()
    training_factories.publish_with_charter(course)
    session = training_factories.create_session(course)
    emailed, phoned, _ = register_people(session, *map(create_professional, (1, 2, 3)))
    session.registrations.update(needs_notification=True, convened_at=None)
    notify(emailed.pk)
    mark_as_notified(registration=phoned)
    with time_machine.travel(session.ends_at + timedelta(days=1)):
        assert "Convocation à joindre pour 1 personne" in dict(get_past_year_proofs()[0].todo_links)
    part, _ = GENERATED_DOCUMENTS["convocations"][1](session)
    assert [row[1].partition(",")[0] for row in part["rows"]] == ["Par e-mail", "De vive voix", "Aucune"]


@pytest.mark.django_db
def test_half_days_not_matching_announced_hours_are_reported(staff_client, forgotten):
    manager = staff_client(Role.TRAINING_MANAGER)
    forgotten.slots.last().delete()
    assert "totalisent 3 heures 30 minutes" in manager.get(forgotten.get_backoffice_url()).text
