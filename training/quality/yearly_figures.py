"""The data of the yearly report: trainees, trainers, their hours, fees and funding."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from decimal import Decimal
from typing import NamedTuple

from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet, Subquery
from django.utils import timezone

from association.organisations.models import Organisation
from association.people.models import Affiliation
from training.billing.models import InvoicedSeat
from training.catalogue.models import Course, CourseSession
from training.catalogue.querysets import CourseSessionQuerySet
from training.catalogue.timetable import count_hours
from training.charter import register
from training.charter.models import Funder
from training.quality import rules
from training.registration.models import AttendanceMark, Certificate, Registration
from training.registration.rules.lifecycle import State

#: The revenue line for each kind of funder. Other kinds go on the last line, OTHERS.
REVENUE_SOURCE_BY_FUNDER_KIND = {
    Funder.Kind.PUBLIC.label: rules.RevenueSource.PUBLIC,
    Funder.Kind.EMPLOYER.label: rules.RevenueSource.FUNDS,
}


class TraineeRow(NamedTuple):
    """One trainee's completion of one course. `registration`, `person` and `employer` are primary keys."""

    registration: int
    person: int | None
    name: str
    employer: int | None
    course: str
    status: rules.TraineeCategory | None
    profession: str
    remote: bool
    hours: Decimal
    employer_name: str


def get_trainee_rows(year: int) -> list[TraineeRow]:
    """Return one row per valid certificate of the network's own sessions, with its hours of a year.

    A person who attended on both sides of New Year counts in both years, each with the hours given in it
    (Code du travail, R6352-22).
    """
    sessions = _get_sessions_of_year(year)
    across_years = Registration.objects.filter(
        session__in=sessions.exclude(starts_at__year=year, ends_at__year=year)
    )
    split_hours = {
        registration.pk: count_hours(
            slot for slot in registration.get_attended_slots() if slot.day.year == year
        )
        for registration in across_years.prefetch_related("marks", "session__slots")
    }
    affiliations = Affiliation.objects.filter(
        person=OuterRef("registration__person"), organisation=OuterRef("registration__organisation")
    ).order_by("-start_on")
    certificates = Certificate.objects.filter(revoked_at=None, registration__session__in=sessions)
    rows = certificates.order_by("content__person", "pk").values(
        "registration",
        "content",
        person=F("registration__person"),
        employer=F("registration__organisation"),
        employer_name=F("registration__organisation__display_name"),
        sector=F("registration__organisation__sector"),
        manual_status=F("registration__trainee_status__status"),
        price=F("registration__fee__price"),
        payer=F("registration__fee__payer"),
        profession=F("registration__profession__label"),
        mode=Subquery(affiliations.values("practice_mode")[:1]),
        remote=_has_attended_remotely(),
    )
    trainees = []
    for row in rows:
        if split_hours.get(row["registration"]) == 0:
            continue
        status: rules.TraineeCategory | None
        if row["manual_status"]:
            status = rules.TraineeCategory(row["manual_status"])
        else:
            payer = row["payer"] if row["price"] else ""
            status = rules.get_trainee_status(payer, row["mode"] or "", row["sector"] or "")
        content = row["content"]
        trainees.append(
            TraineeRow(
                registration=row["registration"],
                person=row["person"],
                name=content["person"] if row["person"] else "Personne effacée",
                employer=row["employer"],
                course=content["course"],
                status=status,
                profession=row["profession"] or "Non précisée",
                remote=row["remote"],
                hours=split_hours.get(row["registration"], Decimal(content["hours"])),
                employer_name=row["employer_name"] or "",
            )
        )
    return trainees


def _get_sessions_of_year(year: int) -> CourseSessionQuerySet:
    """Return the network's training sessions that take place in a year, wholly or in part."""
    return CourseSession.objects.network_training().filter(starts_at__year__lte=year, ends_at__year__gte=year)


def _has_attended_remotely() -> Exists:
    """Build the condition that the holder of a certificate attended a remote or hybrid half-day."""
    corrections = AttendanceMark.objects.filter(
        registration=OuterRef("registration"), slot=OuterRef("slot"), pk__gt=OuterRef("pk")
    )
    present = AttendanceMark.objects.filter(
        ~Exists(corrections), registration=OuterRef("registration"), present=True
    )
    on_site = CourseSession.Modality.ON_SITE
    return Exists(
        present.exclude(Q(slot__modality=on_site) | Q(slot__modality="", slot__session__modality=on_site))
    )


def get_incomplete_sessions(year: int) -> QuerySet[CourseSession]:
    """Return the year's past sessions that have participants missing from the figures.

    These have seats taken by unnamed participants, or participants whose attendance is
    not final (annotated as `to_close`).
    """
    past_sessions = (
        _get_sessions_of_year(year)
        .not_cancelled()
        .filter(Q(ends_at__lt=timezone.now()) | Q(ends_at__year__gt=year))
    )
    to_close = Count("registrations", filter=Q(registrations__state=State.CONFIRMED))
    missing = past_sessions.annotate(to_close=to_close).filter(
        Q(external_seats_taken__gt=0) | Q(to_close__gt=0)
    )
    return missing.select_related("course").order_by("starts_at")


def get_invoiced_fees(year: int) -> dict[rules.RevenueSource, Decimal]:
    """Return the fees invoiced in a year, less credit notes, in euros excluding tax by revenue line."""
    totals: dict[rules.RevenueSource, Decimal] = defaultdict(Decimal)
    seats = InvoicedSeat.objects.exclude(registration__session__course__kind=Course.Kind.EVENT)
    for line, sign in (("line", 1), ("line__credit_lines", -1)):
        for net, payer, sector in seats.filter(**{f"{line}__invoice__issued_on__year": year}).values_list(
            f"{line}__net", "payer_kind", "registration__organisation__sector"
        ):
            totals[rules.get_fee_revenue_source(payer, sector)] += sign * net
    return totals


def get_employers_of_unknown_sector(year: int) -> QuerySet[Organisation]:
    """Return the employers whose fees of a year may be on the wrong revenue line, for want of a sector."""
    seats = InvoicedSeat.objects.exclude(registration__session__course__kind=Course.Kind.EVENT).filter(
        Q(line__invoice__issued_on__year=year) | Q(line__credit_lines__invoice__issued_on__year=year),
        payer_kind="employer",
    )
    return Organisation.objects.filter(
        pk__in=seats.values("registration__organisation"), sector=Organisation.Sector.UNKNOWN
    )


@dataclass(frozen=True)
class FunderRevenue:
    """The euros received from funders by revenue line, and the lines not yet confirmed as received."""

    received: dict[rules.RevenueSource, Decimal]
    promised: list[tuple[register.PublishedCharter, register.RegisterLine]]


def get_funder_revenue(year: int) -> FunderRevenue:
    """Return what funders gave for the network's own training in a year. Events are left out."""
    received: dict[rules.RevenueSource, Decimal] = defaultdict(Decimal)
    promised = []
    event_ids = set(Course.objects.filter(kind=Course.Kind.EVENT).values_list("pk", flat=True))
    for dossier in register.latest_versions(register.get_dossiers()):
        if dossier.is_network_course and dossier.year == year and dossier.course not in event_ids:
            for line in dossier.lines:
                if line.received is not None:
                    source = REVENUE_SOURCE_BY_FUNDER_KIND.get(line.kind, rules.RevenueSource.OTHERS)
                    received[source] += line.received
                if line.is_awaited:
                    promised.append((dossier, line))
    return FunderRevenue(received, promised)


class TrainerRow(NamedTuple):
    """A trainer and the hours they taught. `internal` is whether they are affiliated with the network."""

    name: str
    internal: bool
    hours: Decimal


def get_trainer_rows(year: int) -> list[TrainerRow]:
    """Return the hours that each trainer taught in a year.

    The hours of a half-day are split equally between its trainers, or the course's team if it names none.
    """
    sessions = _get_sessions_of_year(year).not_cancelled().filter(registrations__state=State.ATTENDED)
    team = "course__team__trainer__person"
    hours: dict[int, Decimal] = defaultdict(Decimal)
    people = {}
    for session in sessions.distinct().prefetch_related("slots__trainers__person", team):
        course_team = {
            member.trainer.person
            for member in session.course.team.all()
            if member.role != member.Role.REVIEWER
        }
        for slot in (slot for slot in session.slots.all() if slot.day.year == year):
            slot_trainers = {trainer.person for trainer in slot.trainers.all()} or course_team
            for person in slot_trainers:
                people[person.pk] = person
                slot_hours = Decimal((slot.ends_at - slot.starts_at).total_seconds()) / 3600
                hours[person.pk] += slot_hours / len(slot_trainers)
    employed = Affiliation.objects.active().filter(
        person__in=people, organisation__training_providers__is_network=True
    )
    internal_ids = set(employed.values_list("person", flat=True))
    return [
        TrainerRow(people[person_id].formal_name, person_id in internal_ids, hours[person_id])
        for person_id in sorted(people)
    ]
