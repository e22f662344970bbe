"""The PDF downloads of the attendance sheet, the badges and the paper ballots."""

from django.utils.text import slugify
from django.views.generic import View

from association.governance.meetings import attendance_sheet
from association.governance.meetings.console.live_state import LiveMeeting
from association.governance.meetings.console.pages import ConsoleMixin
from association.governance.votes import ballot_papers
from cms.backoffice.private_files import generated_file_response
from cms.core.primary_keys import parse_pk


class ConsolePdfView(ConsoleMixin, View):
    """The base view of a PDF download. Subclasses set `name` and implement `render_pdf()`."""

    name = ""

    def get(self, request, pk):
        return generated_file_response(
            self.render_pdf(LiveMeeting(self.meeting)), f"{self.name}-{slugify(self.meeting.title)}.pdf"
        )


class AttendanceSheetView(ConsolePdfView):
    name = "emargement"

    def render_pdf(self, live_meeting: LiveMeeting) -> bytes:
        return attendance_sheet.render_attendance_sheet(
            self.meeting, [(college.name, college.lines) for college in live_meeting.colleges]
        )


class BadgesPdfView(ConsolePdfView):
    name = "badges"

    def render_pdf(self, live_meeting: LiveMeeting) -> bytes:
        lines = [line for college in live_meeting.colleges for line in college.lines]
        return attendance_sheet.render_badges(self.meeting, lines)


class BallotPapersView(ConsolePdfView):
    """The ballots and tally sheets of the resolution whose ID is in `?texte=`, or else of the meeting."""

    name = "bulletins"

    def render_pdf(self, live_meeting: LiveMeeting) -> bytes:
        resolution_id = parse_pk(self.request.GET.get("texte"))
        resolutions = ballot_papers.get_resolutions_to_print(self.meeting, resolution_id)
        return ballot_papers.render_ballot_papers(self.meeting, resolutions)
