"""The invitations to the coming meetings of groups, which a person can be sent again."""

from datetime import date
from typing import Any

from django.db.models import Q, QuerySet
from django.utils import timezone
from django.utils.html import format_html

from association.groups.models import GroupMeeting, Invitee
from association.groups.services.meeting_emails import send_emails
from association.involvements.events import ALL_EVENTS, EventKind
from association.involvements.registry import Involvement, Reading, Sentence, Topic, register
from association.involvements.resending import Resend, on_new_address
from association.people.models import Person
from cms.backoffice.display import link_to_record
from cms.core.french import french_date


class ResendInvitation(Resend[Invitee]):
    subject = "son invitation"
    send_permissions = ("groups.change_groupmeeting",)

    def get_last_day(self, row: Invitee) -> date:
        return timezone.localdate(row.meeting.ends_at)

    def send(self, row: Invitee, person: Person, user: Any) -> None:
        send_emails(row.meeting, [row], "convocation", occasion="again")


@register
class SentInvitations(Involvement[Invitee]):
    """Other events reach these through the person's role in the group, or as those of a guest."""

    code = "sent_group_invitation"
    label = "Prochaines réunions de groupes"
    asked_as = "group_invitation"
    model = Invitee
    permissions = ("groups.report_workinggroup", "groups.change_groupmeeting")
    topic = Topic.MEETINGS
    person = ("person",)
    position = 42
    related = ("meeting__group", "person")
    outcomes = on_new_address(ResendInvitation())
    unaffected_by = ALL_EVENTS - {EventKind.EMAIL}

    def get_rows(self) -> QuerySet[Invitee]:
        return Invitee.objects.still_valid().filter(meeting__state=GroupMeeting.State.CONVENED)

    def get_current_filter(self) -> Q:
        return Q(meeting__ends_at__gt=timezone.now())

    def describe(self, row: Invitee, reading: Reading) -> Sentence:
        meeting = link_to_record(row.meeting, f"Réunion du {french_date(row.meeting.day)}")
        return Sentence(format_html("{} du groupe « {} »", meeting, row.meeting.group))
