"""Import of a 3C's spreadsheet of tumour boards."""

from datetime import time, timedelta

import pytest
from django.template import Context, Template

from care.entries.services import batches
from care.models import TumorBoard
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format
from cms.imports.undo import undo
from tests import factories
from tests.care import factories as care_factories
from tests.cms.imports.helpers import count_states, join_row_messages, run_import, stage_rows, upload
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.usefixtures("hospital")
LINE = {
    "Nom de la RCP": "RCP digestive",
    "Établissement": "Hôpital des Essais",
    "Commune": "Toulouse",
    "Code": "202",
    "Spécialité": "Digestif",
    "Jour et heure": "1er et 3ème mardi 17h30",
    "Clôture des inscriptions": "2 jours",
    "Quorum": "Oncologie médicale, radiothérapie, chirurgie (2)",
    "Téléphone": "0536490001",
}


@shared_fixture
def hospital():
    return care_factories.create_facility("Hôpital des Essais")


def test_row_creates_board_with_sessions_pending_approval(hospital):
    centre = care_factories.create_centre(hospital)
    batch = run_import("boards", LINE)
    board = TumorBoard.objects.get()
    assert (board.centre, board.cutoff_hours, board.validated_on) == (centre, 48, None)
    assert (board.phone, board.professional_phone) == ("", "05 36 49 00 01")
    assert board.sessions.exists() and batches.get_next_batch_lines().get().entry_id == board.pk
    assert count_states(stage_rows("boards", LINE | {"Nom de la RCP": "rcp DIGESTIVE"})) == {"changed": 1}
    undo(batch=batch, user=None)
    assert not TumorBoard.objects.exists()


@pytest.mark.parametrize(
    ("cells", "state", "expected_message"),
    [
        ({"Code": "213"}, "refused", "choisissez « Os, tissus mous, myélome (209) »"),
        ({"Code": "457"}, "new", "n’est pas un code de RCP"),
        ({"Jour et heure": "un mardi sur deux, 18 h"}, "new", "Ajoutez la date d’une séance"),
        ({"Spécialité": "Uro, Divers"}, "asked", "À quoi correspond"),
        ({"Jour et heure": ""}, "refused", "le jour et l’heure"),
        ({"Quorum": "oncologie, sorcier"}, "refused", "« sorcier » n’est pas reconnu"),
        ({"Quorum": "oncologie, chirurgie"}, "new", "présent en radiothérapie"),
    ],
)
def test_preview_reports_errors(cells, state, expected_message):
    row = stage_rows("boards", LINE | cells).rows.get()
    assert row.state == state and expected_message in join_row_messages(row)


@pytest.mark.parametrize(
    "cells",
    [
        {"Téléphone": "05.36.49.00.01 (poste 12)"},
        {"Jour et heure": "A la demande"},
        {"Jour et heure": "lundi 8h\njeudi 17h"},
        {"Coordonnateur": "Dr Inconnu"},
    ],
)
def test_line_that_needs_no_attention_has_no_warning(cells):
    row = stage_rows("boards", LINE | cells).rows.get()
    assert (row.state, row.has_warning) == ("new", False), join_row_messages(row)


def test_extension_is_kept_and_not_dialled():
    run_import("boards", LINE | {"Téléphone": "0536490001 p. 12345"})
    number = TumorBoard.objects.get().professional_phone
    link = Template("{% load typography %}{{ number|tel }}").render(Context({"number": number}))
    assert (number, link) == ("05 36 49 00 01 poste 12345", "+33536490001")


def test_room_change_is_immediate_kind_change_pending_both_undoable(hospital):
    board = care_factories.create_board(organisation=hospital, place="Salle A")
    batch = run_import(
        "boards", {"Référence": board.reference, "Nom": board.title, "Lieu": "Salle B", "Type": "Recours"}
    )
    assert (care_factories.reload_entry(board).place, care_factories.reload_entry(board).kind) == (
        "Salle B",
        "standard",
    )
    undo(batch=batch, user=None)
    assert (
        care_factories.reload_entry(board).place == "Salle A" and not batches.get_next_batch_lines().exists()
    )


def test_reimporting_export_changes_nothing(hospital):
    care_factories.create_board(
        organisation=hospital,
        quorum=f"{care_factories.TRIO}, anapath (avis écrit)",
        charter_signed_on="2025-02-03",
        access="Un\nDeux",
        coordinator=factories.create_person().pk,
        video_url="https://visio.invalid/rcp",
    )
    run_import("boards", LINE | {"Nom de la RCP": "RCP foie", "Jour et heure": "À la demande"})
    headings, rows = get_format("boards").export_rows()
    assert count_states(upload("boards", [headings, *rows])) == {"unchanged": 2}


def test_new_name_for_the_site_and_rhythm_of_an_existing_board_is_questioned():
    run_import("boards", LINE)
    renamed = LINE | {"Nom de la RCP": "RCP Dig"}
    for cells in (LINE, renamed | {"Spécialité": "Uro"}, renamed | {"Jour et heure": "lundi 8h"}):
        assert stage_rows("boards", cells).rows.get().state != "asked", cells
    row = stage_rows("boards", renamed).rows.get()
    [question] = [message for message in row.messages if message.get("choices")]
    (same, _), (other, _) = question["choices"]
    assert row.state == "asked"
    assert stage_rows("boards", renamed | {question["column"]: other}).rows.get().state == "new"
    run_import("boards", renamed | {question["column"]: same})
    assert TumorBoard.objects.get().title == "RCP Dig"


def test_facility_with_a_similar_name_is_offered_but_not_preselected():
    care_factories.create_facility("Institut des Essais")
    row = stage_rows("boards", LINE | {"Établissement": "CH des Essais"}).rows.get()
    [question] = [message for message in row.messages if message.get("choices")]
    assert (len(question["choices"]), question["likely"]) == (2, False)


def test_coordinator_with_an_account_or_a_namesake_must_be_confirmed(hospital):
    for last_name, user in (("Roux", factories.UserFactory()), ("Blanc", None), ("Blanc", None)):
        factories.create_affiliation(
            organisation=hospital, person=factories.create_person(last_name=last_name, user=user)
        )
    for name in ("Dr Roux", "Dr Blanc"):
        row = stage_rows("boards", LINE | {"Coordonnateur": name}).rows.get()
        assert row.state == "asked" and "De qui s’agit-il" in join_row_messages(row)


#: (name, speciality, expected sites, expected official code).
SUBJECTS = [
    ("RCP ORL", "ORL", {"orl-cmf"}, "214"),
    ("RCP Uro", "Uro", {"urologie"}, "215"),
    ("RCP thoracique", "Poumon", {"thorax"}, "203"),
    ("Dermato", "Dermato", {"dermatologie"}, "210"),
    ("RCP sein-gynéco", "Sein / Gynéco", {"senologie", "gynecologie"}, "211"),
    ("RCP DIGESTIVE", "", {"digestif"}, "202"),
    ("RCP VADS", "Tête et cou", {"orl-cmf"}, "214"),
    ("Neuro-onco", "", {"neurologie"}, "212"),
    ("RCP TNE", "Tumeurs neuro-endocrines", {"endocrinien-tne"}, "204"),
    ("RCP sarcomes", "Sarcomes", {"sarcome"}, "209"),
    ("RCP générale", "Polyvalente", {"polyvalente"}, "221"),
    ("RCP hémato", "Hémato", {"hematologie"}, "205"),
]
#: (frequency, day, time, expected schedule).
RHYTHMS = [
    ("", "Tous les jeudis", time(17, 30), "tous les jeudis, 17 h 30"),
    ("", "Hebdo - lundi", time(8), "tous les lundis, 8 h"),
    ("Hebdomadaire", "Mardi", "12h30-14h", "tous les mardis, de 12 h 30 à 14 h"),
    ("1x/semaine", "Mer.", 18, "tous les mercredis, 18 h"),
    ("Bimensuelle", "1er et 3ème mardi", time(18), "1er et 3e mardi du mois, 18 h"),
    ("Mensuelle", "Dernier vendredi", "13H", "dernier vendredi du mois, 13 h"),
    ("Semaines paires", "JEUDI", timedelta(hours=17), "les jeudis des semaines paires, 17 h"),
    ("2e et 4e", "lundi soir", "18.30", "2e et 4e lundi du mois, 18 h 30"),
    ("", "Vendredi après-midi", time(14), "tous les vendredis, 14 h"),
    ("", "Vendredi après-midi", "", "Vendredi après-midi (dates auprès du secrétariat)"),
    ("A la demande", "", "", "A la demande (dates auprès du secrétariat)"),
    ("Par quinzaine", "mardi", time(8, 15), "Par quinzaine, mardi, 8 h 15 (dates auprès du secrétariat)"),
    ("", "jeudi sauf vacances scolaires", "", "jeudi sauf vacances scolaires (dates auprès du secrétariat)"),
]  # fmt: skip
TEAMS_LINK = f"https://teams.invalid/l/meetup-join/19%3ameeting_{'x' * 200}%40thread.v2/0"
#: (place, video, expected place, modality and link).
PLACES = [
    ("Salle A", "Non", ("Salle A", "sur-place", "")),
    ("Salle B", "Oui", ("Salle B", "mixte", "")),
    ("", f"Teams : {TEAMS_LINK}", ("", "mixte", TEAMS_LINK)),
    (f"Salle C - {TEAMS_LINK}", "", ("Salle C", "mixte", TEAMS_LINK)),
    ("idem", "-", ("Salle C", "mixte", TEAMS_LINK)),
]


@pytest.mark.slow
def test_list_of_24_boards_as_a_secretary_keeps_it_imports_without_a_question():
    rows = [
        ["RCP du 3C – mise à jour de janvier"],
        [],
        ["Établissement", "Ville", "RCP", "Spécialité", "Fréquence", "Jour", "Heure", "Salle", "Visio",
         "Coordonnateur", "Tél secrétariat", "Observations"],
    ]  # fmt: skip
    expected = {}
    for facility_name in ("CH des Causses", "Clinique du Parc"):
        facility = care_factories.create_facility(facility_name)
        doctor = factories.create_person(first_name="Éva", last_name="Le Goff")
        factories.create_affiliation(organisation=facility, person=doctor)
        for title, speciality, sites, code in SUBJECTS:
            number = len(expected)
            *when, schedule = RHYTHMS[number % len(RHYTHMS)]
            *where, place = PLACES[number % len(PLACES)]
            name = ("Dr Le Goff", "Pr E. LE GOFF", "LE GOFF Eva", "Dr P. Le Goff")[number % 4]
            rows.append(
                [facility_name, "Toulouse", title, speciality, *when, *where, name, "05.36.49.00.01", ""]
            )
            coordinator = (None, f"Coordonnateur : {name}") if "P." in name else (doctor, "")
            expected[facility, title] = (sites, code, schedule, place, coordinator)
    batch = upload("boards", rows, name="RCP.xlsx")
    assert count_states(batch) == {"new": 24}, [
        join_row_messages(row) for row in batch.rows.exclude(state="new")
    ]
    confirm(batch=batch, user=None)
    assert expected == {
        (board.organisation, board.title): (
            {site.code for site in board.sites.all()},
            board.code.code,
            board.schedule.replace("\u00a0", " "),
            (board.place, board.modality, board.video_url),
            (board.coordinator, board.notes),
        )
        for board in TumorBoard.objects.all()
    }
    assert all(board.sessions.exists() != board.has_text_schedule for board in TumorBoard.objects.all())
    assert batches.get_next_batch_lines().count() == 22, "only the haematology boards lack a quorum"
    assert count_states(upload("boards", rows, name="RCP.xlsx")) == {"unchanged": 24}
