"""Drafting, correcting and approving the minutes, and their copy signed on paper."""

import pytest
from django.core.files.base import ContentFile
from django.utils import timezone

from association.governance.meetings.document_kinds import MINUTES
from association.governance.meetings.services import minutes
from association.governance.register.rules import file_hash
from association.governance.register.services import verify_register
from cms.core.dated import today
from cms.core.errors import get_refusal
from cms.documents.services import get_current_version, get_versions
from tests.association.governance.meetings.scenes import (
    actions,
    add_item,
    add_signatures,
    create_meeting,
    emails,
    flatten,
    read_document,
    read_email,
    read_file,
    refusal,
    reload,
    set_held,
    update,
)
from tests.association.row_factories import days_from_today
from tests.effects import record_effects

SCAN = b"%PDF-1.7 scan"


def save_notes(meeting, text="", **signers):
    names = {"chair": "Alix Petit", "secretary": "Alix Roux"} | signers
    with record_effects() as effects:
        minutes.save_minutes_notes(meeting=meeting, notes={meeting.items.get().pk: text}, **names)
    meeting.refresh_from_db()
    return effects


def attach(meeting, content=SCAN):
    with record_effects() as effects:
        minutes.attach_signed_minutes(meeting=meeting, signed=ContentFile(content))
    meeting.refresh_from_db()
    return effects


def add_requests(meeting):
    """Add an approved agenda, and a request to sign that the secretary has not answered."""
    now = timezone.now()
    meeting.approvals.create(subject="agenda", answered_at=now, approved_at=now)
    meeting.approvals.create(subject="secretary", sent_at=now)


def get_subjects(meeting):
    return sorted(meeting.approvals.values_list("subject", flat=True))


def test_drafting_stores_the_minutes_with_their_signers_and_tells_nobody(board, petit, roux):
    set_held(board, petit, roux)
    assert save_notes(board, "Longuement débattu.").actions == actions("change_agenda")
    assert (board.state, bool(board.minutes)) == ("closed", False)

    with record_effects() as effects:
        minutes.draft_minutes(meeting=board, reason="une correction")

    meeting = reload(board)
    assert (meeting.state, meeting.chair, meeting.secretary) == ("drafted", "Alix Petit", "Alix Roux")
    assert "Longuement débattu." in read_document(meeting.minutes)
    assert (meeting.minutes_version, meeting.minutes_hash) == (1, minutes.get_minutes_hash(meeting))
    assert (effects.actions, effects.emails) == (actions("draft_minutes"), [])


def test_only_a_real_change_drafts_the_minutes_again_and_withdraws_their_approval(drafted):
    update(drafted, minutes_approved_on=today())
    assert save_notes(drafted, " ").actions == []

    effects = save_notes(drafted, "Un oubli.")

    assert "Un oubli." in read_document(drafted.minutes)
    assert (drafted.minutes_version, drafted.minutes_approved_on) == (1, None)
    assert effects.actions == actions("change_agenda", "withdraw_minutes_vote", "draft_minutes")


def test_a_signer_must_have_attended_unless_the_secretary_is_not_a_member(drafted, neighbour):
    with refusal("parmi les personnes présentes"):
        save_notes(drafted, chair="Alix Vidal")
    with refusal("pas assisté"):
        save_notes(drafted, secretary="alix VIDAL")

    save_notes(drafted, chair="Alix Roux", secretary="Alix Petit")
    assert (drafted.chair, drafted.secretary) == ("Alix Roux", "Alix Petit")

    assert save_notes(drafted, chair="Alix Roux", secretary="Alix Voisine").actions == actions(
        "change_meeting", "draft_minutes"
    )
    assert "Alix Voisine" in read_document(drafted.minutes)
    assert reload(neighbour).secretary == ""


def test_a_record_of_non_quorum_takes_no_notes(drafted):
    with refusal("Faute de quorum"):
        save_notes(update(drafted, without_quorum=True), "Adopté.")


def test_signed_minutes_are_not_written_again_while_their_text_is_the_same(drafted):
    assert not minutes.has_outdated_signature(drafted)
    assert not get_refusal(minutes.check_minutes_unsigned, drafted)
    add_signatures(drafted)

    with record_effects() as effects:
        meeting = minutes.draft_minutes(meeting=drafted, reason="une correction sans effet")

    assert (meeting.minutes.name, meeting.minutes_version, effects.actions) == (drafted.minutes.name, 1, [])
    assert "déjà signé" in get_refusal(minutes.check_minutes_unsigned, drafted)


def test_a_correction_of_signed_minutes_is_a_new_version_and_the_signed_file_is_kept(drafted):
    add_requests(add_signatures(drafted, "minutes"))
    update(drafted, minutes_sent_at=timezone.now())
    signed = read_file(drafted.minutes)

    effects = save_notes(drafted, "Un oubli.", secretary="Odile Marty")

    former = drafted.replaced_minutes.get()
    assert (former.version, get_current_version(MINUTES, drafted).read()) == (1, signed)
    assert flatten(former.reason) == "modification du point « Budget » et des signataires"
    assert (drafted.minutes_version, drafted.signed_hash) == (2, "")
    assert get_subjects(drafted) == ["agenda", "secretary"]
    assert "version 2 (projet" in read_document(drafted.minutes)
    assert effects.emails == emails(minutes="Petit Roux Vidal")
    assert "ne font plus foi" in read_email(effects, "Vidal")


def test_a_new_version_gathers_its_reasons_until_it_is_signed(drafted):
    update(add_signatures(drafted), place="Ailleurs")

    for reason in ("", "correction d’un vote", "correction d’un vote"):
        minutes.draft_minutes(meeting=drafted, reason=reason)

    reasons = flatten(drafted.replaced_minutes.get().reason).split(" ; ")
    assert reasons == ["mise à jour des noms ou de la présentation", "correction d’un vote"]


def test_a_scan_becomes_the_minutes_once_and_ends_the_requests_to_sign(drafted):
    add_requests(drafted)

    effects = attach(drafted)

    assert (read_file(drafted.minutes), drafted.minutes_version, drafted.has_all_signatures) == (
        SCAN,
        1,
        True,
    )
    assert get_subjects(drafted) == ["agenda"]
    assert (effects.actions, effects.emails) == (actions("attach_signed_minutes"), [])
    assert attach(drafted).actions == []


def test_a_scan_that_replaces_signed_minutes_is_a_new_version(drafted):
    effects = attach(add_signatures(drafted))

    assert (drafted.minutes_version, drafted.replaced_minutes.get().version) == (2, 1)
    assert [(row.version, row.read() == SCAN) for row in get_versions(MINUTES, drafted)] == [
        (1, False),
        (2, True),
    ]
    assert not minutes.has_outdated_signature(drafted)
    assert effects.actions == actions("withdraw_signature", "attach_signed_minutes")


def test_the_scan_of_approved_minutes_enters_the_register_even_if_a_name_has_changed(drafted, vidal):
    update(drafted, minutes_approved_on=today())
    update(vidal.person, first_name="Annie")

    attach(drafted)

    assert drafted.register_entry.record["minutes"] == file_hash(SCAN)


@pytest.mark.parametrize("in_days", [-1, 0])
def test_staff_approve_minutes_from_the_day_of_the_meeting_until_today(drafted, in_days):
    on = days_from_today(in_days)
    content_hash = drafted.minutes_hash if in_days else None

    with record_effects() as effects:
        minutes.approve_minutes(meeting=drafted, on=on, content_hash=content_hash)

    assert (reload(drafted).state, reload(drafted).minutes_approved_on) == ("approved", on)
    assert (effects.actions, effects.emails) == (actions("approve_minutes", "enter_register"), [])


def test_an_approval_is_refused_for_an_impossible_day_or_a_text_that_has_changed(drafted):
    for in_days in (-2, 1):
        with refusal("ni dans le futur"):
            minutes.approve_minutes(meeting=drafted, on=days_from_today(in_days))

    drafted.items.update(notes="Rejeté.")
    with refusal("vient d’être modifié"):
        minutes.approve_minutes(meeting=drafted, on=today(), content_hash=drafted.minutes_hash)


def test_a_signed_file_enters_the_register_as_it_is_although_a_member_was_renamed(drafted, vidal):
    signed = read_file(add_signatures(drafted).minutes)
    update(vidal.person, last_name="Autrenom")

    record = minutes.approve_minutes(meeting=drafted, on=today()).register_entry.record

    assert (record["minutes"], record["signatures"][0]["name"]) == (file_hash(signed), "Alix Petit")
    assert verify_register(drafted.body) is None


def test_corrected_minutes_replace_the_copy_that_the_next_meeting_has(drafted):
    item = add_item(create_meeting(drafted.body, "draft", in_days=30), "Approbation du procès-verbal")

    save_notes(drafted, "Un oubli.")

    assert "Un oubli." in read_document(item.documents.get().file)
