"""Safeguards against careless or malicious directory contacts, and against harmful import undos."""

import pytest
from django.urls import reverse

from care.entries.forms import ChangeReviewForm
from care.entries.services import batches, changes
from care.models import TumorBoard
from cms.imports.undo import ImportUndoBlockedError, undo
from tests import factories
from tests.care import factories as care_factories
from tests.care.factories import get_days_held
from tests.cms.backoffice.helpers import get_edit_data
from tests.cms.imports.helpers import join_row_messages, run_import, stage_rows

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("clock")]


def test_import_rejects_board_with_unreviewed_change():
    board = care_factories.create_board()
    changes.propose(entry=board, values={"place": "Non relu"}, checked=False)
    row = stage_rows(
        "boards", {"Référence": board.reference, "Nom": board.title, "Lieu": "Salle 2"}
    ).rows.get()
    assert row.state == "refused" and "vérifiez d’abord" in join_row_messages(row)


def test_import_reads_day_and_hour_and_cannot_be_undone_after_rejection():
    care_factories.create_facility("Hôpital des Essais")
    line = {"Nom": "RCP", "Établissement": "Hôpital des Essais", "Commune": "Toulouse", "Code": "202"}
    batch = run_import(
        "boards",
        line | {"Localisation": "Digestif", "Jour": "Jeudi", "Heure": "17:30", "Quorum": care_factories.TRIO},
    )
    assert get_days_held(TumorBoard.objects.get(), 2027, 3) == [4, 11, 18, 25]
    care_factories.validate_changes({batches.get_next_batch_lines().get().pk: "Non"})
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis") as blocked:
        undo(batch=batch, user=None)
    assert "dans un lot soumis à l’autorité" in blocked.value.reasons[0]


def test_rejecting_one_suspension_date_rejects_both():
    board = care_factories.create_board()
    changes.propose(
        entry=board, values={"suspended_from": "2027-04-05", "suspended_until": "2027-04-20"}, checked=False
    )
    lines = list(board.changes.all())
    form = ChangeReviewForm({f"line_{lines[1].pk}": "Trop long"}, lines=lines)
    assert form.is_valid() and len(form.refusal_reasons_by_change_id()) == 2


def test_naming_coordinator_requests_no_other_change(client):
    board = care_factories.create_board(
        organisation=care_factories.create_facility(None, "ME025"), access="Sans accès : appeler."
    )
    doctor = factories.create_affiliation(organisation=board.organisation).person
    client.force_login(care_factories.create_secretary(board.organisation))
    url = reverse("espace_board_change", args=[board.pk])
    data = get_edit_data(client, url)
    assert client.post(url, data | {"sites": ["9" * 30]}).status_code == 200
    client.post(url, data | {"coordinator": doctor.pk})
    assert board.changes.get().field == "coordinator"


def test_out_of_range_id_matches_no_board(admin_client):
    assert admin_client.get(f"/admin/tumorboard/inspect/{10**30}/").status_code == 404


def test_calendar_url_with_query_string_redirects_to_canonical_url(client):
    url = reverse("care_calendar", args=["localisation", "digestif"])
    assert client.get(f"{url}?x=1").url == url
