"""Tests of the file that is saved with the notes of a meeting, and published later."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from association.groups.minutes_actions import PublishMinutesAction, SaveMinutesAction
from association.groups.models import GroupMeeting
from tests.association.groups.helpers import create_held_meeting
from tests.files import DOCX
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

SHOWN_BOX = {"initial-keeps_draft": "True"}


@shared_fixture
def meeting():
    return create_held_meeting("Durand")


def execute(action_class, data, files=None):
    action = action_class(data, files, meeting=GroupMeeting.objects.get())
    assert action.is_valid(), action.errors
    action.execute(action.cleaned_data, None)
    return GroupMeeting.objects.get()


@pytest.fixture
def draft(meeting):
    return execute(SaveMinutesAction, {}, {"upload": SimpleUploadedFile("CR mars.docx", DOCX)})


@pytest.mark.parametrize("keeps_draft", [True, False])
def test_file_saved_as_a_draft_is_published_later_unless_unticked(draft, keeps_draft):
    meeting = execute(SaveMinutesAction, SHOWN_BOX | {"keeps_draft": True})
    assert "cr-mars" in PublishMinutesAction(meeting=meeting)["keeps_draft"].label
    assert not meeting.has_minutes
    meeting = execute(PublishMinutesAction, SHOWN_BOX | {"keeps_draft": keeps_draft})
    assert (meeting.issued_documents.get().read() == DOCX) == keeps_draft
    assert not meeting.draft_minutes


@pytest.mark.parametrize("action_class", [SaveMinutesAction, PublishMinutesAction])
def test_page_opened_before_a_file_was_saved_leaves_it_alone(draft, action_class):
    meeting = execute(action_class, {})
    assert meeting.draft_minutes and not meeting.has_uploaded_minutes


def test_correction_without_a_file_needs_its_subject_only_to_be_published(meeting):
    meeting = execute(PublishMinutesAction, {})
    assert SaveMinutesAction({}, meeting=meeting).is_valid()
    assert list(PublishMinutesAction({}, meeting=meeting).errors) == ["correction"]
    assert execute(PublishMinutesAction, {"correction": "Une faute"}).minutes_version == 2
