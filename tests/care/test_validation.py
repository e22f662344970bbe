"""Directory changes: review by the network, then validation by the authority."""

from datetime import timedelta
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from openpyxl import load_workbook

from association.merging.services.merging import merge
from association.privacy.services.erasure import erase_person
from care.entries.request_kinds import ValidationLink
from care.entries.services import batches, changes
from care.models import Change, TumorBoard, ValidationBatch
from cms.backoffice.roles import Role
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


def get_batch_link(batch):
    batches.send_link(batch=batch, to="ars@exemple.invalid")
    return ValidationLink(reload_entry(batch)).path


def test_partly_approved_batch_matches_on_page_export_and_pdf(site, client):
    batch, boards = care_factories.create_large_batch()
    url = get_batch_link(batch)
    refused = list(batch.lines.filter(field="place")[:12])
    answer = {f"line_{line.pk}": f"Salle inconnue {line.pk}" for line in refused} | {"signatory": "A. Durand"}
    totals = "300 acceptées + 12 refusées = 312 lignes"
    assert totals in get_html(client.post(url, answer))
    assert reload_entry(batch).answered_at is None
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
    clock.shift(timedelta(days=90, hours=1))
    assert client.get(second).status_code == 200
    clock.shift(timedelta(days=1))
    assert client.get(second).status_code == 410
    third = get_batch_link(batch)
    batches.withdraw_batch(batch=batch)
    assert client.post(third, {"signatory": "x", "confirm": "oui"}).status_code == 410
    assert batches.make_batch().lines.count() == 1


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
