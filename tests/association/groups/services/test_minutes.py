"""Tests of the notes of a meeting, of its draft minutes and of the announcement of a correction."""

from importlib import import_module

import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import storages

from association.groups.models import GroupMeeting
from association.groups.services.attendance import take_attendance
from association.groups.services.decisions import save_meeting_notes
from association.groups.services.minutes import (
    check_has_former_minutes,
    delete_former_minutes,
    publish_minutes,
    save_draft_minutes,
)
from cms.core.errors import get_refusal
from tests.association.groups.helpers import move_to_past
from tests.effects import record_effects
from tests.migration_rows import restore_column


def test_notes_are_saved_and_logged_only_when_they_change(meeting):
    with record_effects() as effects:
        for _ in range(2):
            save_meeting_notes(meeting=meeting, summary="Un\r\nDeux", decisions=[("A\r\nB", "noted")])
    meeting.refresh_from_db()
    assert (meeting.summary, meeting.decisions.get().text, meeting.has_outdated_minutes) == (
        "Un\nDeux",
        "A\nB",
        False,
    )
    assert (effects.actions, effects.emails) == (["groups.decisions", "groups.summary"], [])


def test_blank_presence_keeps_the_earlier_one_and_only_changes_are_logged(meeting, anne):
    first, second = move_to_past(meeting).invitees.all()
    anne.group_invitations.update(presence="remote")
    with record_effects() as effects:
        take_attendance(meeting=meeting, presences={first.pk: "", second.pk: "on_site"}, added=[(anne, "")])
    assert [row.presence for row in meeting.invitees.all()] == ["remote", "on_site"]
    assert (effects.entries[0].data["invitees"], effects.emails) == ([second.pk], [])


def test_draft_file_is_kept_until_it_is_removed(meeting):
    save_draft_minutes(meeting=meeting, upload=ContentFile(b"v1", "cr.pdf"))
    file = GroupMeeting.objects.get().draft_minutes
    assert file.storage.exists(file.name)
    with record_effects() as effects:
        save_draft_minutes(meeting=meeting, upload=None)
    assert (GroupMeeting.objects.get().draft_minutes, file.storage.exists(file.name)) == ("", False)
    assert (effects.actions, effects.emails) == ([], [])


def test_correction_is_announced_only_on_request(meeting):
    def publish(content, **options):
        return publish_minutes(meeting=meeting, upload=ContentFile(content, "cr.pdf"), **options)

    GroupMeeting.objects.update(state="held", minutes_version=1)
    meeting.issued_documents.create(kind="groups.minutes", version=1, issued_on=meeting.day, file="perdu.pdf")
    first_time = publish(b"v1").minutes_published_at
    assert publish(b"v2").announced_minutes_published_at == first_time
    assert publish(b"v3", notify=True).announced_minutes_published_at is None


@pytest.mark.parametrize(("summary", "decision"), [("Un résumé", ""), ("", "Une décision")])
def test_any_note_lets_a_pdf_replace_an_uploaded_file(meeting, monkeypatch, summary, decision):
    monkeypatch.setattr("cms.documents.pdf.compile", lambda *arguments: b"%PDF")
    GroupMeeting.objects.update(state="held", has_uploaded_minutes=True)
    save_meeting_notes(meeting=meeting, summary=summary, decisions=[(decision, "noted")])
    publish_minutes(meeting=meeting)
    assert not GroupMeeting.objects.get().has_uploaded_minutes


def publish_versions(meeting, *contents, **options):
    GroupMeeting.objects.update(state="held")
    for content in contents:
        publish_minutes(meeting=meeting, upload=ContentFile(content, "cr.pdf"), **options)
    return list(meeting.issued_documents.all())


def get_kept(documents):
    return [document.version for document in documents if document.file.storage.exists(document.file.name)]


def test_former_version_is_deleted_for_good_on_request_and_the_last_one_never(meeting):
    documents = publish_versions(meeting, b"v1", b"v2", b"v3")

    with record_effects() as effects:
        delete_former_minutes(meeting=meeting, versions=[2, 3])

    assert get_kept(documents) == list(meeting.issued_documents.values_list("version", flat=True)) == [1, 3]
    assert (effects.actions, effects.emails) == (["groups.delete_former_minutes"], [])
    assert not get_refusal(check_has_former_minutes, GroupMeeting.objects.get())


def test_correction_can_delete_every_former_version(meeting):
    documents = publish_versions(meeting, b"v1", b"v2")

    with record_effects():
        (last,) = publish_versions(meeting, b"v3", deletes_former=True)

    assert get_kept([*documents, last]) == [3]
    assert get_refusal(check_has_former_minutes, GroupMeeting.objects.get())


@pytest.mark.slow
def test_upgrade_keeps_the_published_file_under_its_version(meeting):
    apps = restore_column("groups", "0014_issue_minutes", "groups_groupmeeting", "minutes")
    name = storages["private"].save("minutes/reunion-v2.docx", ContentFile(b"v2"))
    apps.get_model("groups", "GroupMeeting").objects.update(minutes=name, minutes_version=2)

    import_module("association.groups.migrations.0014_issue_minutes").issue_minutes(apps, None)

    documents = publish_versions(meeting, b"v3")
    assert [(document.version, document.read()) for document in documents] == [(2, b"v2"), (3, b"v3")]
