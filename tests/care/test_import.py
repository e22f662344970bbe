"""Import of a 3C's spreadsheet of tumour boards."""

import pytest

from care.entries.services import batches
from care.models import TumorBoard
from cms.core.errors import BusinessRuleError
from cms.imports.formats import get_format
from cms.imports.undo import undo
from tests.care import making
from tests.cms.imports.files import imported, join_row_messages, staged, states, upload

pytestmark = pytest.mark.django_db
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


@pytest.fixture(autouse=True)
def hospital(db):
    return making.facility("Hôpital des Essais")


def test_row_creates_board_with_sessions_pending_approval(hospital):
    centre = making.centre(hospital)
    batch = imported("boards", LINE)
    board = TumorBoard.objects.get()
    assert (board.centre, board.cutoff_hours, board.validated_on) == (centre, 48, None)
    assert (board.phone, board.professional_phone) == ("", "05 36 49 00 01")
    assert board.sessions.exists() and batches.get_next_batch_lines().get().entry_id == board.pk
    assert states(staged("boards", LINE | {"Nom de la RCP": "rcp DIGESTIVE"})) == {"changed": 1}
    undo(batch=batch, user=None)
    assert not TumorBoard.objects.exists()


@pytest.mark.parametrize(
    ("cells", "state", "expected_message"),
    [
        ({"Code": "213"}, "refused", "choisissez « Os, tissus mous, myélome (209) »"),
        ({"Code": "457"}, "refused", "n’est pas un code de RCP"),
        ({"Jour et heure": "un mardi sur deux, 18 h"}, "refused", "Ajoutez la date d’une séance"),
        ({"Jour et heure": ""}, "refused", "le jour et l’heure"),
        ({"Quorum": "oncologie, sorcier"}, "refused", "« sorcier » n’est pas reconnu"),
        ({"Quorum": "oncologie, chirurgie"}, "new", "présent en radiothérapie"),
    ],
)
def test_preview_reports_errors(cells, state, expected_message):
    row = staged("boards", LINE | cells).rows.get()
    assert row.state == state and expected_message in join_row_messages(row)


def test_room_change_is_immediate_kind_change_pending_both_undoable(hospital):
    board = making.board(organisation=hospital, place="Salle A")
    batch = imported(
        "boards", {"Référence": board.reference, "Nom": board.title, "Lieu": "Salle B", "Type": "Recours"}
    )
    assert (making.fresh(board).place, making.fresh(board).kind) == ("Salle B", "standard")
    undo(batch=batch, user=None)
    assert making.fresh(board).place == "Salle A" and not batches.get_next_batch_lines().exists()


def test_import_under_authority_review_cannot_be_undone():
    batch = imported("boards", LINE)
    batches.make_batch()
    with pytest.raises(BusinessRuleError):
        undo(batch=batch, user=None)


def test_reimporting_export_changes_nothing(hospital):
    making.board(
        organisation=hospital,
        quorum=f"{making.TRIO}, anapath (avis écrit)",
        charter_signed_on="2025-02-03",
        access="Un\nDeux",
    )
    headings, rows = get_format("boards").export_rows()
    assert states(upload("boards", [headings, *rows])) == {"unchanged": 1}
