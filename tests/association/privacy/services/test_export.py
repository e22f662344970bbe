"""The rows and columns of the export of a person's data. ../test_export.py checks that no table is missed."""

from dataclasses import replace

import pytest

from association.people.models import Profession
from association.privacy.services import export
from tests.association.privacy.services.erasure_helpers import EMAIL, MENTION, POLICIES
from tests.association.privacy.services.factories import DAY, create_row

ONLY_A_MENTION = {"Texte qui vous mentionne": "Le réseau vous envoie le passage sur demande."}


@pytest.fixture
def read(monkeypatch):
    """Return a function that exports one table, whose policy may be changed."""

    def read_table(subject, label, **changes):
        monkeypatch.setattr(export, "get_table_policies", lambda: [replace(POLICIES[label], **changes)])
        return [row for section in export.get_export_sections(subject) for row in section.rows]

    return read_table


def test_row_has_readable_values_and_the_last_day_of_a_period(read, subject, person, today):
    hospital = create_row("organisations.Organisation", name="CH d’essai")
    dates = {"start_on": today - 9 * DAY, "end_on": today}
    create_row("people.Affiliation", person=person, organisation=hospital, practice_mode="S", **dates)

    (row,) = read(subject, "people.Affiliation")

    assert (row["Organisation"], row["Mode d’exercice"]) == ("CH d’essai", "Salarié")
    assert row["Jusqu’au"] == today - DAY
    assert row.keys().isdisjoint({"ID", "Personne"})


def test_lists_computed_columns_files_and_related_values_are_exported(read, subject, person):
    profession = Profession.objects.first()
    person.professions.add(profession)
    create_row("people.InterestLink", declaration=create_row("people.InterestDeclaration", person=person))
    for name in ("pv/2026/minutes.pdf", ""):
        create_row("governance.Meeting", created_by=person.user, pending_minutes=name)

    (row,) = read(subject, "people.Person")
    links = read(subject, "people.InterestLink", export_columns={"Par": "declaration__person__last_name"})
    meetings = read(
        subject, "governance.Meeting", export_columns={"PV": "pending_minutes"}, is_staff_work=False
    )

    assert (row["Professions"], row["Champs personnalisés"]) == ([str(profession)], "")
    assert links == [{"Par": "Canari"}]
    assert sorted(meeting["PV"] for meeting in meetings) == ["", "minutes.pdf"]


def test_secret_and_derived_columns_are_left_out(read, subject):
    (account,) = read(subject, "people.User")
    (record,) = read(subject, "people.Person", export_columns={})

    assert account["Adresse e-mail"] == EMAIL
    assert "Mot de passe" not in account
    assert record.keys().isdisjoint({"Search text", "Name key", "Compte"})


def test_text_that_the_person_wrote_at_work_or_that_names_them_is_not_disclosed(read, subject, user, today):
    create_row("correspondence.Correspondence", kind="note", author=user, note="Directeur en conflit")
    create_row("organisations.Organisation", notes=MENTION)
    create_row("quality.Complaint", details=MENTION)

    assert read(replace(subject, was_staff=True), "correspondence.Correspondence") == [{"Date": today}]
    assert read(subject, "organisations.Organisation") == [ONLY_A_MENTION]
    assert read(subject, "quality.Complaint") == [ONLY_A_MENTION]


def test_reviewed_column_is_only_in_the_export_that_staff_send(read, subject, signed_in_subject, person):
    create_row("correspondence.Correspondence", kind="note", note="Votre dossier").people.add(person)

    subjects = [
        read(reader, "correspondence.Correspondence")[0]["Texte"] for reader in (subject, signed_in_subject)
    ]

    assert subjects == ["Votre dossier", export.ON_REQUEST_MESSAGE]


@pytest.mark.parametrize(
    ("limit", "value", "shown"),
    [
        ("MAX_ROWS_PER_TABLE", 3, 3),
        ("MAX_ROWS_PER_TABLE", 2, 2),
        ("MAX_CHARACTERS_PER_TABLE", 8, 3),
        ("MAX_CHARACTERS_PER_TABLE", 7, 2),
    ],
)
def test_only_the_self_service_export_is_limited(
    read, person, subject, signed_in_subject, monkeypatch, limit, value, shown
):
    monkeypatch.setattr(export, limit, value)
    for _ in range(3):
        create_row("people.PersonEmail", person=person, source="Test")
    options = {"export_columns": {"Source": "source"}}

    rows = read(signed_in_subject, "people.PersonEmail", **options)

    assert rows.count({"Source": "Test"}) == shown
    assert ("Trop de lignes" in rows[0]) is (shown < 3)
    assert read(subject, "people.PersonEmail", **options) == [{"Source": "Test"}] * 3
