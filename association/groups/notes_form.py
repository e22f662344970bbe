"""The base form and view mixin for a meeting's summary and decisions, with detection of concurrent edits."""

from typing import Any

from django import forms

from association.groups.models import GroupMeeting
from association.groups.services.decisions import NotesConflictError, get_notes_hash, save_meeting_notes


class BaseMeetingNotesForm(forms.Form):
    """The base form for the notes of a meeting. Its cleaned data are the arguments of write_notes().

    `notes_hash` is the hash of the notes as they were when the form was opened. Subclasses add the fields
    for the summary and the decisions.
    """

    notes_hash = forms.CharField(required=False, max_length=64, widget=forms.HiddenInput)


class MeetingNotesMixin:
    """A mixin for a view that has a BaseMeetingNotesForm. List it before the view class.

    After a concurrent edit, `concurrent_version` is the meeting as the other user saved it.
    """

    concurrent_version = None

    def form_valid(self, form):
        self.submitted_form = form
        return super().form_valid(form)

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"concurrent_version": self.concurrent_version}

    def write(self, meeting: GroupMeeting, data: dict[str, Any]) -> GroupMeeting:
        """Save the notes. After a concurrent edit, refresh the form's hash so that a resubmission works."""
        try:
            return save_meeting_notes(meeting=meeting, user=self.request.user, **data)
        except NotesConflictError:
            self.concurrent_version = GroupMeeting.objects.get(pk=meeting.pk)
            self.submitted_form.data = self.submitted_form.data.copy()
            self.submitted_form.data["notes_hash"] = get_notes_hash(self.concurrent_version)
            raise
