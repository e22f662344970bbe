"""Hospitals with a past, whose records the benchmark of the back office opens."""

from datetime import date, time, timedelta
from uuid import uuid4

from django.db import transaction

from association.correspondence import access
from association.correspondence.models import Correspondence
from association.organisations.models import Organisation
from association.people.models import User
from cms.core.models import AuditEntry
from cms.mail.models import Message
from tests import factories
from tests.association.finance import rows as finance
from tests.association.governance import row_factories as governance
from tests.association.groups import factories as groups
from tests.association.membership import rows as membership
from tests.association.row_factories import days_from_today, noon_in_days
from tests.training import factories as training
from tests.training.rows import create_seat, mark
from training.catalogue.models import SessionSlot

HISTORY_DAYS = 3650
#: A round adds a note, an e-mail, a change, an invoice, a payment, a sitting, the meeting of a group, a
#: training, and the start and the end of a post.
ENTRIES_PER_ROUND = 10


class Network:
    """A body, a group and a course, in which hospitals take part at regular intervals.

    Args:
        max_entries: The number of entries that fills ten years.
    """

    def __init__(self, user: User, max_entries: int) -> None:
        self.user = user
        self.interval = (HISTORY_DAYS - 10) * ENTRIES_PER_ROUND / max_entries
        self.since = days_from_today(-HISTORY_DAYS)
        self.body = governance.create_body()
        self.group = factories.create_working_group(since=self.since)
        self.course = training.create_course("Formation de mesure", team=False, themes=())

    @transaction.atomic
    def create_hospital(self, entries: int) -> Organisation:
        """Create a member of ten years, with a representative who holds a seat and sits in the group."""
        hospital = membership.create_membership(since=self.since, phone="05 36 49 00 00").organisation
        held = {"organisation": hospital, "start_on": self.since}
        director = factories.create_person(email=f"direction{hospital.pk}@mesure.invalid")
        factories.create_affiliation(director, **held)
        factories.create_group_role(self.group, director, **held)
        membership.create_term(person=director, **held)
        membership.create_contact(hospital, name="Secrétariat", phone="05 36 49 00 01")
        governance.create_mandate(director, governance.create_seat(self.body, start_on=self.since), **held)
        for rank in range(entries // ENTRIES_PER_ROUND):
            offset = -2 - int(rank * self.interval)
            self.add_exchanges(hospital, offset)
            self.add_invoice(hospital, days_from_today(offset), paid=100 if rank else 40)
            self.add_attendance(hospital, offset)
        return hospital

    def add_exchanges(self, hospital: Organisation, offset: int) -> None:
        note = Correspondence.objects.create(
            kind=Correspondence.Kind.NOTE,
            dated_on=days_from_today(offset),
            note="Appel de la direction, qui confirme sa venue. " * 10,
            author=self.user,
            read_permission=access.ORGANISATIONS.change,
        )
        note.organisations.add(hospital)
        change = AuditEntry.objects.log_action(
            hospital,
            "wagtail.edit",
            user=self.user,
            timestamp=noon_in_days(offset),
            data={"fields": ["phone"]},
            values={"phone": ["05 36 49 00 02", hospital.phone]},
        )
        email = Message.objects.create(
            kind="membership.message",
            address="accueil@mesure.invalid",
            recipient_type=change.content_type,
            recipient_id=hospital.pk,
            subject="Votre adhésion",
            message_id=f"<{uuid4()}@mesure.invalid>",
            state=Message.State.ACCEPTED,
        )
        Message.objects.filter(pk=email.pk).update(created_at=change.timestamp)

    def add_invoice(self, hospital: Organisation, day: date, paid: int) -> None:
        invoice = finance.create_invoice(100, organisation=hospital, issued_on=day)
        finance.create_payment(invoice, amount=paid, organisation=hospital, received_on=day)

    def add_attendance(self, hospital: Organisation, offset: int) -> None:
        """Add somebody who is in post for two days, and attends a sitting, a meeting and a training."""
        day = days_from_today(offset)
        person = factories.create_person()
        factories.create_affiliation(
            person, hospital, start_on=day - timedelta(days=1), end_on=day + timedelta(days=1)
        )
        sitting = governance.create_meeting(self.body, offset, "closed")
        governance.create_participant(sitting, person=person, organisation=hospital)
        groups.create_invitee(
            groups.create_meeting(self.group, day), person, "on_site", organisation=hospital
        )
        session = training.create_bare_session(self.course, days=offset)
        slot = SessionSlot.objects.create(session=session, day=day, start=time(9), end=time(12))
        mark(create_seat(session, person, organisation=hospital), slot)
