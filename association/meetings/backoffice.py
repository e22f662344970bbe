"""Back-office forms and views for the actions that e-mail the invitees of a meeting."""

from dataclasses import dataclass

from django import forms
from django.http import HttpRequest
from django.utils.functional import cached_property
from wagtail.admin import messages
from wagtail.admin.widgets import AdminTimeInput

from association.meetings.emails import NotificationResult, describe_email_count
from association.meetings.models import BaseMeeting
from association.meetings.schedule import get_day_and_times, make_datetime_range
from association.meetings.services import get_reminder_error
from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import TransitionView


class MeetingScheduleForm(forms.Form):
    """A form for the date, times and place of a meeting. Its cleaned data are fields of the meeting."""

    on = DatePickerField("Date")
    begins = forms.TimeField(label="De", widget=AdminTimeInput)
    ends = forms.TimeField(
        label="À", widget=AdminTimeInput, help_text="Une heure après minuit correspond au lendemain."
    )
    mode = forms.ChoiceField(
        label="Modalité", choices=BaseMeeting.Mode, widget=forms.RadioSelect, initial=BaseMeeting.Mode.ON_SITE
    )
    place = forms.CharField(label="Lieu", max_length=200, required=False)
    link = forms.URLField(label="Lien de visioconférence", required=False, assume_scheme="https")

    @classmethod
    def get_initial_for(cls, meeting: BaseMeeting) -> dict:
        day, begins, ends = get_day_and_times(meeting)
        return forms.model_to_dict(meeting, cls.base_fields) | {"on": day, "begins": begins, "ends": ends}

    def clean(self):
        data = super().clean()
        if not self.errors:
            data["starts_at"], data["ends_at"] = make_datetime_range(
                data.pop("on"), data.pop("begins"), data.pop("ends")
            )
        return data


class CancelMeetingForm(forms.Form):
    reason = forms.CharField(
        label="Motif",
        max_length=300,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text="Il figure dans l’e-mail d’annulation.",
    )


@dataclass(frozen=True)
class Addressee:
    """An invitee, as shown in the list of recipients before anything is sent."""

    name: str
    details: str
    email: str
    phone: str
    heading: str = "Destinataires"


def report_emails(request: HttpRequest, result: NotificationResult, prefix: str = "") -> None:
    """Add a message with the number of queued e-mails, and the people who must be contacted another way."""
    if result:
        show = messages.warning if result.without_email else messages.info
        show(request, f"{prefix}{result}.")


class NotifyInviteesView(TransitionView):
    """An action whose service e-mails the invitees and returns a NotificationResult.

    A subclass provides `addressees`, the list of the Addressee objects that the action concerns.
    """

    def perform(self, data: dict) -> BaseMeeting:
        result = self.service(meeting=self.object, user=self.request.user, **data)
        report_emails(self.request, result)
        return result.meeting

    @property
    def email_count_display(self) -> str:
        return describe_email_count(sum(1 for addressee in self.addressees if addressee.email))


class RecipientListView(NotifyInviteesView):
    """An action whose page lists the recipients, and those who have no e-mail address."""

    template_name = "backoffice/meetings/recipients.html"
    #: If false, the page has no button to confirm.
    can_send = True

    def get_context_data(self, **kwargs):
        sections = {}
        for addressee in self.addressees:
            if addressee.email:
                sections.setdefault(addressee.heading, []).append(addressee)
        return super().get_context_data(**kwargs) | {
            "can_send": self.can_send,
            "sections": sections.items(),
            "without_email": [addressee for addressee in self.addressees if not addressee.email],
        }


class BaseRemindView(RecipientListView):
    """The action that sends a reminder to the invitees who have not answered."""

    slug, label, icon = "relancer", "Relancer", "mail"
    success_message = "la relance est enregistrée."

    @cached_property
    def error(self) -> str | None:
        return get_reminder_error(self.object, self.addressees)

    @property
    def can_send(self) -> bool:
        return not self.error

    def get_consequences(self) -> list[str]:
        return [self.error or f"{self.email_count_display}, uniquement aux personnes qui n’ont pas répondu."]


class BaseCancelView(NotifyInviteesView):
    """The action that cancels a meeting and, unless it is a draft, e-mails the reason to the invitees."""

    slug, icon = "annuler", "cross"
    is_destructive = True
    form_class = CancelMeetingForm

    def get_consequences(self) -> list[str]:
        meeting = self.object
        if meeting.state == meeting.State.DRAFT:
            return [f"Aucun e-mail n’est envoyé : la {meeting.noun} n’était pas convoquée."]
        return [
            f"{self.email_count_display} pour indiquer le motif et retirer le rendez-vous des agendas.",
            f"Une {meeting.noun} annulée ne peut pas être rétablie : il faudra en préparer une autre.",
        ]
