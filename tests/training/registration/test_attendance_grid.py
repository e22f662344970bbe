"""Tests of the grid in which training managers record and close the attendance of a session."""

from datetime import UTC, timedelta
from unittest.mock import Mock

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from association.people.services import emails
from cms.backoffice.roles import Role
from tests import factories
from tests.cms.backoffice.helpers import get_edit_data
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from training.catalogue.models import CourseSession
from training.registration.models import AttendanceMark
from training.registration.services import attendance, feedback
from training.registration.services.registering import register

pytestmark = pytest.mark.django_db


@shared_fixture
def remote_session(site, course):
    """A remote session of a morning and an afternoon, with three participants."""
    new_session = training_factories.create_session(course, modality="remote")
    for first_name, last_name in (("Anne", "Martin"), ("Zoé", "Durand"), ("Léa", "Petit")):
        person = factories.create_person(
            first_name=first_name, last_name=last_name, email=f"{last_name.lower()}@exemple.invalid"
        )
        register(session=new_session, person=person)
    return new_session


@pytest.fixture
def session(remote_session, stop_clock):
    """That session, an hour after its end."""
    stop_clock(remote_session.ends_at + timedelta(hours=1))
    return remote_session


@pytest.fixture
def manager(client, create_staff_user, session):
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    return client


def address(session):
    return reverse("registration:roll", args=[session.pk])


def marks(session):
    return {
        (row.registration.person.last_name, row.present, row.minutes) for row in AttendanceMark.objects.all()
    }


def tick(rows, slots, seen=0, **fields):
    """Return the data of a grid in which these people are ticked at these half-days."""
    return {"seen": seen, "present": [f"{row.pk}-{slot.pk}" for row in rows for slot in slots]} | fields


def read_grid(page):
    """Return the data that a browser would submit for the cells of a page."""
    data = {"seen": page.context["seen"], "present": []}
    for _, cells in page.context["rows"]:
        for cell in cells:
            if cell.is_ticked:
                data["present"].append(cell.key)
            if cell.minutes is not None:
                data |= {f"minutes-{cell.key}": cell.minutes, f"similar-{cell.key}": cell.similar_names}
    return data


def test_one_form_records_signs_and_closes_the_session(manager, session):
    durand, martin, _ = attendance.get_expected_registrations(session)
    morning, afternoon = session.slots.all()
    signatory = manager.get(address(session)).context["form"]["signatory"].value()
    page = manager.post(address(session), tick([durand], [morning], signatory=signatory, close="1"))
    assert "Personne n’est coché pour" in page.text
    assert not AttendanceMark.objects.exists()
    data = tick([durand, martin], [morning, afternoon], signatory=signatory, close="1")
    assert "2 certificats délivrés" in manager.post(address(session), data, follow=True).text.replace(
        "\xa0", " "
    )
    manager.post(address(session), data)
    assert AttendanceMark.objects.count() == 6
    assert [row.state for row in attendance.get_expected_registrations(session)] == [
        "attended",
        "attended",
        "absent",
    ]
    assert session.slots.first().signature.description.startswith("Présences certifiées par")

    correction = tick([durand], [morning, afternoon], seen=attendance.get_last_mark_id(session))
    assert "indiquez le motif" in manager.post(address(session), correction).text
    manager.post(address(session), correction | {"reason": "Erreur de ligne"})
    assert martin.marks.last().reason == "Erreur de ligne"
    assert not martin.certificates.filter(revoked_at=None).exists()


def test_grid_keeps_the_marks_made_since_it_was_opened(manager, session):
    durand, martin, petit = attendance.get_expected_registrations(session)
    morning = session.slots.first()
    user = factories.UserFactory()
    for row, present in ((durand, True), (martin, False)):
        attendance.record_attendance(
            registration=row, slot=morning, present=present, method="list", user=user
        )
    page = manager.post(address(session), tick([martin, petit], [morning]))
    assert "a été enregistré entre-temps" in page.text
    assert read_grid(page)["present"] == tick([durand, petit], [morning])["present"]
    manager.post(address(session), tick([petit], [morning], signatory="Dr Roux", close="1", nobody_came="on"))
    assert [row.get_attended_slots() for row in (durand, martin, petit)] == [[morning], [], [morning]]


def test_grid_is_recorded_in_a_fixed_number_of_queries(session, django_assert_max_num_queries):
    cells = [(row.pk, slot.pk) for row in session.registrations.all() for slot in session.slots.all()]
    entries = dict.fromkeys(cells, attendance.RollCallEntry(present=True))
    user = factories.UserFactory()
    with django_assert_max_num_queries(9):
        assert attendance.record_grid(session=session, entries=entries, user=user) == 6


def test_connection_log_prefills_form_without_saving(manager, session):
    petit = session.registrations.get(person__last_name="Petit").person
    emails.add_email(
        person=petit, address="martin@exemple.invalid", source="Mon espace"
    )  # This address was never verified.
    day = f"{session.slots.first().day:%d/%m/%Y}"
    csv_text = (
        "Nom (nom d’origine);E-mail de l’utilisateur;Heure d’arrivée;Durée (minutes)\r\n"
        f"Dr Martin;martin@exemple.invalid;{day} 09:00:00;190\r\n"
        f"Dr Martin;martin@exemple.invalid;{day} 12:15:00;15\r\n"
        f"DURAND Zoé;;{day} 09:00:00;12\r\n"
        f"iPhone;;{day} 09:00:00;90\r\n"
    )
    file = SimpleUploadedFile("releve.csv", csv_text.encode())
    page = manager.post(address(session), {"read": "1", "log": file})
    assert "2&nbsp;personnes reconnues" in page.text
    assert "Noms non reconnus&nbsp;: iPhone (90&nbsp;min)." in page.text
    assert not AttendanceMark.objects.exists()
    manager.post(address(session), read_grid(page))
    assert marks(session) == {("Martin", True, 205), ("Durand", False, 12), ("Petit", False, 0)}


def test_minutes_of_doubtful_name_count_only_if_confirmed(manager, session):
    start = session.starts_at.astimezone(UTC).strftime("%Y-%m-%d %H:%M")
    lines = [f"{name};{start};210" for name in ("Anne Martin", "L. Petit", "Z. Durand")]
    file = SimpleUploadedFile("releve.csv", "\r\n".join(["Nom;Arrivée;Minutes", *lines]).encode())
    page = manager.post(address(session), {"read": "1", "log": file, "zone": "UTC"})
    assert "L. Petit" in page.text

    data = read_grid(page)
    petit = session.registrations.filter(person__last_name="Petit")
    data["present"] += tick(petit, session.slots.all()[:1])["present"]
    manager.post(address(session), data)

    assert marks(session) == {("Martin", True, 210), ("Petit", True, 210)}


def test_file_without_durations_is_refused_with_message(manager, session):
    file = SimpleUploadedFile("releve.csv", b"Nom\r\nAnne Martin\r\n")
    page = manager.post(address(session), {"read": "1", "log": file})
    assert "ne donne pas le nom et la durée" in page.text
    assert "Choisissez le fichier du relevé" in manager.post(address(session), {"read": "1"}).text


def test_half_day_with_attendance_cannot_be_changed(manager, session):
    rows = attendance.get_expected_registrations(session)
    manager.post(address(session), tick(rows, session.slots.all()[:1]))
    url = reverse("coursesession:edit", args=[session.pk])
    data = get_edit_data(manager, url, external_seats_taken=0, **build_half_days_data(session))
    assert manager.post(url, data).status_code == 302
    page = manager.post(url, data | {"slots-0-end": "11:00"})
    assert "des présences y sont enregistrées" in page.text
    assert manager.post(url, data | {"slots-1-end": "16:30"}).status_code == 302


def build_half_days_data(session):
    """Return the formset data of a session's half-days."""
    slots = list(session.slots.all())
    data = {"slots-TOTAL_FORMS": len(slots), "slots-INITIAL_FORMS": len(slots)}
    for number, slot in enumerate(slots):
        slot_data = {"id": slot.pk, "day": slot.day, "start": slot.start, "end": slot.end}
        data |= {f"slots-{number}-{name}": value for name, value in slot_data.items()}
    return data


def test_on_site_attendee_is_not_marked_absent_by_connection_log(manager, session):
    CourseSession.objects.update(modality="hybrid")
    rows = list(attendance.get_expected_registrations(session))
    data = tick(rows[:1], session.slots.all()[:1])
    manager.post(address(session), data)
    file = SimpleUploadedFile("releve.csv", b"Nom;Minutes\r\nInconnu;200\r\n")
    assert read_grid(manager.post(address(session), {"read": "1", "log": file}))["present"] == data["present"]


def test_log_with_thousands_of_unknown_people_is_refused(manager, session):
    csv_text = "Nom;Minutes\r\n" + "".join(f"Inconnu {number};5\r\n" for number in range(5001))
    file = SimpleUploadedFile("releve.csv", csv_text.encode())
    assert "trop long pour un relevé" in manager.post(address(session), {"read": "1", "log": file}).text


def test_afternoon_starts_from_the_morning_without_changing_its_own_marks(manager, session):
    morning, afternoon = session.slots.all()
    durand, martin, _ = attendance.get_expected_registrations(session)
    manager.post(address(session), tick([durand, martin], [morning]))
    assert attendance.get_morning_attendees(morning) == []
    check_in = reverse("registration:check_in", args=[session.pk], query={"demi-journee": afternoon.pk})
    manager.post(check_in, {"absent": martin.pk})
    assert "Comme le matin" in manager.get(check_in).text
    for _ in range(2):
        manager.post(check_in, {"like_morning": "1"})
    assert list(afternoon.marks.values_list("registration", "present")) == [
        (martin.pk, False),
        (durand.pk, True),
    ]


def test_interrupted_closing_keeps_what_is_done_and_can_be_finished(session, monkeypatch):
    rows = list(attendance.get_expected_registrations(session))
    user = factories.UserFactory()
    for slot in session.slots.all():
        attendance.record_roll_call(
            slot=slot, entries=dict.fromkeys(rows, attendance.RollCallEntry(present=True)), user=user
        )
        attendance.sign(slot=slot, signatory="Dr Roux")
    with monkeypatch.context() as patch:
        patch.setattr(feedback, "send_questionnaire", Mock(side_effect=[None, OSError("disk full")]))
        with pytest.raises(OSError, match="disk full"):
            attendance.close(session=session)
    assert [row.certificates.count() for row in rows] == [1, 0, 0]
    assert attendance.close(session=session) == 2
    assert [row.certificates.count() for row in rows] == [1, 1, 1]
