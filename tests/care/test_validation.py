"""Directory changes: review by the network, then validation by the authority."""

from datetime import timedelta
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from openpyxl import load_workbook

from association.merging.services.merging import merge
from association.privacy.services.erasure import erase_person
from care.boards.services.sessions import cancel_sessions
from care.care_services.services import service_contacts
from care.entries.services import batches, changes
from care.entries.services.batches import ValidationLink
from care.entries.services.confirmations import record_reported_confirmation
from care.models import Change, DirectorySettings, TumorBoard, ValidationBatch
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.mail.models import Message
from tests import factories
from tests.care import factories as care_factories
from tests.care.factories import reload_entry
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.concurrency import run_race, without_locks

pytestmark = pytest.mark.django_db


def ask(board, **values):
    changes.propose(entry=board, values=values, checked=False)


def check(board, **reasons_by_field):
    lines = {line.field: line.pk for line in board.changes.filter(state="proposed")}
    refusal_reasons_by_change_id = {lines[name]: reason for name, reason in reasons_by_field.items()}
    changes.check_proposals(
        entry=board, read=lines.values(), refusal_reasons_by_change_id=refusal_reasons_by_change_id
    )


def get_batch_link(batch):
    batches.send_link(batch=batch, to="ars@exemple.invalid")
    return ValidationLink(reload_entry(batch)).path


def test_standard_mode_publishes_practical_changes_before_validation(site, client):
    board = care_factories.create_board(place="Salle A")
    ask(board, kind="recours", place="Salle B", phone="05 36 49 00 01")
    assert "Salle A" in get_html(client.get(f"/rcp/{board.slug}/"))
    check(board)
    page = get_html(client.get(f"/rcp/{board.slug}/"))
    assert "Salle B" in page and "05 36 49 00 01" in page and "Modification en cours" in page
    assert reload_entry(board).kind == "standard" and ">Recours<" not in page
    care_factories.validate_changes()
    page = get_html(client.get(f"/rcp/{board.slug}/"))
    assert ">Recours<" in page and "Modification en cours" not in page


def test_strict_mode_holds_phone_change_for_validation():
    DirectorySettings.objects.create(requires_authority_approval=True)
    board = care_factories.create_board()
    changes.propose(entry=board, values={"phone": "05 36 49 00 01", "notes": "Rappeler"}, checked=True)
    assert (reload_entry(board).phone, reload_entry(board).notes) == ("", "Rappeler")
    care_factories.validate_changes()
    assert reload_entry(board).phone == "05 36 49 00 01"


def test_new_board_needs_validation_and_radiotherapist(site, client):
    board = care_factories.create_draft_board(quorum="oncologie, chirurgie, radiologie")
    assert batches.get_batch_blocker() == "Il n’y a aucune modification à soumettre à l’autorité de tutelle."
    ask(board, quorum=care_factories.build_board_values()["quorum"])
    check(board)
    urls = (
        f"/rcp/{board.slug}/",
        f"/annuaires/agendas/rcp/{board.slug}.ics",
        f"/annuaires/erreur/fiche/{board.slug}/",
    )
    assert {client.get(url).status_code for url in urls} == {404}
    care_factories.validate_changes()
    assert {client.get(url).status_code for url in urls} == {200}


def test_validation_excludes_later_edits():
    board = care_factories.create_draft_board()
    batch = batches.make_batch()
    ask(board, kind="recours")
    batches.record_answer(batch=batch, refusal_reasons_by_change_id={}, signatory="ARS")
    assert reload_entry(board).kind == "standard"
    assert board.changes.get(field="kind").state == "proposed"


def test_rejected_opening_can_be_corrected_and_resubmitted():
    board = care_factories.create_draft_board()
    care_factories.create_secretary(board.organisation)
    care_factories.validate_changes({board.changes.get().pk: "Code inexact"})
    assert reload_entry(board).validated_on is None
    assert "Code inexact" in Message.objects.get(address="maryse@3c.invalid").text
    ask(board, title="RCP foie")
    assert [line.state for line in board.changes.all()] == ["refused", "proposed"]


def test_requesting_published_values_withdraws_change_request():
    board = care_factories.create_board()
    ask(board, kind="recours")
    ask(board, kind="standard")
    assert not board.changes.exists()


def test_network_approves_only_reviewed_values():
    board = care_factories.create_board()
    ask(board, place="Salle B")
    reviewed_ids = [board.changes.get().pk]
    ask(board, place="Tout autre chose")
    with pytest.raises(BusinessRuleError, match="relisez"):
        changes.check_proposals(entry=board, read=reviewed_ids, refusal_reasons_by_change_id={})


def test_partly_approved_batch_matches_on_page_export_and_pdf(site, client):
    batch, boards = care_factories.create_large_batch()
    url = get_batch_link(batch)
    refused = list(batch.lines.filter(field="place")[:12])
    answer = {f"line_{line.pk}": f"Salle inconnue {line.pk}" for line in refused} | {"signatory": "A. Durand"}
    totals = "300 acceptées + 12 refusées = 312 lignes"
    assert totals in get_html(client.post(url, answer))
    assert reload_entry(batch).decided_on is None
    for _ in range(2):
        page = client.post(url, answer | {"confirm": "oui"}, follow=True)
    worksheet = load_workbook(BytesIO(client.get(url, {"format": "xlsx"}).content)).active
    pdf_document = parse_pdf(client.get(url, {"format": "pdf"}).content)
    assert (
        totals in get_html(page) and totals in worksheet.cell(314, 1).value and totals in pdf_document.words
    )
    assert TumorBoard.objects.filter(place="").count() == 12
    assert TumorBoard.objects.filter(cost="Nouveau").count() == len(boards)
    refusal_text = Message.objects.get(kind="care.refused").text
    assert all(f"Salle inconnue {line.pk}" in refusal_text for line in refused)


def test_batch_link_ends_when_resent_withdrawn_or_expired(site, client, clock):
    care_factories.create_draft_board()
    batch = batches.make_batch()
    first = get_batch_link(batch)
    clock.shift(timedelta(seconds=1))
    second = get_batch_link(batch)
    assert [client.get(url).status_code for url in (first, second)] == [410, 200]
    assert Message.objects.filter(kind="care.batch").first().is_secret
    clock.shift(timedelta(days=91))
    assert client.get(second).status_code == 410
    third = get_batch_link(batch)
    batches.withdraw_batch(batch=batch)
    assert client.post(third, {"signatory": "x", "confirm": "oui"}).status_code == 410
    assert batches.make_batch().lines.count() == 1


def test_newer_change_replaces_change_from_withdrawn_batch():
    board = care_factories.create_board()
    changes.propose(entry=board, values={"kind": "recours"}, checked=True)
    batch = batches.make_batch()
    changes.propose(entry=board, values={"kind": "rares"}, checked=True)
    batches.withdraw_batch(batch=batch)
    line = batches.make_batch().lines.get()
    assert (line.before, line.after) == ("Standard", "Cancers rares")


def test_staff_can_record_authority_answer(staff_client, clock):
    board = care_factories.create_draft_board()
    client = staff_client(Role.DIRECTORY_MANAGER)
    client.post(reverse("validationbatch:add"))
    batch = ValidationBatch.objects.get()
    clock.shift(timedelta(hours=1))

    def copy(day):
        uploaded_pdf = SimpleUploadedFile("lettre.pdf", b"%PDF-1.4 lettre")
        return client.post(
            reverse("validationbatch:reponse", args=[batch.pk]),
            {"on": day, "signatory": "A. Durand", "file": uploaded_pdf},
        )

    assert "comprise entre" in get_html(copy("2027-04-01"))
    copy("2027-03-01")
    assert str(reload_entry(board).validated_on) == "2027-03-01"
    assert client.get(reverse("validationbatch:file", args=[batch.pk])).getvalue() == b"%PDF-1.4 lettre"


def test_facility_merged_during_review_resolves_to_merge_target():
    board = care_factories.create_board()
    merge_target = care_factories.create_facility()
    twin = care_factories.create_facility()
    changes.propose(entry=board, values={"co_organisers": [twin.pk], "organisation": twin.pk}, checked=True)
    merge(model="organisations.Organisation", survivor_id=merge_target.pk, absorbed_id=twin.pk, user=None)
    care_factories.validate_changes()
    assert (reload_entry(board).organisation, list(board.co_organisers.all())) == (
        merge_target,
        [merge_target],
    )


def test_erased_person_is_removed_as_coordinator_and_anonymized():
    doctor = factories.create_person(first_name="Zoé", last_name="Vantard", email="zoe@ch.invalid")
    board = care_factories.create_board()
    other = care_factories.create_board()
    changes.propose(entry=board, values={"coordinator": doctor.pk, "email": "zoe@ch.invalid"}, checked=True)
    ask(other, coordinator=doctor.pk)
    erase_person(person=doctor, user=None)
    assert (reload_entry(board).coordinator, reload_entry(board).email) == (None, "")
    assert not other.changes.exists()
    stored_rows = str(list(Change.objects.values()))
    assert "Vantard" not in stored_rows and "zoe@" not in stored_rows


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
def test_concurrent_link_and_staff_answers_record_one_answer():
    def race():
        care_factories.create_draft_board()
        batch = batches.make_batch()
        answers = [
            lambda signatory=signatory: batches.record_answer(
                batch=batch, refusal_reasons_by_change_id={}, signatory=signatory
            )
            for signatory in "AB"
        ]
        return run_race(*answers, before=[(batches, "_lock_entries")])

    assert race() == ["done", "refused"]
    with without_locks():
        assert race() == ["done", "done"]


def test_link_replaced_during_submission_records_no_answer():
    ask(board := care_factories.create_board(), kind="recours")
    check(board)
    batches.send_link(batch=(batch := batches.make_batch()), to="moi@exemple.invalid")
    stale_batch = reload_entry(batch)
    get_batch_link(batch)
    with pytest.raises(BusinessRuleError, match="remplacé"):
        batches.record_answer(batch=stale_batch, refusal_reasons_by_change_id={}, signatory="ARS")
    assert AuditEntry.objects.filter(values__sent_to=["moi@exemple.invalid", "ars@exemple.invalid"]).exists()


def test_professional_withdrawal_keeps_batch_link_recipient():
    ask(board := care_factories.create_board(), kind="recours")
    check(board)
    get_batch_link(batches.make_batch())
    service_contacts.withdraw(
        service=care_factories.create_private_practice(contact_email="ars@exemple.invalid")
    )
    assert Message.objects.get(kind="care.batch").address == "ars@exemple.invalid"


def test_staff_cannot_confirm_an_entry_that_its_contact_could_not():
    board = care_factories.create_board()
    record_reported_confirmation(entry=board)
    changes.propose(entry=board, values={"place": "Salle 2"}, checked=False)
    assert not TumorBoard.objects.confirmable().exists()
    with pytest.raises(BusinessRuleError, match="sans modification en cours"):
        record_reported_confirmation(entry=board)
    assert board.confirmations.count() == 1


def test_sessions_of_a_closed_board_cannot_be_changed():
    board = care_factories.create_board()
    TumorBoard.objects.update(closed_on=care_factories.days_from_today(0))
    with pytest.raises(BusinessRuleError, match="est fermée"):
        cancel_sessions(session=board.sessions.last())
