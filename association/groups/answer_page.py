"""The pages that personal links open without an account: the answer to an invitation, and a group's file."""

from django import forms
from django.shortcuts import redirect
from django.urls import path
from django.views.generic import FormView, TemplateView

from association.groups.espace.files import download
from association.groups.file_links import GroupFileLink
from association.groups.models import GroupMeeting
from association.groups.rules.meetings import ANSWERS_BY_MODE, GroupMeetingAction, split_agenda
from association.groups.services.meeting_emails import MeetingAnswerLink
from association.groups.services.meetings import answer, is_action_allowed
from association.meetings.schedule import format_long_date, format_meeting_place, format_meeting_time
from cms.core.refusals import shows_refusal_on_form
from cms.forms.views import ConcurrentEditsMixin
from cms.links.views import PersonalLinkMixin


class InvitationAnswerForm(forms.Form):
    answer = forms.ChoiceField(
        label="Votre réponse",
        widget=forms.RadioSelect,
        error_messages={
            "required": "Choisissez une réponse.",
            "invalid_choice": "Choisissez l’une des réponses proposées.",
        },
    )

    def __init__(self, *args, meeting, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["answer"].choices = meeting.answer_choices


class InvitationAnswerView(PersonalLinkMixin, ConcurrentEditsMixin, FormView):
    """The form for one invitee's answer to one meeting.

    Opening the link records nothing. An answer is accepted until the meeting starts.
    """

    template_name = "association/groups/answer.html"
    link_class = MeetingAnswerLink
    target_name = "invitee"
    invalid_link_template = "association/groups/answer_invalid_link.html"
    form_class = InvitationAnswerForm

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"meeting": self.invitee.meeting}

    def get_initial(self):
        """Preselect the answer that was clicked in the e-mail, or else the answer already given."""
        requested = self.request.GET.get("reponse", "")
        valid_answers = ANSWERS_BY_MODE[self.invitee.meeting.mode]
        return {"answer": requested if requested in valid_answers else self.invitee.answer}

    def get_context_data(self, **kwargs):
        meeting = self.invitee.meeting
        person = self.invitee.person
        is_member = meeting.group.roles.active().excluding_guests().filter(person=person).exists()
        documents = meeting.documents.all() if is_member else ()
        minutes_path = ""
        if is_member and meeting.has_minutes:
            minutes_path = GroupFileLink(meeting.group, person, meeting).path
        return super().get_context_data(**kwargs) | {
            "meeting": meeting,
            "person": person,
            "documents": [
                (document.title, GroupFileLink(meeting.group, person, document).path)
                for document in documents
            ],
            "minutes_path": minutes_path,
            "day": format_long_date(meeting.starts_at),
            "when": format_meeting_time(meeting),
            "where": format_meeting_place(meeting),
            "agenda": split_agenda(meeting.agenda),
            "answered": self.invitee.get_answer_display(),
            "open": is_action_allowed(meeting, GroupMeetingAction.ANSWER),
            "cancelled": meeting.state == GroupMeeting.State.CANCELLED,
        }

    @shows_refusal_on_form
    def form_valid(self, form):
        answer(invitee=self.invitee, answer=form.cleaned_data["answer"])
        return redirect(self.request.path)


class GroupFileView(PersonalLinkMixin, TemplateView):
    link_class = GroupFileLink
    target_name = "group"
    invalid_link_template = "association/groups/file_invalid_link.html"

    def get(self, request, token):
        return download(self.personal_link.record)


urlpatterns = [
    path("reponse/<str:token>/", InvitationAnswerView.as_view(), name="meeting_answer"),
    path("fichier/<str:token>/", GroupFileView.as_view(), name="group_file"),
]
