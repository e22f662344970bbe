"""Safeguards against careless or malicious directory contacts, and against harmful import undos."""

from datetime import date, time

import pytest
from django.urls import reverse

from care.boards.services import sessions
from care.boards.services.centres import update_board_centres
from care.entries.forms import ChangeReviewForm
from care.entries.services import batches, changes
from care.models import CentreAttachment, TumorBoard
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.imports.undo import ImportUndoBlockedError, undo
from cms.mail.models import Message
from tests import factories
from tests.care import factories as care_factories
from tests.care.factories import get_days_held, get_session, reload_entry
from tests.cms.backoffice.helpers import get_edit_data, get_html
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


def test_staff_edit_does_not_verify_draft_and_url_omits_initial_name():
    board = changes.create_entry(
        model=TumorBoard, values=care_factories.build_board_values("RCP du Dr Vantard"), checked=False
    )
    changes.propose(entry=board, values={"notes": "Appeler", "title": "RCP foie"}, checked=True)
    opening = board.changes.get()
    assert opening.state == "proposed" and "tous les jeudis" in opening.after
    assert "vantard" not in reload_entry(board).slug


def test_handover_refuses_draft_limits_emails_and_hides_suspended_board(site, client):
    board = care_factories.create_board()
    other = care_factories.create_board("Voisine", schedule="mardi 8 h")
    care_factories.create_secretary(other.organisation)
    with pytest.raises(BusinessRuleError, match="publiée"):
        sessions.cancel_sessions(
            session=get_session(care_factories.create_draft_board(), 2027, 3, 4), substitute_board=other
        )
    for _ in range(3):
        sessions.cancel_sessions(session=get_session(board, 2027, 3, 4), substitute_board=other)
        sessions.restore_sessions(session=get_session(board, 2027, 3, 4))
    assert Message.objects.count() == 2
    sessions.cancel_sessions(session=get_session(board, 2027, 3, 4), substitute_board=other)
    changes.propose(entry=other, values={"suspended_from": "2027-03-01"}, checked=True)
    assert "Voisine" not in get_html(client.get(f"/rcp/{board.slug}/"))


def test_handovers_are_limited_per_account_per_day(site, set_rate_limit):
    set_rate_limit("board_handover", "1/d/key")
    board = care_factories.create_board()
    other = care_factories.create_board("Voisine", schedule="mardi 8 h")
    handover = {"substitute_board": other, "user": factories.UserFactory()}
    sessions.cancel_sessions(session=get_session(board, 2027, 3, 4), **handover)
    with pytest.raises(BusinessRuleError, match="Réessayez demain"):
        sessions.cancel_sessions(session=get_session(board, 2027, 3, 11), **handover)


def test_mistyped_year_cancels_nothing_and_month_is_restored_at_once():
    board = care_factories.create_board()
    with pytest.raises(BusinessRuleError, match="vérifiez l’année"):
        sessions.cancel_sessions(session=get_session(board, 2027, 3, 4), until=date(2028, 3, 31))
    sessions.cancel_sessions(session=get_session(board, 2027, 3, 4), until=date(2027, 3, 31))
    assert sessions.restore_sessions(session=get_session(board, 2027, 3, 4), until=date(2027, 3, 31)) == 4
    assert get_days_held(board, 2027, 3) == [4, 11, 18, 25]


def test_moved_session_cannot_be_restored_to_a_past_date(clock):
    board = care_factories.create_board()
    sessions.move_session(session=get_session(board, 2027, 3, 4), day=date(2027, 3, 5), hour=time(8))
    clock.move_to(care_factories.local_datetime(2027, 3, 4, 20).timestamp())
    with pytest.raises(BusinessRuleError, match="est passée"):
        sessions.restore_sessions(session=get_session(board, 2027, 3, 4))


def test_rejecting_one_suspension_date_rejects_both():
    board = care_factories.create_board()
    changes.propose(
        entry=board, values={"suspended_from": "2027-04-05", "suspended_until": "2027-04-20"}, checked=False
    )
    lines = list(board.changes.all())
    form = ChangeReviewForm({f"line_{lines[1].pk}": "Trop long"}, lines=lines)
    assert form.is_valid() and len(form.refusal_reasons_by_change_id()) == 2


def test_3c_loses_boards_of_facility_that_left():
    hospital = care_factories.create_facility()
    former = care_factories.create_centre(hospital)
    board = care_factories.create_board(organisation=hospital, centre=former.pk)
    maryse = care_factories.create_secretary(former)
    CentreAttachment.objects.update(end_on=factories.today())
    new = CentreAttachment.objects.create(facility=hospital, centre=care_factories.create_centre()).centre
    update_board_centres()
    assert reload_entry(board).centre == new and not TumorBoard.objects.visible_to(maryse).exists()


def test_naming_coordinator_requests_no_other_change(client):
    board = care_factories.create_board(
        organisation=care_factories.create_facility(None, "ME025"), access="Sans accès : appeler."
    )
    doctor = factories.create_affiliation(organisation=board.organisation).person
    client.force_login(care_factories.create_secretary(board.organisation))
    url = reverse("espace_board_change", args=[board.pk])
    assert client.post(url, get_edit_data(client, url, sites=["9" * 30])).status_code == 200
    client.post(url, get_edit_data(client, url, coordinator=doctor.pk))
    assert board.changes.get().field == "coordinator"


def test_same_name_in_same_town_gets_distinct_url(monkeypatch):
    suffixes = iter(["2222", "2222", "3333"])
    monkeypatch.setattr(changes, "get_random_string", lambda *_: next(suffixes))
    assert care_factories.create_draft_board().slug != care_factories.create_draft_board().slug


def test_out_of_range_id_matches_no_board(admin_client):
    assert admin_client.get(f"/admin/tumorboard/inspect/{10**30}/").status_code == 404


def test_calendar_url_with_query_string_redirects_to_canonical_url(client):
    url = reverse("care_calendar", args=["localisation", "digestif"])
    assert client.get(f"{url}?x=1").url == url


def test_contact_cannot_revert_closure_decided_by_staff(create_staff_user):
    board = care_factories.create_board()
    closure = {"closed_on": "2027-06-01"}
    changes.propose(entry=board, values=closure, checked=True, user=create_staff_user(Role.DIRECTORY_MANAGER))
    with pytest.raises(BusinessRuleError, match="contactez-le"):
        changes.propose(entry=board, values={"closed_on": None}, checked=False)
    assert not board.changes.get(field="closed_on").can_be_cancelled
