"""Tests of attendance, from check-in on the trainer's phone to the publicly verifiable certificate."""

import hashlib
import io
import zipfile
from datetime import timedelta

import pytest
import time_machine
from django.core.files.base import ContentFile
from django.urls import reverse
from PIL import Image

from association.people.models import Person
from association.people.services.own_profile import edit_own_profile
from association.people.services.public_profiles import confirm_identity
from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from cms.documents.archives import MANIFEST_FILE_NAME
from cms.documents.services import store_missing_documents
from tests import factories
from tests.clock import advance_clock
from tests.cms.documents.pdf_parser import parse_pdf
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.catalogue.models import CourseSession, TrainingProvider
from training.catalogue.services import cancel_session as cancel_session
from training.quality.session_folder import build_session_zip
from training.registration.document_kinds import certificate_pdf
from training.registration.espace_menu import new_certificate_panels
from training.registration.models import AttendanceMark, Certificate, SlotSignature
from training.registration.services import attendance
from training.registration.services.attendance_sheet_link import (
    AttendanceSheetLink,
    get_session_trainers,
)
from training.registration.services.links import make_badge_code
from training.registration.services.session_documents import add_session_document

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]


@shared_fixture
def session(site, course):
    """A one-day session, from 9:00 to 17:00, with two registered people."""
    new_session = training_factories.create_session(course)
    register_people(new_session, create_professional(1), create_professional(2))
    return new_session


def during(session, rank=0):
    """Travel to ten minutes after the start of a half-day."""
    start = list(session.slots.all())[rank].starts_at
    return time_machine.travel(start + timedelta(minutes=10), tick=False)


def at_the_end(session, rank=0):
    """Travel to ten minutes after the end of a half-day, when it can be signed."""
    end = list(session.slots.all())[rank].ends_at
    return time_machine.travel(end + timedelta(minutes=10), tick=False)


def travel_after(session, **span):
    return time_machine.travel(session.ends_at + timedelta(**span or {"hours": 1}), tick=False)


def complete_session(session, *presences):
    """Record and sign attendance for both half-days, then close the session."""
    user = factories.UserFactory()
    rows = list(attendance.get_expected_registrations(session))
    for slot in session.slots.all():
        for row, present in zip(rows, presences, strict=True):
            attendance.record_attendance(
                registration=row, slot=slot, present=present, method="paper", user=user
            )
        attendance.sign(slot=slot, signatory="Dr Anne Martin")
    return attendance.close(session=session, user=user)


def get_attendance_sheet_url(session):
    return AttendanceSheetLink(session, *get_session_trainers(session)).path


def badge(registration):
    return reverse("training_badge", args=[make_badge_code(registration)])


def test_trainer_phone_scans_badge_and_records_attendance(client, session):
    registration = attendance.get_expected_registrations(session)[0]
    with during(session):
        assert "Montrez ce code" in client.get(badge(registration)).text
        assert client.post(badge(registration)).status_code == 404
        client.get(get_attendance_sheet_url(session))
        assert str(registration.person) in client.get(badge(registration)).text
        page = client.post(badge(registration), follow=True)
        assert "présence enregistrée" in page.text
        client.post(badge(registration))
    assert AttendanceMark.objects.get().registration == registration
    assert AuditEntry.objects.get(action="registration.note_by_link").data["link"]


def test_revoked_link_cannot_scan_badge(client, session):
    registration = attendance.get_expected_registrations(session)[0]
    with during(session):
        client.get(get_attendance_sheet_url(session))
        Person.objects.update(links_revoked_at=factories.now() + timedelta(minutes=1))
        assert str(registration.person) not in client.get(badge(registration)).text
        assert client.post(badge(registration)).status_code == 404


def test_attendance_sheet_closes_one_week_after_session(client, session):
    url = get_attendance_sheet_url(session)
    with travel_after(session, days=6):
        assert client.get(url).status_code == 200
    with travel_after(session, days=8):
        assert client.get(url).status_code == 404


def test_attendance_sheet_is_closed_to_former_trainer(client, session):
    registration = attendance.get_expected_registrations(session)[0]
    url = get_attendance_sheet_url(session)
    with during(session):
        client.get(url)
        assert "Enregistrer sa présence" in client.get(badge(registration)).text
        session.course.team.all().delete()
        assert "Montrez ce code" in client.get(badge(registration)).text
        assert client.get(url).status_code == 404


def test_history_records_whose_link_signed_half_day(client, session):
    morning = {"demi-journee": session.slots.first().pk}
    with at_the_end(session):
        for registration in attendance.get_expected_registrations(session):
            client.post(get_attendance_sheet_url(session), {"present": registration.pk} | morning)
        client.post(
            get_attendance_sheet_url(session), {"sign": "1", "signatory": "Quelqu’un d’autre"} | morning
        )
    (trainer,) = get_session_trainers(session)
    assert AuditEntry.objects.get(action="registration.sign").data["link"] == trainer.pk
    assert SlotSignature.objects.get().signatory == trainer.formal_name


def test_home_of_mon_espace_announces_a_certificate_for_thirty_days(rf, session):
    def get_titles():
        request = rf.get("/")
        request.user = Certificate.objects.get().registration.person.user
        return [panel.title for panel in new_certificate_panels(request)]

    advance_clock(session.ends_at + timedelta(hours=1))
    complete_session(session, True, False)
    assert get_titles() == [f"Votre certificat : {session.course}"]
    advance_clock(session.ends_at + timedelta(days=31))
    assert get_titles() == []


def test_certificate_carries_signatory_stamp_and_employer(client, create_staff_user, session):
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    provider = session.course.provider
    stamp = io.BytesIO()
    Image.new("CMYK", (1200, 600), "blue").save(stamp, "JPEG")
    url = reverse("trainingprovider:edit", args=[provider.pk])
    data = {
        "name": provider.name,
        "is_network": "on",
        "signatory": "Léa Roux, présidente",
        "signing_city": "Albi",
    }
    truncated = ContentFile(stamp.getvalue()[:900], "cachet.jpg")
    assert "pas une image PNG ou JPEG lisible" in client.post(url, data | {"stamp": truncated}).text
    client.post(url, data | {"stamp": ContentFile(stamp.getvalue(), "cachet.jpg")})
    assert client.get(url).status_code == 200
    employer = factories.OrganisationFactory()
    session.registrations.update(organisation=employer)
    advance_clock(session.ends_at + timedelta(hours=1))
    complete_session(CourseSession.objects.get(pk=session.pk), True, False)
    document = certificate_pdf(Certificate.objects.get())
    words = parse_pdf(document).words
    assert all(
        text in words for text in ("Léa Roux, présidente", str(employer), "Albi", "action de formation")
    )
    assert b"/Subtype/Image" in document
    assert "duplicata" not in words
    client.logout()
    client.force_login(factories.UserFactory(is_superuser=True))  # The first sign-in has expired by now.
    client.post(url, data | {"signatory": "Paul Blanc, président"})
    Certificate.objects.get().issued_documents.all().delete()  # That of an earlier version may not be stored.
    assert "duplicata" in parse_pdf(certificate_pdf(Certificate.objects.get())).words


def test_certificate_is_issued_again_once_it_has_a_signatory_and_then_stays_as_it_is(session):
    advance_clock(session.ends_at + timedelta(hours=1))
    complete_session(session, True, False)
    unsigned = certificate_pdf(Certificate.objects.get())
    store_missing_documents()
    TrainingProvider.objects.update(signatory="Léa Roux, présidente")
    store_missing_documents()
    TrainingProvider.objects.update(signatory="Paul Blanc, président")
    signed = certificate_pdf(Certificate.objects.get())
    assert "Léa Roux" in parse_pdf(signed).words
    assert {row.read() for row in Certificate.objects.get().issued_documents.all()} == {unsigned, signed}


def test_certificate_is_stored_even_if_its_holder_was_erased_in_the_meantime(session):
    TrainingProvider.objects.update(signatory="Léa Roux, présidente")
    advance_clock(session.ends_at + timedelta(hours=1))
    complete_session(session, True, False)
    session.registrations.update(person=None)
    store_missing_documents()
    assert Certificate.objects.get().issued_documents.exists()


def test_a_certificate_verifies_and_a_forged_code_does_not(client, session):
    advance_clock(session.ends_at + timedelta(hours=1))
    complete_session(session, True, False)
    certificate = Certificate.objects.get()
    code = certificate.code.lower()
    page = client.get(reverse("certificates"), {"code": f"{code[:4]} {code[4:8]}-{code[8:]}"}, follow=True)
    assert "Certificat authentique" in page.text
    assert certificate.content["person"] in page.text
    assert "Aucun certificat" in client.get(reverse("certificate_check", args=["ABCD-EFGH-JKMN"])).text
    Certificate.objects.update(content=certificate.content | {"hours": "70"})
    assert "Aucun certificat" in client.get(reverse("certificate_check", args=[certificate.code])).text


def test_certificate_is_reissued_after_name_correction(client, session):
    advance_clock(session.ends_at + timedelta(hours=1))
    complete_session(session, True, False)
    former = Certificate.objects.get()
    registration = former.registration
    reissue_url = reverse("registration:certify_again", args=[registration.pk])
    client.force_login(factories.UserFactory(is_superuser=True, is_staff=True))
    assert reissue_url not in client.get(registration.get_backoffice_url()).text
    assert "porte déjà le nom" in client.post(reissue_url, follow=True).text
    Person.objects.filter(pk=registration.person_id).update(last_name="Martin-Petit")
    assert reissue_url in client.get(registration.get_backoffice_url()).text
    assert "délivré de nouveau" in client.post(reissue_url, follow=True).text
    new = registration.certificates.get(revoked_at=None)
    assert "Martin-Petit" in new.content["person"] and new.hours == former.hours
    assert "Martin-Petit" in client.get(reverse("certificate_check", args=[new.code])).text
    assert "Certificat authentique" not in client.get(reverse("certificate_check", args=[former.code])).text
    assert "Certificat corrigé" in get_emails_to("pro1@exemple.invalid")[-1].subject


def test_certificate_flags_unverified_name(client, session):
    person = attendance.get_expected_registrations(session)[0].person
    type(person).objects.filter(pk=person.pk).update(to_confirm="identity")
    edit_own_profile(person=person, user=person.user, title="pr", last_name="Célèbre")
    advance_clock(session.ends_at + timedelta(hours=1))
    complete_session(session, True, False)
    certificate = Certificate.objects.get()
    url = reverse("certificate_check", args=[certificate.code])
    assert certificate.content["person"].startswith("Pr ")
    assert "Identité déclarée" in client.get(url).text
    assert certificate_pdf(certificate).startswith(b"%PDF")
    confirm_identity(person=person)
    assert "Identité déclarée" not in client.get(url).text
    type(person).objects.filter(pk=person.pk).update(last_name="Inconnu")
    assert "Identité déclarée" in client.get(url).text, "staff confirmed another name"


def test_session_archive_has_all_evidence_and_matching_checksums(session):
    with travel_after(session):
        complete_session(session, True, False)
        document = add_session_document(
            session=session, kind="agreement", file=ContentFile(b"%PDF-1.4 signed", "x.pdf")
        )
        archive = zipfile.ZipFile(io.BytesIO(build_session_zip(session)))
    checksums = dict(
        reversed(line.split("  ", 1)) for line in archive.read(MANIFEST_FILE_NAME).decode().splitlines()
    )
    assert checksums.keys() == set(archive.namelist()) - {MANIFEST_FILE_NAME}
    for name, checksum in checksums.items():
        assert hashlib.sha256(archive.read(name)).hexdigest() == checksum
    assert {
        "Feuille de présence.pdf",
        "Dossier de financement.pdf",
        "Avis et évaluations.pdf",
    } <= checksums.keys()
    assert archive.read(f"Documents signés/{document.get_kind_display()}.pdf") == b"%PDF-1.4 signed"
    assert all(name.endswith(".pdf") for name in checksums), "an auditor opens them all"
