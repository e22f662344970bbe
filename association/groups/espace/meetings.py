"""The page of a group meeting, where members and invitees read it and answer their invitation."""

from django.http import Http404
from django.shortcuts import redirect
from django.views.generic import TemplateView, View

from association.groups.espace.my_tasks import can_answer
from association.groups.espace.pages import MeetingPage
from association.groups.models import GroupMeeting
from association.groups.services.meetings import answer
from cms.core.refusals import perform_and_report


class MeetingView(MeetingPage, TemplateView):
    template_name = "association/groups/espace/meeting.html"

    def get_context_data(self, **kwargs):
        meeting = self.meeting
        invitee = self.invitee
        is_member = self.is_member
        return super().get_context_data(**kwargs) | {
            "page_title": meeting.title,
            "meeting": meeting,
            "group": meeting.group,
            "is_member": is_member,
            "invitee": invitee,
            "answers": meeting.answer_choices if can_answer(meeting, invitee) else [],
            "over": meeting.state == GroupMeeting.State.HELD,
            "decisions": meeting.decisions.all(),
            # Documents are for members only. A guest can read the meeting and its minutes.
            "documents": meeting.documents.all() if is_member else [],
        }


class AnswerInvitationView(MeetingPage, View):
    """The view that records the user's answer to an invitation."""

    def post(self, request, slug, pk):
        invitee = self.invitee
        if invitee is None:
            raise Http404
        perform_and_report(
            request,
            lambda: answer(invitee=invitee, answer=request.POST.get("answer", ""), user=request.user),
            "Votre réponse est enregistrée. Vous pouvez la modifier jusqu’à la réunion.",
        )
        if self.is_member and request.POST.get("back") == "room":
            return redirect("espace_group", slug=slug)
        return redirect("espace_meeting", slug=slug, pk=pk)
