"""The back-office pages of the actions on a group's meeting."""

from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from wagtail.admin import messages

from association.groups import meeting_actions, minutes_actions
from association.groups.models import GroupMeeting, WorkingGroup
from association.meetings.backoffice import Addressee, EmailReportMixin, RecipientListView
from association.meetings.schedule import format_meeting_time
from association.people.backoffice.fields import PersonField, validate_not_impostor
from cms.backoffice.transitions import ActionView, TransitionView


class StaffPlanMeetingAction(meeting_actions.PlanMeetingAction):
    group = forms.ModelChoiceField(
        label="Groupe", queryset=WorkingGroup.objects.all(), empty_label="Choisir un groupe"
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["group"].queryset = WorkingGroup.objects.running()


class StaffInviteAction(meeting_actions.InvitePersonAction):
    person = PersonField(validators=[validate_not_impostor])


class StaffAttendanceAction(minutes_actions.RecordAttendanceAction):
    person = PersonField("Autre participant", required=False)


class PlanMeetingView(ActionView):
    model = GroupMeeting
    permission_required = "add"
    form_class = StaffPlanMeetingAction
    form: StaffPlanMeetingAction
    label = form_class.label
    button_label = form_class.button_label
    consequences = form_class.consequences

    def get_initial(self) -> dict[str, Any]:
        group_id = self.request.GET.get("group", "")
        return {"group": group_id} if group_id.isdecimal() else {}

    def perform(self, data: dict[str, Any]) -> GroupMeeting:
        self.success_message = self.form.execute(data, self.request.user)
        return self.form.meeting


class MeetingActionView(TransitionView, EmailReportMixin):
    """The page of the BaseMeetingAction that is its `form_class`."""

    form_class: type[meeting_actions.BaseMeetingAction]
    form: Any

    @classmethod
    def guard(cls, meeting: GroupMeeting) -> None:
        cls.form_class.guard(meeting)

    @classmethod
    def is_next_step(cls, record: GroupMeeting) -> bool:
        return cls.form_class.is_next_step(record)

    def get_form(self, form_class: Any = None) -> forms.BaseForm:
        self.form = self.form_class(meeting=self.object, **self.get_form_kwargs())
        return self.form

    def get_page_subtitle(self) -> str:
        return f"{self.object} · {format_meeting_time(self.object)}"

    def get_consequences(self) -> list[str]:
        return self.form.get_consequences()

    def perform(self, data: dict[str, Any]) -> GroupMeeting:
        self.success_message = self.form.execute(data, self.request.user)
        self.success_counts_emails = bool(self.form.notified)
        self.has_unreached_people = bool(self.form.notified.without_email)
        return self.object


class MeetingRecipientsView(MeetingActionView, RecipientListView):
    """The page of a BaseNotifyAction, with the addresses and phone numbers, which a lead may not see."""

    @property
    def can_send(self) -> bool:
        return not self.form.obstacle

    @property
    def addressees(self) -> list[Addressee]:
        addressees = []
        for invitee in self.form.invitees:
            person = invitee.person
            details = invitee.get_role_display()
            if invitee.organisation:
                details += f" · {invitee.organisation}"
            addressees.append(
                Addressee(name=str(person), details=details, email=person.preferred_email, phone=person.phone)
            )
        return addressees


class BaseConveneView(MeetingRecipientsView):
    email_opening = "group_convocation_opening"

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if error := meeting_actions.ConveneMeetingAction(meeting=self.object).location_error:
            messages.warning(request, error)
            return redirect(self.viewset.get_url_name(EditMeetingView.slug), self.object.pk)
        return super().get(request, *args, **kwargs)


class MinutesView(MeetingActionView):
    template_name = "association/groups/backoffice/notes.html"


ConveneMeetingView = meeting_actions.ConveneMeetingAction.build_view(BaseConveneView, icon="mail")
EditMeetingView = meeting_actions.EditMeetingAction.build_view(MeetingActionView, icon="edit")
MEETING_ACTION_VIEWS = (
    ConveneMeetingView,
    StaffAttendanceAction.build_view(
        MeetingActionView, icon="tick-inverse", template_name="association/groups/backoffice/roll_call.html"
    ),
    minutes_actions.SaveMinutesAction.build_view(MinutesView, icon="list-ol"),
    minutes_actions.PublishMinutesAction.build_view(MinutesView, icon="doc-full"),
    EditMeetingView,
    StaffInviteAction.build_view(MeetingActionView, icon="user"),
    meeting_actions.RemoveGuestAction.build_view(MeetingActionView, icon="user"),
    meeting_actions.RecordAnswersAction.build_view(MeetingActionView, icon="edit"),
    meeting_actions.RemindInviteesAction.build_view(MeetingRecipientsView, icon="mail"),
    minutes_actions.DeleteFormerMinutesAction.build_view(MeetingActionView, icon="bin"),
    meeting_actions.CancelMeetingAction.build_view(MeetingActionView, icon="cross"),
)
