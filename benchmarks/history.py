"""Ten years of a large network, written with bulk inserts: posts, groups, seats, trainings and dues."""

from collections.abc import Iterable
from datetime import date, datetime, time, timedelta
from random import Random
from typing import Any

from django.db import transaction
from django.utils import timezone

from association.finance.models import Allocation, Invoice, Payment
from association.governance.models import Mandate
from association.groups.models import GroupMeeting, GroupRole, Invitee, StatusPeriod, WorkingGroup
from association.membership.models import CollegePeriod, Due, Membership, MembershipEvent
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person
from benchmarks import groups, measuring, people
from cms.core.dated import today
from tests import factories
from tests.association.governance import row_factories as governance
from tests.training import factories as training
from training.catalogue.models import CourseSession, SessionSlot
from training.registration.models import AttendanceMark, Registration

YEARS = 10
DAYS = YEARS * 365
PEOPLE_PER_ORGANISATION = 15
PEOPLE_PER_GROUP = 750
ROLES_PER_GROUP = 100
MEETINGS_PER_YEAR = 3
PEOPLE_PER_SESSION = 50
COURSES = 12
SEATS = 30
TERM_DAYS = 3 * 365
DUES_EUROS = 300


def fill(number: int) -> None:
    """Make that many people and their past, in place of the people there were. Call it once."""
    groups.clear()
    people.fill(number, number // PEOPLE_PER_ORGANISATION)
    measuring.progress(f"Creating {YEARS} years of history")
    with transaction.atomic():
        history = History()
        history.add_sites()
        history.add_former_posts()
        history.add_groups()
        history.add_seats()
        history.add_trainings()
        history.add_dues(history.add_members())
    measuring.vacuum()


def insert(rows: Iterable[Any]) -> list[Any]:
    rows = list(rows)
    return type(rows[0]).objects.bulk_create(rows, batch_size=2000)


def ago(days: int) -> date:
    return today() - timedelta(days=days)


def at(day: date, hour: int) -> datetime:
    return timezone.make_aware(datetime.combine(day, time(hour)))


class History:
    """The writer of the history. Its draws are the same at each run."""

    def __init__(self) -> None:
        self.random = Random(0)
        self.employers = dict(Affiliation.objects.order_by("person").values_list("person", "organisation"))
        self.people = list(self.employers)
        self.organisations = list(Organisation.objects.order_by("pk"))
        third = len(self.organisations) // 3
        self.members = self.organisations[:third]
        self.sites = self.organisations[-third:]

    def add_sites(self) -> None:
        """Make a third of the organisations the sites of another third, which are members."""
        for site in self.sites:
            site.kind = Organisation.Kind.SITE
            site.parent = self.random.choice(self.members)
        Organisation.objects.bulk_update(self.sites, ["kind", "parent"], batch_size=200)

    def add_former_posts(self) -> None:
        """Give every other person a post that ended when the present one began."""
        Person.objects.update(created_at=at(ago(DAYS), 9))
        end_on = Affiliation.objects.earliest("start_on").start_on
        insert(
            Affiliation(
                person_id=person,
                organisation=self.random.choice(self.organisations),
                function="Interne",
                start_on=end_on - timedelta(days=self.random.randrange(1, DAYS // 2)),
                end_on=end_on,
            )
            for person in self.people[::2]
        )

    def add_groups(self) -> None:
        """Add groups whose roles last three years. Half of the roles name no organisation."""
        created = insert(
            WorkingGroup(name=f"Groupe {rank}", slug=f"groupe-{rank}", kind="specialty")
            for rank in range(1 + (len(self.people) - 1) // PEOPLE_PER_GROUP)
        )
        insert(StatusPeriod(group=group, start_on=ago(DAYS)) for group in created)
        for group in created:
            roles = insert(
                self.build_role(group, person, rank)
                for rank, person in enumerate(self.random.sample(self.people, ROLES_PER_GROUP))
            )
            self.add_meetings(group, roles)

    def build_role(self, group: WorkingGroup, person: int, rank: int) -> GroupRole:
        age = self.random.randrange(DAYS)
        return GroupRole(
            group=group,
            person_id=person,
            organisation_id=self.employers[person] if rank % 2 else None,
            role="member" if rank % 20 else "lead",
            start_on=ago(age),
            end_on=ago(age - TERM_DAYS) if age > TERM_DAYS else None,
        )

    def add_meetings(self, group: WorkingGroup, roles: list[GroupRole]) -> None:
        days = [ago(age) for age in range(10, DAYS, 365 // MEETINGS_PER_YEAR)]
        meetings = insert(
            GroupMeeting(
                group=group, title="Réunion", starts_at=at(day, 18), ends_at=at(day, 20), state="held"
            )
            for day in days
        )
        insert(
            Invitee(
                meeting=meeting,
                person_id=role.person_id,
                role=role.role,
                organisation_id=self.employers[role.person_id],
                invited_at=meeting.starts_at,
                presence=self.random.choice(groups.PRESENCES),
            )
            for day, meeting in zip(days, meetings, strict=True)
            for role in roles
            if role.is_active(day)
        )

    def add_seats(self) -> None:
        body = governance.create_body()
        seats = [governance.create_seat(body, start_on=ago(DAYS)) for _ in range(SEATS)]
        insert(
            Mandate(
                seat=seat,
                person_id=person,
                organisation_id=self.employers[person],
                start_on=ago(age),
                end_on=ago(age - TERM_DAYS) if age > TERM_DAYS else None,
            )
            for age in range(DAYS, 0, -TERM_DAYS)
            for seat, person in zip(seats, self.random.sample(self.people, SEATS), strict=True)
        )

    def add_trainings(self) -> None:
        """Add as many registrations as people, to sessions of two half-days. One in ten did not come."""
        courses = [
            training.create_course(f"Formation {rank}", team=False, themes=()) for rank in range(COURSES)
        ]
        count = len(self.people) // PEOPLE_PER_SESSION
        days = [ago(1 + rank * DAYS // count) for rank in range(count)]
        sessions = insert(
            CourseSession(
                course=courses[rank % COURSES], code=str(rank), starts_at=at(day, 9), ends_at=at(day, 17)
            )
            for rank, day in enumerate(days)
        )
        slots = insert(
            SessionSlot(session=session, day=day, start=time(hour), end=time(hour + 3))
            for session, day in zip(sessions, days, strict=True)
            for hour in (9, 14)
        )
        registrations = insert(
            Registration(
                session=session,
                person_id=person,
                organisation_id=self.employers[person],
                state="attended" if seat % 10 else "absent",
                seat=seat,
                asked_at=session.starts_at - timedelta(days=30),
                queued_at=session.starts_at - timedelta(days=30),
            )
            for session in sessions
            for seat, person in enumerate(self.random.sample(self.people, PEOPLE_PER_SESSION), start=1)
        )
        insert(
            AttendanceMark(
                registration_id=registration.pk,
                slot_id=slot.pk,
                present=registration.state == "attended",
                method="paper",
            )
            for rank, slot in enumerate(slots)
            for registration in registrations[rank // 2 * PEOPLE_PER_SESSION :][:PEOPLE_PER_SESSION]
        )

    def add_members(self) -> list[CollegePeriod]:
        colleges = [factories.CollegeFactory() for _ in range(5)]
        since = ago(DAYS)
        memberships = insert(
            Membership(organisation=member, status="active", active_from=since) for member in self.members
        )
        insert(
            MembershipEvent(membership=membership, kind=kind, on=since)
            for membership in memberships
            for kind in ("application", "admission")
        )
        return insert(
            CollegePeriod(membership=membership, college=self.random.choice(colleges), start_on=since)
            for membership in memberships
        )

    def add_dues(self, periods: list[CollegePeriod]) -> None:
        """Call the dues of each year. Those of the last one are unpaid for one member in five."""
        for age in range(YEARS):
            day = ago(60 + age * 365)
            invoices = insert(build_call(period.membership.organisation, day) for period in periods)
            insert(
                Due(
                    membership=period.membership,
                    college=period.college,
                    year=today().year - age,
                    amount=DUES_EUROS,
                    invoice=invoice,
                )
                for period, invoice in zip(periods, invoices, strict=True)
            )
            paid = [invoice for rank, invoice in enumerate(invoices) if age or rank % 5]
            payments = insert(map(build_payment, paid))
            insert(
                Allocation(payment=payment, invoice=invoice, amount=DUES_EUROS)
                for payment, invoice in zip(payments, paid, strict=True)
            )


def build_call(member: Organisation, day: date) -> Invoice:
    return Invoice(
        number=f"F{day:%y%m%d}-{member.pk}",
        organisation=member,
        customer_name=member.name,
        source="dues",
        subject="Cotisation",
        issued_on=day,
        due_on=day + timedelta(days=30),
        seller={},
        vat_regime="exempt",
        net=DUES_EUROS,
        vat=0,
        total=DUES_EUROS,
    )


def build_payment(invoice: Invoice) -> Payment:
    return Payment(
        number=invoice.number.replace("F", "R"),
        organisation=invoice.organisation,
        customer_name=invoice.customer_name,
        source=invoice.source,
        amount=invoice.total,
        received_on=invoice.due_on,
        recorded_on=invoice.due_on,
    )
