"""The e-mails sent to a person or an organisation, in the thread of its record."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.contrib.contenttypes.models import ContentType
from django.db.models import OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Lower
from django.utils.html import format_html

from association.correspondence import access
from association.correspondence.involvements import build_reference
from association.involvements.asking import Asking, Link, Period
from association.involvements.columns import LastDate
from association.involvements.events import ALL_EVENTS
from association.involvements.registry import Involvement, Reading, Sentence, Topic, register
from association.membership.services.messages import get_sent_messages, select_terms_with_message
from association.people.models import PersonEmail
from cms.backoffice.display import link_to_record, status_tag
from cms.backoffice.mail.tones import get_message_tone
from cms.mail import kinds
from cms.mail.models import HELD, Message, State

if TYPE_CHECKING:
    from association.people.models import User

OUTBOX_PERMISSION = "outbox.view_message"
HAS_FAILED = Q(state__in=[State.REJECTED, State.UNCERTAIN, State.CANCELLED]) | HELD


@register
class SentEmails(Involvement[Message]):
    code = "email"
    label = "E-mails envoyés"
    noun = "un e-mail envoyé"
    model = Message
    permissions = access.OPENING_PERMISSIONS
    topic = Topic.EMAILS
    person = ("recipient_id",)
    organisation = ("recipient_id",)
    includes_sites = False
    start = "created_at"
    unaffected_by = ALL_EVENTS
    columns = (LastDate("Dernier e-mail"),)

    def is_readable(self, reading: Reading) -> bool:
        if reading.is_person:
            return access.PEOPLE.is_open_to(reading.user)
        return reading.user.has_perm(access.ORGANISATIONS.change)

    def filter_readable(self, rows: QuerySet[Message], user: User) -> QuerySet[Message]:
        return rows.exclude(kind__in=kinds.get_hidden_codes(user))

    def filter_by_record(self, rows: QuerySet[Message], reading: Reading) -> QuerySet[Message]:
        """Leave out the e-mails of a message that the thread already shows, unless they failed."""
        record = reading.record
        if reading.is_person:
            rows = rows.filter(_build_person_filter(reading))
        else:
            rows = rows.filter(pk__in=get_sent_messages(record.pk).values("pk"))
        shown = record.correspondence.all().sent().visible_to(reading.user)
        references = shown.order_by().values_list(build_reference("pk"))
        return rows.filter(~Q(related_record__in=references) | HAS_FAILED)

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """One e-mail may concern several records. Terms and addresses then stand for their last e-mail."""
        messages = self.filter_by_period(self.filter_readable(self.get_rows(), asking.user), period, asking)
        if not asking.is_person:
            messages = messages.exclude(kind__in=kinds.get_short_lived_codes())
        to_records = messages.filter(recipient_type=ContentType.objects.get_for_model(asking.model))
        links = [Link(to_records, "recipient_id")]
        if not asking.is_person:
            links.append(Link(select_terms_with_message(messages), "organisation"))
        elif asking.user.has_perm(OUTBOX_PERMISSION):
            latest = messages.filter(address=Lower(OuterRef("address"))).order_by("-created_at")
            addresses = PersonEmail.objects.annotate(created_at=Subquery(latest.values("created_at")[:1]))
            links.append(Link(addresses.filter(created_at__isnull=False), "person"))
        return links

    def prepare(self, rows: QuerySet[Message], reading: Reading) -> QuerySet[Message]:
        return rows.defer("text", "html")

    def describe(self, row: Message, reading: Reading) -> Sentence:
        can_open = reading.user.has_perm(OUTBOX_PERMISSION)
        title = link_to_record(row) if can_open else kinds.get_safe_title(row)
        heading = "E-mail" if reading.is_person else f"E-mail à {row.address}"
        status = status_tag(row.get_state_display(), get_message_tone(row))
        return Sentence(format_html("{} : {}", heading, title), status=status)


def _build_person_filter(reading: Reading) -> Q:
    person = reading.record
    to_record = Q(recipient_type=ContentType.objects.get_for_model(person), recipient_id=person.pk)
    # Matching by address needs the permission: whoever edits people could otherwise add any address to a
    # record to see what was sent to it.
    if not reading.user.has_perm(OUTBOX_PERMISSION):
        return to_record
    return to_record | Q(address__in=[email.address.lower() for email in person.emails.all()])
