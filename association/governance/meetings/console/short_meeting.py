"""The page on which a small meeting is held, from the attendance to the minutes."""

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.shortcuts import redirect
from django.urls import reverse

from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.console.officers import CURRENT_USER_VALUE
from association.governance.meetings.console.pages import SHORT_MEETING_TAB, BaseConsolePageView
from association.governance.meetings.console.short_meeting_form import (
    AttendanceRow,
    ShortMeetingForm,
    TextRow,
)
from association.governance.meetings.services import attendance, minutes, officers, opening_and_closing
from association.governance.meetings.services.meeting_state import is_left_open, lock_meeting
from association.governance.models import Delegate, Meeting, Presence, Resolution
from association.governance.votes.services import resolutions
from association.governance.votes.services.show_of_hands import record_show_of_hands
from cms.backoffice.views.base import AuthenticatedRequest
from cms.core.errors import BusinessRuleError
from cms.core.primary_keys import get_submitted_record, parse_pk
from cms.forms.concurrent_edits import merge_edits, track_edits


class ShortMeetingView(BaseConsolePageView):
    """The one-page meeting. Each button saves the whole page, then performs its action, or does neither.

    A button posts "action" as "<name>" or "<name>:<argument>". What is rare (secret ballots, elections,
    conflicts of interest) is left to the console.
    """

    request: AuthenticatedRequest
    page_title = "Tenir la séance"
    template_name = "association/governance/meetings/backoffice/console/short_meeting.html"

    def get(self, request, *args, **kwargs):
        live_meeting = LiveMeeting(self.meeting)
        return self.render_page(live_meeting, ShortMeetingForm(live_meeting=live_meeting))

    def render_page(self, live_meeting: LiveMeeting, form: ShortMeetingForm, error=""):
        track_edits(form)
        context = {
            "live_meeting": live_meeting,
            "meeting": live_meeting.meeting,
            "form": form,
            "tab": SHORT_MEETING_TAB,
        }
        return self.render_to_response(self.get_context_data(error=error, **context))

    def post(self, request, *args, **kwargs):
        action, _, argument = request.POST.get("action", "").partition(":")
        try:
            with transaction.atomic():
                self.meeting = lock_meeting(self.meeting)
                self.form = self.get_merged_form(LiveMeeting(self.meeting))
                return redirect(self.save_and_perform(action, argument))
        except BusinessRuleError as error:
            message = str(error)
        del self.meeting  # It is loaded again, because its changes were rolled back.
        live_meeting = LiveMeeting(self.meeting)
        return self.render_page(live_meeting, self.get_merged_form(live_meeting), error=message)

    def get_merged_form(self, live_meeting: LiveMeeting) -> ShortMeetingForm:
        form = ShortMeetingForm(self.request.POST, live_meeting=live_meeting)
        edits = merge_edits(form, record=self.meeting)
        self.updated_keys = edits.updated_keys if edits else set()
        return form

    def save_and_perform(self, action: str, argument: str) -> str:
        """Save the form, perform the action of the button, and return the URL to redirect to."""
        form = self.form
        user = self.request.user
        path = self.request.path
        if not form.is_valid():
            raise BusinessRuleError(
                " ".join(form.non_field_errors()) or "Corrigez les champs signalés ci-dessous."
            )
        for row in form.attendance:
            self.save_attendance(row, is_forced=action == "everybody" and not row.line.proxy)
        self.save_officers(opens=action == "open")
        self.save_notes()
        texts = {
            text.text.name: (text, self.save_text(text, is_voted=text.text.name == argument))
            for row in form.items
            for text in row.texts
        }
        if action in ("adopt", "count"):
            if argument not in texts:
                raise BusinessRuleError("Ce texte a déjà été voté ou retiré.")
            return self.vote(*texts[argument], is_unanimous=action == "adopt")
        if action == "console":
            item = get_submitted_record(self.meeting.items.all(), argument, "Ce point n’existe pas.")
            opening_and_closing.start_agenda_item(item=item, user=user)
            return reverse("console:console", args=[self.meeting.pk])
        if action == "close":
            return self.close()
        if action == "minutes":
            if not self.user_has_permission("change"):
                raise PermissionDenied
            minutes.draft_minutes(meeting=self.meeting, user=user)
            messages.success(self.request, "Le procès-verbal est établi.")
            return self.meeting.get_backoffice_url()
        if action == "open":
            return self.continue_after_opening()
        messages.success(self.request, "Les modifications sont enregistrées.")
        return path

    def save_attendance(self, row: AttendanceRow, *, is_forced: bool) -> None:
        """Record an arrival or a departure. An arrival on which nothing depends yet is undone instead."""
        form = self.form
        user = self.request.user
        line = row.line
        is_changed = form.is_changed(row.present, row.attendee, row.remote)
        if not (is_changed or is_forced):
            return
        is_present = is_forced or form.get_value(row.present)
        people = {str(person.pk): person for person, _ in line.possible_attendees}
        person = line.expected_attendee
        if row.attendee:
            person = people.get(form.get_value(row.attendee), person)
        is_remote = form.get_value(row.remote) if row.remote else self.meeting.mode == Meeting.Mode.REMOTE
        if presence := line.presence:
            if presence.delegate and not form.is_changed(row.attendee):
                person = presence.delegate
            is_same = (presence.person or presence.delegate, presence.remote) == (person, is_remote)
            if is_present and (is_same or not form.is_changed(row.attendee, row.remote)):
                return
            if line.pk in attendance.get_undoable_arrivals(self.meeting):
                attendance.undo_arrival(participant=line.participant, user=user)
            else:
                attendance.record_departure(participant=line.participant, user=user)
        if not is_present:
            return
        if isinstance(person, Delegate):
            attendance.record_arrival(
                participant=line.participant, delegate=person, remote=is_remote, user=user
            )
        else:
            attendance.record_arrival(
                participant=line.participant, person=person, remote=is_remote, user=user
            )

    def save_officers(self, *, opens: bool) -> None:
        """Open the meeting with the chosen officers, or replace those of an open meeting."""
        live_meeting = LiveMeeting(self.meeting)
        data = self.form.cleaned_data
        user = self.request.user
        opens = opens and not live_meeting.is_running
        has_new_officers = "chair" in self.form.changed_data or "secretary" in self.form.changed_data
        if not (opens or (live_meeting.is_running and has_new_officers)):
            return
        chair = self.get_officer(live_meeting, data.get("chair"), live_meeting.proposed_chair)
        secretary = self.get_officer(live_meeting, data.get("secretary"), live_meeting.proposed_secretary)
        if opens:
            if live_meeting.is_check_in_open and not live_meeting.present:
                raise BusinessRuleError("Cochez d’abord les personnes présentes.")
            self.meeting = opening_and_closing.open_meeting(
                meeting=self.meeting, chair=chair, secretary=secretary, user=user
            )
        elif chair is None:
            raise BusinessRuleError(officers.NO_CHAIR_MESSAGE)
        else:
            assessors = [
                officer.presence for officer in live_meeting.officers["assessor"] if officer.presence
            ]
            officers.appoint_officers(
                meeting=self.meeting, chair=chair, secretary=secretary, assessors=assessors, user=user
            )

    @staticmethod
    def get_officer(live_meeting: LiveMeeting, choice: str | None, default_id: int | None) -> Presence | None:
        """Return the presence of the chosen participant, or by default the one whose id is `default_id`."""
        if choice == CURRENT_USER_VALUE:
            return None
        if not choice:
            return next((attendee for attendee in live_meeting.attendees if attendee.pk == default_id), None)
        line = live_meeting.roll.get_line(parse_pk(choice))
        if not (line.presence and line.presence.person):
            raise BusinessRuleError(
                f"{line.title} n’est pas parmi les personnes présentes : choisissez quelqu’un d’autre pour "
                "la présidence ou le secrétariat de séance."
            )
        return line.presence

    def save_notes(self) -> None:
        form = self.form
        notes = {row.item.pk: form.get_value(row.notes) for row in form.items if form.is_changed(row.notes)}
        if notes:
            signers = self.meeting.get_signers()
            minutes.save_minutes_notes(
                meeting=self.meeting,
                notes=notes,
                chair=signers.chair,
                secretary=signers.secretary,
                user=self.request.user,
            )

    def save_text(self, row: TextRow, *, is_voted: bool) -> Resolution | None:
        """Create, reword or, if it was emptied, withdraw a text. Return its resolution, if it has one.

        A text that the page proposed, and that nobody edited, is created only to be voted on.
        """
        text = self.form.get_value(row.text)
        user = self.request.user
        if not (self.form.is_changed(row.text) or (is_voted and text and row.resolution is None)):
            return row.resolution
        if row.resolution is None:
            # The second request of a double click finds the text that the first one created.
            same = next((other for other in row.item.resolutions.all() if other.text == text), None)
            return same or resolutions.prepare_resolution(item=row.item, text=text, user=user)
        if not text:
            resolutions.withdraw(resolution=row.resolution, user=user)
            return None
        if text == row.resolution.text:
            return row.resolution
        return resolutions.reword(resolution=row.resolution, text=text, user=user)

    def vote(self, row: TextRow, resolution: Resolution | None, *, is_unanimous: bool) -> str:
        if resolution is None:
            raise BusinessRuleError(f"« {row.item} » : saisissez le texte de la décision.")
        if row.text.name in self.updated_keys:
            raise BusinessRuleError(
                f"« {row.item} » : le texte a été modifié entre-temps. Relisez-le avant de le faire voter."
            )
        against = self.form.get_value(row.against)
        abstentions = self.form.get_value(row.abstentions)
        if is_unanimous == bool(against or abstentions):
            raise BusinessRuleError(
                f"« {row.item} » : un vote unanime n’a ni voix contre ni abstention. Pour un vote partagé, "
                "saisissez-les, puis cliquez sur « Enregistrer le vote »."
            )
        record_show_of_hands(
            resolution=resolution, against=against or 0, abstentions=abstentions or 0, user=self.request.user
        )
        return f"{self.request.path}#point-{row.item.pk}"

    def continue_after_opening(self) -> str:
        """Return where to go on. A board that meets after an assembly goes straight to its election."""
        if not self.meeting.after_assembly_id:
            return f"{self.request.path}#quorum"
        opening_and_closing.start_agenda_item(item=self.meeting.items.get(), user=self.request.user)
        return reverse("console:console", args=[self.meeting.pk])

    def close(self) -> str:
        """Close the meeting. Ask first if a decision is left, the quorum is lacking or the end is unknown."""
        meeting = self.meeting
        if meeting.state != Meeting.State.OPEN:
            return self.request.path
        has_quorum = any(quorum.reached for quorum in LiveMeeting(meeting).quorums)
        needs_end_time = is_left_open(meeting) and not meeting.is_opened_afterwards
        if not has_quorum or needs_end_time or meeting.items.awaiting_decision().exists():
            return reverse("console:close_meeting", args=[meeting.pk], query={"liste": SHORT_MEETING_TAB})
        opening_and_closing.close_meeting(meeting=meeting, user=self.request.user)
        messages.success(self.request, "La séance est levée.")
        return self.request.path
