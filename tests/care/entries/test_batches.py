"""The batches in which the health authority accepts or refuses changes."""

from datetime import timedelta

import pytest
from django.core.files.base import ContentFile

from care.entries.request_kinds import ValidationLink
from care.entries.services import batches, changes
from care.models import AssociatedSite, Change, TumorBoard, ValidationBatch
from cms.core.errors import BusinessRuleError
from tests.care.factories import LONG_AGO, create_entry, create_facility, days_from_today, reload_entry
from tests.care.helpers import read_fields
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import now, today

pytestmark = pytest.mark.usefixtures("manager")
SECRETARY = "maryse@3c.invalid"
AUTHORITY = "ars@exemple.invalid"


def decide(entry, **values):
    changes.propose(entry=entry, values=values, checked=True)


def request_opening(draft):
    changes.request_opening(draft, True, None)
    return draft.changes.get()


def answer(batch, refusals=(), **options):
    return batches.record_answer(
        batch=batch, refusal_reasons_by_change_id=dict(refusals), signatory="A. Durand", **options
    )


def test_batch_takes_the_checked_changes_as_they_now_read_and_no_second_one_waits(board, manager):
    with pytest.raises(BusinessRuleError, match="aucune modification"):
        batches.make_batch()
    ValidationBatch.objects.create(answered_at=now())
    decide(board, kind="recours")
    changes.propose(entry=board, values={"place": "Salle B"}, checked=False)
    TumorBoard.objects.update(kind="rares")
    with record_effects() as effects:
        batch = batches.make_batch(user=manager)
    assert list(batch.lines.values_list("state", "before", "after")) == [("sent", "Cancers rares", "Recours")]
    assert read_fields(batch, "created_by") == manager.pk
    assert (effects.actions, effects.emails) == (["care.make_batch"], [])
    decide(board, dedicated_to="enfant")
    with pytest.raises(BusinessRuleError, match="toujours en attente"):
        batches.make_batch()


def test_changes_of_a_closed_facility_are_held_back_unless_the_entry_is_moving():
    def create_change(entry, field="kind", state="checked"):
        return entry.changes.create(field=field, state=state)

    closed = create_facility(closed_on=today())
    open_facility = create_facility()
    moving = create_entry(organisation=closed)
    moved_long_ago = create_entry(organisation=closed)
    create_change(moved_long_ago, "organisation", "accepted")
    create_change(moved_long_ago)
    create_change(create_entry(AssociatedSite, open_facility, partner=closed), "agreed_on")
    expected = [
        create_change(create_entry(organisation=open_facility)),
        create_change(moving),
        create_change(moving, "organisation"),
    ]
    assert list(batches.get_next_batch_lines()) == expected


def test_link_is_emailed_to_the_authority_alone_and_replaces_the_previous_one(board):
    decide(board, kind="recours")
    batch = batches.make_batch()
    batches.send_link(batch=batch, to="moi@exemple.invalid")
    stale_batch = reload_entry(batch)
    with record_effects() as effects:
        batches.send_link(batch=batch, to=AUTHORITY, due_on=days_from_today(10))
    assert read_fields(batch, "address", "next_email_on") == (AUTHORITY, days_from_today(7))
    assert effects.emails == [("care.batch", AUTHORITY)]
    assert effects.entries[0].values == {"sent_to": ["moi@exemple.invalid", AUTHORITY]}
    assert effects.messages[0].is_secret
    assert ValidationLink.get_revocations(batch.pk).count() == 2
    with pytest.raises(BusinessRuleError, match="remplacé"):
        answer(stale_batch)
    with pytest.raises(BusinessRuleError, match="passée"):
        batches.send_link(batch=batch, to=AUTHORITY, due_on=days_from_today(-1))


def test_answer_publishes_the_accepted_lines_and_the_contact_hears_of_openings_and_refusals(
    board, draft, hospital, manager
):
    request_opening(draft)
    decide(board, kind="recours", dedicated_to="enfant")
    refused = create_entry(organisation=hospital, title="RCP en double", validated_on=None)
    refused_opening = refused.changes.create(state="checked")
    batch = batches.make_batch()
    batches.send_link(batch=batch, to=AUTHORITY)
    refusals = {board.changes.get(field="dedicated_to").pk: "Inexact", refused_opening.pk: "Doublon"}
    answered_on = today()
    advance_clock(timedelta(days=2))
    with record_effects() as effects:
        batches.record_answer(
            batch=batch,
            refusal_reasons_by_change_id=refusals,
            signatory="A. Durand",
            on=answered_on,
            file=ContentFile(b"%PDF lettre", "lettre.pdf"),
            user=manager,
        )
    assert read_fields(board, "kind", "dedicated_to", "validated_on") == ("recours", "", answered_on)
    assert [read_fields(entry, "validated_on") for entry in (draft, refused)] == [answered_on, None]
    assert sorted(batch.lines.values_list("state", "reason", "decided_on")) == [
        ("accepted", "", answered_on),
        ("accepted", "", answered_on),
        ("refused", "Doublon", answered_on),
        ("refused", "Inexact", answered_on),
    ]
    batch.refresh_from_db()
    assert (batch.answered_on, batch.signatory, batch.noted_by) == (answered_on, "A. Durand", manager)
    assert read_fields(batch, "file").endswith(".pdf")
    assert effects.actions == ["care.answer_batch"]
    assert effects.emails == [("care.published", SECRETARY), ("care.refused", SECRETARY)]
    refusal, publication = (message.text for message in effects.messages)
    titles = [entry.title for entry in (board, draft, refused)]
    assert [title for title in titles if title in publication] == [draft.title]
    assert [title for title in titles if title in refusal] == [board.title, refused.title]


def test_refused_change_leaves_the_date_of_validation(board):
    decide(board, kind="recours")
    answer(batches.make_batch(), {board.changes.get().pk: "Non"})
    assert read_fields(board, "kind", "validated_on") == ("standard", LONG_AGO)


def test_nobody_is_told_of_the_opening_of_an_associated_site_or_of_a_board_closed_since(draft, hospital):
    request_opening(draft)
    associated = create_entry(AssociatedSite, hospital, partner=create_facility(), validated_on=None)
    associated.changes.create(state="checked")
    batch = batches.make_batch()
    TumorBoard.objects.update(closed_on=today())
    with record_effects() as effects:
        answer(batch)
    assert (read_fields(associated, "validated_on"), effects.emails) == (today(), [])


@pytest.mark.parametrize("is_refused", [True, False])
def test_entry_published_in_a_crisis_stays_only_if_its_opening_is_accepted(draft, is_refused):
    opening = request_opening(draft)
    TumorBoard.objects.filter(pk=draft.pk).update(validated_on=LONG_AGO, is_provisional=True)
    answer(batches.make_batch(), {opening.pk: "Non"} if is_refused else {})
    assert read_fields(draft, "validated_on", "is_provisional") == (None if is_refused else today(), False)


def test_edit_made_during_the_review_is_not_validated_with_the_opening(draft):
    request_opening(draft)
    batch = batches.make_batch()
    changes.propose(entry=draft, values={"kind": "recours"}, checked=False)
    answer(batch)
    assert read_fields(draft, "kind", "validated_on") == ("standard", today())
    assert draft.changes.get(field="kind").state == "proposed"


@pytest.mark.parametrize(("checked", "state"), [(True, "checked"), (False, "proposed")])
def test_edit_made_during_the_review_of_a_refused_opening_asks_for_it_again(draft, checked, state):
    opening = request_opening(draft)
    batch = batches.make_batch()
    changes.propose(entry=draft, values={"kind": "recours"}, checked=checked)
    answer(batch, {opening.pk: "Non"})
    assert read_fields(draft, "kind", "validated_on") == ("recours", None)
    assert list(draft.changes.values_list("field", "state")) == [("", "refused"), ("", state)]


def test_answer_is_dated_between_the_batch_and_today_and_is_final(board):
    decide(board, kind="recours")
    batch = batches.make_batch()
    for offset in (-1, 1):
        with pytest.raises(BusinessRuleError, match="comprise entre"):
            answer(batch, on=days_from_today(offset))
    answer(batch)
    with pytest.raises(BusinessRuleError, match="déjà reçu"):
        answer(batch)
    with pytest.raises(BusinessRuleError, match="déjà reçu"):
        batches.withdraw_batch(batch=batch)
    with pytest.raises(BusinessRuleError, match="déjà reçu"):
        batches.send_link(batch=batch, to=AUTHORITY)


def test_lines_of_a_withdrawn_batch_wait_for_the_next_unless_a_newer_request_replaces_them(board, draft):
    request_opening(draft)
    decide(board, kind="recours", dedicated_to="enfant")
    batch = batches.make_batch()
    decide(board, kind="rares")
    decide(draft, kind="recours")
    with record_effects() as effects:
        batches.withdraw_batch(batch=batch)
    assert list(Change.objects.values_list("entry", "field", "value", "state", "batch")) == [
        (board.pk, "dedicated_to", "enfant", "checked", None),
        (board.pk, "kind", "rares", "checked", None),
        (draft.pk, "", None, "checked", None),
    ]
    assert [read_fields(entry, "kind") for entry in (board, draft)] == ["standard", "recours"]
    assert (effects.actions, effects.emails) == (["care.withdraw_batch"], [])
    with pytest.raises(BusinessRuleError, match="retiré"):
        answer(batch)
