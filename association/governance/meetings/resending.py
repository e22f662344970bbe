"""The e-mails of a governing body that a person can be sent again."""

from __future__ import annotations

from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone
from django.utils.html import format_html

from association.governance.meetings.services import meeting_emails
from association.governance.meetings.services.attendance import get_open_presences
from association.governance.meetings.services.meeting_state import is_over
from association.governance.meetings.services.participants import can_represent
from association.governance.meetings.services.voting_links import send_voting_links
from association.governance.models import Answer, Mandate, Meeting, Participant
from association.involvements.events import ALL_EVENTS, EventKind
from association.involvements.registry import Involvement, Reading, Sentence, Topic, register
from association.involvements.resending import Resend, on_new_address
from association.membership.models import Representative
from association.people.models import Person
from cms.backoffice.display import link_to_record
from cms.core.dated import today
from cms.core.french import french_date

CHANGE_MEETINGS = ("governance.change_meeting",)


class ResendConvocation(Resend[Participant]):
    subject = "sa convocation"
    send_permissions = CHANGE_MEETINGS

    def is_awaited(self, row: Participant) -> bool:
        return row.invited_at is not None and row.removed_at is None and not is_over(row.meeting)

    def is_due(self, row: Participant, person: Person) -> bool:
        return can_represent(row, person)

    def get_last_day(self, row: Participant) -> date:
        return timezone.localdate(row.meeting.ends_at)

    def send(self, row: Participant, person: Person, user: Any) -> None:
        meeting = row.meeting
        kind = "consultation" if meeting.is_consultation else "convocation"
        participant = Participant.objects.with_names().get(pk=row.pk)
        write_to = meeting_emails.make_email_sender(meeting, kind, occasion="again")
        write_to(meeting_emails.Recipient(participant, person))
        if not meeting.is_consultation:
            presences = get_open_presences(meeting).filter(person=person, participant=row)
            send_voting_links(meeting, presences)


class ResendConsultation(ResendConvocation):
    subject = "son lien pour voter"


@register
class SentConvocations(Involvement[Participant]):
    """The convocations that a person holds today. They follow a seat or a representation, and end with it."""

    code = "sent_convocation"
    label = "Convocations"
    asked_as = "convocation"
    model = Participant
    permissions = ("governance.view_meeting",)
    topic = Topic.MEETINGS
    person = ("person",)
    position = 29
    related = ("meeting__body", "meeting__rule_set", "organisation")
    outcomes = on_new_address(ResendConvocation())
    unaffected_by = ALL_EVENTS - {EventKind.EMAIL}

    def get_rows(self) -> QuerySet[Participant]:
        return Participant.objects.on_roll().exclude(invited_at=None)

    def get_current_filter(self) -> Q:
        is_ahead = Q(meeting__state=Meeting.State.CONVENED, meeting__ends_at__date__gte=today())
        return is_ahead | Q(meeting__state=Meeting.State.OPEN)

    def filter_by_record(self, rows: QuerySet[Participant], reading: Reading) -> QuerySet[Participant]:
        """A deputy is convened when the member has no holder, or has announced them."""
        person = reading.record
        terms = Representative.objects.authorised().filter(organisation=OuterRef("organisation"))
        holders = terms.filter(kind=Representative.Kind.HOLDER)
        is_alone = Exists(terms.filter(person=person)) & ~Exists(holders)
        represents = Q(seat=None, is_guest=False) & Q(Exists(holders.filter(person=person)) | is_alone)
        mandates = Mandate.objects.active().filter(seat=OuterRef("seat"))
        sits_alone = Exists(mandates.filter(person=person)) & ~Exists(
            mandates.filter(kind=Mandate.Kind.HOLDER)
        )
        is_named = Q(person=person) & (Q(is_guest=True) | Q(seat__isnull=False))
        answered = Participant.objects.with_answer().filter(pk=OuterRef("pk"), answer=Answer.Kind.DEPUTY)
        is_announced = Exists(answered.filter(answer_deputy=person.pk))
        # `Consultations` lists these.
        own_votes = Participant.objects.voting().filter(meeting__is_consultation=True, person=person)
        rows = rows.exclude(pk__in=own_votes.values("pk"))
        return rows.filter(is_named | represents | Q(sits_alone) | Q(is_announced))

    def describe(self, row: Participant, reading: Reading) -> Sentence:
        meeting = row.meeting
        name = "Consultation écrite" if meeting.is_consultation else "Convocation"
        text = format_html(
            "{} : {}, {}", name, link_to_record(meeting, str(meeting.body)), french_date(meeting.day)
        )
        if row.organisation and not row.seat_id:
            text = format_html("{}, pour {}", text, link_to_record(row.organisation))
        return Sentence(text)
