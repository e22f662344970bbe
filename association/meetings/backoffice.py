"""Back-office views for the actions that e-mail the invitees of a meeting."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

from wagtail.admin import messages

from association.meetings.emails import NotificationResult
from association.meetings.models import BaseMeeting
from cms.backoffice.mail.local_mailbox import get_local_mailbox_buttons
from cms.backoffice.transitions import ActionView, TransitionView
from cms.mail.counts import describe_planned_emails


@dataclass(frozen=True)
class Addressee:
    """An invitee, as shown in the list of recipients before anything is sent."""

    name: str
    details: str
    email: str
    phone: str
    heading: str = "Destinataires"
    #: The addresses of the correspondents who get a copy.
    copies: tuple[str, ...] = ()


class EmailReportMixin(ActionView):
    """An action that reports its result and its e-mails in a single banner."""

    has_unreached_people = False

    def report_emails(self, result: NotificationResult, prefix: str = "") -> None:
        """Add to the success message the number of e-mails, and who must be contacted another way."""
        if result:
            self.success_message = f"{self.success_message} {prefix}{result}."
            self.success_counts_emails = True
        if result.without_email:
            self.has_unreached_people = True

    def report_success(self, text: str, started_at: datetime) -> None:
        if self.has_unreached_people:
            messages.warning(self.request, text, buttons=get_local_mailbox_buttons(since=started_at))
        else:
            super().report_success(text, started_at)


class NotifyInviteesView(TransitionView, EmailReportMixin):
    """An action whose service e-mails the invitees and returns a NotificationResult.

    A subclass provides `addressees`, the list of the Addressee objects that the action concerns.
    """

    service: Callable[..., NotificationResult]

    def perform(self, data: dict) -> BaseMeeting:
        result = self.service(meeting=self.object, user=self.request.user, **data)
        self.report_emails(result)
        return result.meeting

    @property
    def email_count_display(self) -> str:
        reachable = [addressee for addressee in self.addressees if addressee.email]
        return describe_planned_emails(len(reachable))


class RecipientListView(NotifyInviteesView):
    """An action whose page lists the recipients, and those who have no e-mail address."""

    template_name = "association/meetings/backoffice/recipients.html"

    @property
    def can_send(self) -> bool:
        """Whether the page has a button to confirm."""
        return True

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        sections = {}
        for addressee in self.addressees:
            if addressee.email:
                sections.setdefault(addressee.heading, []).append(addressee)
        return context | {
            "can_send": self.can_send,
            "sections": sections.items(),
            "without_email": [addressee for addressee in self.addressees if not addressee.email],
        }
