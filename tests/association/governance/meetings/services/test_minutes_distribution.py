"""Sending the minutes to the members, and attaching them to the meeting that will approve them."""

import pytest
from django.utils import timezone

from association.governance.meetings.services import minutes_distribution
from association.governance.models import AgendaDocument
from cms.core.dated import today
from tests.association.governance.meetings.scenes import (
    actions,
    add_document,
    add_guest,
    add_holder,
    add_item,
    add_signatures,
    create_drafted_meeting,
    create_meeting,
    emails,
    read_document,
    read_email,
    read_file,
    refusal,
    reload,
    update,
)
from tests.effects import record_effects

TITLE = "Approbation du procès-verbal"


def plan(body, in_days, state="draft", **item_fields):
    """Create a meeting, and return its item that approves minutes."""
    meeting = create_meeting(body, state, in_days=in_days)
    add_item(meeting, "Budget")
    return add_item(meeting, TITLE, **item_fields)


def test_signed_minutes_are_sent_once_to_the_members_who_were_convened(drafted, vidal):
    add_guest(add_signatures(drafted))
    update(add_holder(drafted, "Tardif"), invited_at=None)

    with record_effects() as effects:
        minutes_distribution.send_minutes(meeting=drafted)

    assert reload(drafted).minutes_sent_at
    assert (effects.actions, effects.emails) == (actions("send_minutes"), emails(minutes="Petit Roux Vidal"))
    with refusal("déjà été envoyé"):
        minutes_distribution.send_minutes(meeting=drafted)


def test_minutes_leave_without_a_signature_only_for_a_recorded_reason(drafted):
    with refusal("signature du secrétariat"):
        minutes_distribution.send_minutes(meeting=add_signatures(drafted, "minutes"))

    with record_effects() as effects:
        minutes_distribution.send_minutes(meeting=drafted, reason="En congé")

    assert effects.entries[0].values["reason"][1] == "En congé"
    assert "Il manque la signature" in read_email(effects, "Vidal")


def test_minutes_must_exist_to_be_sent_and_lack_no_signature_once_in_the_register(board):
    with refusal("Établissez"):
        minutes_distribution.send_minutes(meeting=board)

    assert minutes_distribution.describe_missing_signatures(update(board, state="approved")) == ""


def test_members_who_were_not_sent_the_minutes_are_not_told_of_a_correction(drafted):
    with record_effects() as effects:
        minutes_distribution.notify_correction(drafted.replaced_minutes.create(version=1, reason="un oubli"))

    assert effects.emails == []


def test_minutes_go_to_the_next_meeting_of_their_body_as_a_draft_then_as_signed(drafted, neighbour):
    plan(neighbour.body, 2)
    plan(drafted.body, -5)
    plan(drafted.body, 3, "cancelled")
    plan(drafted.body, 60)
    item = plan(drafted.body, 30)
    own_document = add_document(item, "Annexe")

    minutes_distribution.attach_to_next_meeting(drafted)
    draft = AgendaDocument.objects.get(source_meeting=drafted)
    assert (draft.item, "Projet de procès-verbal" in read_document(draft.file)) == (item, True)
    with record_effects():
        minutes_distribution.attach_to_next_meeting(add_signatures(drafted))

    assert list(item.documents.all()) == [own_document, draft]
    assert read_file(reload(draft).file) == read_file(drafted.minutes)
    assert not draft.file.storage.exists(draft.file.name)


def test_a_copy_that_staff_removed_stays_removed_and_one_at_another_meeting_stays_there(drafted):
    earlier = add_document(plan(drafted.body, 3, "cancelled"), "Copie", source_meeting=drafted)
    item = plan(drafted.body, 30)
    minutes_distribution.attach_to_next_meeting(drafted)
    assert item.documents.update(removed_at=timezone.now()) == 1

    minutes_distribution.attach_to_next_meeting(drafted)

    assert AgendaDocument.objects.get() == earlier


@pytest.mark.parametrize(("audience", "approved_on"), [("everyone", None), ("body", today())])
def test_minutes_are_not_attached_for_guests_to_read_or_once_approved(drafted, audience, approved_on):
    plan(drafted.body, 30, audience=audience)

    minutes_distribution.attach_to_next_meeting(update(drafted, minutes_approved_on=approved_on))

    assert not AgendaDocument.objects.exists()


def test_a_new_meeting_gets_the_drafted_minutes_that_it_is_the_first_to_approve(drafted):
    create_drafted_meeting(drafted.body, state="closed")
    minutes_distribution.attach_pending_minutes(create_meeting(drafted.body, "draft", in_days=10))
    item = plan(drafted.body, 30)
    minutes_distribution.attach_pending_minutes(plan(drafted.body, 60).meeting)
    assert not AgendaDocument.objects.exists()

    minutes_distribution.attach_pending_minutes(item.meeting)

    assert AgendaDocument.objects.values_list("item", "source_meeting").get() == (item.pk, drafted.pk)
