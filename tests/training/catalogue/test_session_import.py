"""Tests of the import of session dates: parsing of free-form input, saving, re-import and undo."""

from datetime import date, datetime, timedelta
from functools import partial

import pytest
from django.utils.timezone import get_default_timezone

from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format
from cms.imports.spreadsheets import write_spreadsheet
from cms.imports.undo import ImportUndoBlockedError, undo
from tests.cms.imports import files
from tests.cms.imports.files import join_row_messages, states, upload
from tests.training import making
from training.catalogue.models import CourseSession, SessionSlot
from training.catalogue.services import cancel_session

pytestmark = pytest.mark.django_db
staged, imported = partial(files.staged, "course-sessions"), partial(files.imported, "course-sessions")

ONE_DAY = "12/03/2027 9:00-12:30 ; 12/03/2027 13:30-17:00"


@pytest.fixture
def course(db):
    return making.course(provider=making.provider(name="Institut d’essai"), code="ONC-12")


def line(course, slots=ONE_DAY, **cells):
    return {
        "Formation : référence": course.reference,
        "Référence de la session": "",
        "Demi-journées": slots,
        "Modalité": "",
        "Commune": "Albi",
        "Places": "20",
    } | cells


def snapshot_database():
    slots = SessionSlot.objects.order_by("session", "day", "start").values_list(
        "session", "day", "start", "end"
    )
    return list(CourseSession.objects.order_by("pk").values()), list(slots)


def paris(*moment):
    return datetime(*moment, tzinfo=get_default_timezone())


def test_row_creates_session_with_half_days(course):
    cells = {
        "Modalité": "à distance",
        "Département": "9",
        "Places réservées hors du site": "3",
        "Ouverture des inscriptions": "01/02/2027 9h",
        "Fin des inscriptions": "10/03/2027",
        "Page d’inscription": "institut.invalid/inscription",
    }
    batch = staged(line(course, **cells))
    row = batch.rows.get()
    assert (row.state, row.title, row.has_warning) == ("new", f"{course}, 12/03/2027", False)
    assert not CourseSession.objects.exists()
    confirm(batch=batch, user=None)
    session = CourseSession.objects.get()
    assert (session.course, session.modality, session.department_id) == (course, "remote", "09")
    assert (session.capacity, session.external_seats_taken, session.places_left) == (20, 3, 17)
    assert (session.starts_at, session.ends_at) == (paris(2027, 3, 12, 9), paris(2027, 3, 12, 17))
    assert (session.opens_at, session.closes_at) == (paris(2027, 2, 1, 9), paris(2027, 3, 10, 23, 59))
    assert session.registration_url == "https://institut.invalid/inscription"
    assert [str(slot) for slot in session.slots.all()] == [
        "12/03/2027, 09:00–12:30",
        "12/03/2027, 13:30–17:00",
    ]
    entry = AuditEntry.objects.for_instance(session).get()
    assert (entry.action, entry.data["import"]) == ("backoffice.import_create", batch.pk)


@pytest.mark.parametrize(
    "typed",
    [
        ONE_DAY,
        "12/03/2027 9h-12h30 ; 13h30-17h",
        "le 12/03/2027 de 9h à 12h30\n12/03/2027 : 13:30 – 17:00",
        "12-03-2027, 13:30-17:00; 2027-03-12 09:00-12:30",
    ],
)
def test_free_form_half_days_are_parsed(course, typed):
    imported(line(course, typed))
    assert [str(slot) for slot in SessionSlot.objects.all()] == [
        "12/03/2027, 09:00–12:30",
        "12/03/2027, 13:30–17:00",
    ]


@pytest.mark.parametrize(
    ("cells", "message"),
    [
        ({"Demi-journées": "le matin"}, "« le matin » n’est pas reconnu. Indiquez la date puis les horaires"),
        ({"Demi-journées": "12/03/2027"}, "n’est pas reconnu"),
        ({"Demi-journées": "9:00-12:30"}, "n’est pas reconnu"),
        ({"Demi-journées": "12/03/2027 9:00-17:00"}, "dure plus de cinq heures"),
        ({"Demi-journées": "12/03/2027 12:00-9:00"}, "finit avant de commencer"),
        ({"Demi-journées": "12/03/2027 9:00-12:00 ; 11:00-13:00"}, "se chevauchent"),
        ({"Demi-journées": "12/03/2027 25:00-26:00"}, "25:00 n’est pas une heure"),
        ({"Demi-journées": "31/02/2027 9:00-12:00"}, "Cette date n’existe pas"),
        ({"Demi-journées": "12/03/0207 9:00-12:00"}, "doit être comprise entre"),
        ({"Demi-journées": "12/03/1900 9:00-12:00"}, "entre 1901 et 2200"),
        ({"Places": "999999"}, "entre 1 et 10000"),
        ({"Places": "12,5"}, "entier"),
        ({"Places": "vingt"}, "Ce n’est pas un nombre"),
        ({"Département": "99"}, "Le département « 99 » n’est pas enregistré"),
        ({"Adresse": "x" * 301}, "le maximum est de 300"),
        ({"Ouverture des inscriptions": "bientôt"}, "Indiquez la date puis l’heure"),
        (
            {"Ouverture des inscriptions": "02/02/2027", "Fin des inscriptions": "01/02/2027"},
            "postérieure à leur ouverture",
        ),
        ({"Formation : référence": "F99999"}, "Aucune formation enregistrée"),
        ({"Formation : référence": ""}, "Indiquez la référence de la formation"),
        (
            {"Formation : référence": "", "Organisme": "Institut d’essai", "Formation": "Inconnue"},
            "importez d’abord les formations",
        ),
    ],
)
@pytest.mark.slow
def test_invalid_row_is_refused_with_reason(course, cells, message):
    row = staged(line(course, **cells)).rows.get()
    assert row.state == "refused"
    assert message in join_row_messages(row)


def test_course_is_matched_by_provider_reference_or_title(course):
    provider_cells = {"Formation : référence": "", "Organisme": "INSTITUT D'ESSAI"}
    imported(line(course, **provider_cells, **{"Formation : référence de l’organisme": "onc-12"}))
    batch = staged(line(course, **provider_cells, Formation=course.title))
    assert states(batch) == {"unchanged": 1}
    making.course(provider=course.provider, code="ONC-13", team=False)
    row = staged(line(course, **provider_cells, Formation=course.title)).rows.get()
    assert "Plusieurs formations de cet organisme ont ce titre" in join_row_messages(row)


def test_session_is_matched_by_first_day_then_reference(course):
    imported(line(course))
    imported(
        line(course, "12/03/2027 9:00-12:30 ; 13/03/2027 9:00-12:30", **{"Référence de la session": "S1"})
    )
    session = CourseSession.objects.get()
    assert (session.code, session.when) == ("S1", "du 12/03/2027 au 13/03/2027")
    imported(line(course, "02/04/2027 9:00-12:30", Commune="", **{"Référence de la session": "s1"}))
    session = CourseSession.objects.get()
    assert (session.code, session.city, session.when) == ("S1", "Albi", "le 02/04/2027")
    assert session.slots.count() == 1


def test_same_day_sessions_are_distinguished_by_reference(course):
    groups = [line(course, **{"Référence de la session": code}) for code in ("A", "B")]
    imported(*groups)
    assert states(staged(*groups)) == {"unchanged": 2}
    row = staged(line(course)).rows.get()
    assert "indiquez la référence de la session" in join_row_messages(row)
    assert states(staged(line(course, "05/05/2027 9:00-12:00"), line(course, "05/05/2027 14:00-17:00"))) == {
        "new": 1,
        "refused": 1,
    }


def test_indistinguishable_rows_are_not_imported(course):
    batch = staged(line(course), line(course, **{"Référence de la session": "B"}))
    with pytest.raises(BusinessRuleError, match="Lignes 2 et 3.*le même premier jour"):
        confirm(batch=batch, user=None)
    assert not CourseSession.objects.exists()


def test_export_reimports_unchanged_and_contains_no_secret(course):
    secret = "https://visio.invalid/salle-secrete"
    opening = {"opens_at": paris(2027, 1, 4, 8, 30), "closes_at": paris(2027, 2, 4, 8, 30)}
    making.session(course, remote_link=secret, address="1 rue\r\nde l’Essai", **opening)
    CourseSession.objects.create(course=course, place="Salle 3")
    headings, rows = get_format("course-sessions").export_rows()
    assert secret not in str(rows)
    for extension in ("csv", "xlsx"):
        batch = upload(
            "course-sessions", write_spreadsheet(extension, headings, rows), name=f"sessions.{extension}"
        )
        assert states(batch) == {"unchanged": 2}, [row.changes for row in batch.rows.all()]


def test_video_conference_link_is_never_imported(course):
    session = making.session(course, code="S1", remote_link="https://visio.invalid/a")
    headings = {"Référence de la session": "S1", "Lien de la visioconférence": "https://mal.invalid"}
    batch = imported(line(course, **headings))
    assert "Lien de la visioconférence" in " ".join(batch.notes)
    session.refresh_from_db()
    assert session.remote_link == "https://visio.invalid/a"


def test_xlsx_datetime_cell_keeps_its_time(course):
    opening = paris(2027, 2, 1, 9, 30)
    cells = {"Ouverture des inscriptions": opening.replace(tzinfo=None)}
    imported(line(course, **cells), name="sessions.xlsx")
    assert CourseSession.objects.get().opens_at == opening


def test_preview_warns_of_unusual_values(course):
    distant_day = date(today().year + 10, 3, 12)
    session = making.session(course, code="S1")
    cancel_session(session=session, reason="Salle fermée")
    for cells, expected_text in (
        (line(course, f"{distant_day:%d/%m/%Y} 9:00-12:00"), "vérifiez l’année"),
        (line(course, ""), "n’a pas de date"),
        (line(course, "01/05/2027 9:00-12:00"), "samedi 1er mai 2027 est férié"),
        (line(course, **{"Places dans la salle": "12"}), "dépasse la capacité de la salle"),
        (line(course, Places="2", **{"Places réservées hors du site": "3"}), "places réservées dépasse"),
        (line(course, "", **{"Référence de la session": "S1"}), "est annulée. L’import ne la rétablit pas"),
    ):
        row = staged(cells).rows.get()
        assert row.has_warning or "annulée" in expected_text, (
            "nothing is asked of a session that stays cancelled"
        )
        assert expected_text in join_row_messages(row)


def test_undo_reverts_import_while_unmodified(course):
    session = making.session(course, code="S1", opens_at=paris(2026, 1, 4, 8, 30) + timedelta(seconds=12))
    before = snapshot_database()
    lines = [line(course, **{"Référence de la session": "S1", "Ouverture des inscriptions": "(vide)"})]
    lines.append(line(course, "02/04/2027 9:00-12:30"))
    batch = imported(*lines)
    assert states(batch) == {"changed": 1, "new": 1}
    undo(batch=batch, user=None)
    assert snapshot_database() == before
    batch = imported(*lines)
    cancel_session(session=session, reason="Salle fermée")
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis") as blocked:
        undo(batch=batch, user=None)
    assert "a été modifiée depuis" in " ".join(blocked.value.reasons)
    assert CourseSession.objects.count() == 2


def test_import_adds_and_removes_half_days_at_other_venue(course):
    """The cell holds venues and trainers. Video links are not in it and are preserved."""
    session = making.two_days(course, code="S1")
    session.slots.filter(pk=session.slots.first().pk).update(
        modality="remote", remote_link="https://visio.invalid/a"
    )
    headings, rows = get_format("course-sessions").export_rows()
    assert "visio.invalid" not in str(rows)
    assert states(upload("course-sessions", write_spreadsheet("csv", headings, rows), name="s.csv")) == {
        "unchanged": 1
    }
    trainer = course.team.get().trainer
    cell = (
        "12/03/2027 9:00-12:30 ; 13/03/2027 9:00-12:30 [salle : Hôpital ; commune : Rodez ; "
        f"département : 12 ; places : 30 ; intervenants : {trainer.person}] ; 14/03/2027 9:00-12:00 [visio]"
    )
    batch = imported(line(course, cell, **{"Référence de la session": "S1"}))
    first_sitting, other, last = CourseSession.objects.get().sittings
    assert (first_sitting.place, other.place, last.place) == (
        "Salle Garonne, Albi",
        "Hôpital, Rodez",
        "À distance",
    )
    assert (other.trainers, other.venue.room_seats) == ([str(trainer)], 30)
    undo(batch=batch, user=None)
    assert [slot.connection for slot in CourseSession.objects.get().slots.all()][
        0
    ] == "https://visio.invalid/a"
    assert [first_sitting.trainers for first_sitting in CourseSession.objects.get().sittings][-1] == [
        str(trainer)
    ]
    unknown_trainer_cell = cell.replace(str(trainer.person), "Inconnue Personne")
    row = staged(line(course, unknown_trainer_cell, **{"Référence de la session": "S1"})).rows.get()
    assert "à ajouter d’abord aux intervenants" in join_row_messages(row)
