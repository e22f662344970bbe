"""Issuing, replacing and verifying certificates."""

from functools import partial

from django.utils import timezone

from association.people.models import Person
from tests.effects import record_effects
from tests.training.factories import create_bare_session, create_two_day_session
from tests.training.rows import create_nurse, create_order, create_seat, mark, refused, reload, sent, update
from training.catalogue.models import TrainingProvider
from training.registration.services import certificates
from training.registration.services.certificates import sync_certificate


def certify(session, name, slots=None, **fields):
    seat = create_seat(session, name, "attended", **fields)
    return sync_certificate(registration=seat, slots=list(session.slots.all()[:slots]))


def test_certificate_states_the_signed_title_and_only_the_half_days_attended(lesson, staff):
    update(lesson.course, title="Pas signé")
    seat = create_seat(reload(lesson), "Aubry", "attended", workplace="Les Lices")
    with record_effects() as effects:
        content = sync_certificate(registration=seat, slots=[lesson.slots.first()], user=staff).content
    assert (effects.actions, effects.emails) == (["registration.certify"], [])
    assert [content[key] for key in ("person", "organisation", "course", "hours", "issued_by")] == [
        "Anne Aubry",
        "Les Lices",
        "Annoncer une maladie grave",
        "3.5",
        str(staff),
    ]
    whole = certify(lesson, "Blanc").content
    assert (len(content["days"]), whole["days"], "issued_by" in whole) == (1, [], False)


def test_certificate_of_two_days_lists_them_and_names_its_signatory_alone(course, staff):
    TrainingProvider.objects.update(signatory="Léa Roux")
    session = create_two_day_session(course)
    seat = create_seat(session, "Aubry", "attended")
    content = sync_certificate(registration=seat, slots=list(session.slots.all()), user=staff).content
    assert (len(content["days"]), content["signatory"], "issued_by" in content) == (2, "Léa Roux", False)


def test_other_hours_revoke_the_certificate_and_its_holder_is_told_once_a_day(lesson):
    first = certify(lesson, "Aubry")
    sync = partial(sync_certificate, registration=first.registration)
    assert sync(slots=list(lesson.slots.all())) == first
    with record_effects() as effects:
        assert sync(slots=[lesson.slots.first()]).hours == 3.5
        assert sync(slots=[]) is None
    assert effects.actions == [
        "registration.revoke_certificate",
        "registration.certify",
        "registration.revoke_certificate",
    ]
    assert (effects.emails, effects.messages[0].attachments.count()) == (sent("corrected", "Aubry"), 1)
    assert not certificates.get_session_certificates(lesson)


def test_certificate_is_issued_again_only_for_a_corrected_name_and_a_recorded_presence(lesson):
    old = certify(lesson, "Aubry")
    erased = certify(lesson, "Blanc")
    update(erased.registration, person=None)
    seat = old.registration
    for registration in (seat, create_seat(lesson, "Costes")):
        with refused("porte déjà"):
            certificates.reissue_certificate(registration=registration)
    update(seat.person, last_name="Aubry-Petit")
    assert certificates.get_outdated_certificates(lesson) == [old]
    assert certificates.get_outdated_certificates(create_bare_session(lesson.course)) == []
    with refused("Aucune présence"):
        certificates.reissue_certificate(registration=seat)
    mark(seat, lesson.slots.first())
    with record_effects() as effects:
        new = certificates.reissue_certificate(registration=seat)
    assert (new.content["person"], certificates.get_valid_certificate(seat)) == ("Anne Aubry-Petit", new)
    assert effects.emails == sent("corrected", "Aubry")


def test_order_knows_which_of_its_people_came_to_only_a_part(lesson):
    order = create_order(lesson)
    certify(lesson, "Aubry", 1)
    assert certificates.get_partly_present_ids(order) == set()
    certify(lesson, "Blanc", order=order)
    partly = certify(lesson, "Costes", 1, order=order)
    assert certificates.get_partly_present_ids(order) == {partly.registration_id}


def test_warning_leaves_a_valid_certificate_once_that_name_is_verified(lesson):
    rows = [certify(lesson, create_nurse(name, to_confirm="identity")) for name in "ABCDE"]
    verified, unverified, renamed, revoked, forged = rows
    Person.objects.exclude(registrations=unverified.registration).update(to_confirm="")
    update(renamed.registration.person, last_name="Autre")
    update(revoked, revoked_at=timezone.now())
    update(forged, checksum="0")
    plain = certify(lesson, "F")
    certificates.record_verified_names()
    assert [row for row in [*rows, plain] if row.issued_documents.filter(reason="Nom vérifié")] == [verified]
    assert certificates.find_certificate(verified.code).content["declared"] is False


def test_code_finds_only_its_unaltered_certificate_while_the_holder_is_on_file(lesson):
    valid, forged, erased = (certify(lesson, name) for name in "ABC")
    update(forged, content=forged.content | {"hours": "70"})
    update(erased.registration, person=None)
    codes = (valid.code.lower(), forged.code, erased.code, "ABCD-EFGH-JKMN", "x")
    assert [certificates.find_certificate(code) for code in codes] == [valid, None, None, None, None]


def test_email_stores_a_certificate_and_a_signed_one_once_somebody_signs(lesson):
    certificate = certify(lesson, "Aubry")
    certificates.send_correction_later.enqueue(certificate.registration_id, "1")
    assert [row.kind for row in certificate.issued_documents.all()] == ["registration.unsigned_certificate"]
    TrainingProvider.objects.update(signatory="Léa Roux")
    certificates.send_correction_later.enqueue(certificate.registration_id, "2")
    assert certificate.issued_documents.filter(kind="registration.certificate").exists()
