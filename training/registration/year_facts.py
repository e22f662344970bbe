"""What the yearly statement of a member tells of training.

Anybody can name a hospital as their employer, and may train without telling it. So participants are counted.
The only names are those that the payer's proof already gives to the member's representatives.
"""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from django.db.models import F, QuerySet

from association.finance.models import InvoiceLine
from association.involvements.year import Cell, Chapter, Year, YearFacts
from association.organisations.models import Organisation
from cms.core.french import agree, format_count
from cms.core.modules import is_available
from training.billing.payer_proof import PayerProof
from training.catalogue.models import Course, CourseSession
from training.registration.models import AttendanceMark

NAMES_COLUMN = "Dont places facturées à l’organisation"
NAMES_PERMISSION = "registration.view_registration"


def get_training_facts(year: Year, marks: QuerySet[AttendanceMark]) -> dict[int, YearFacts]:
    """Return the facts of every member, given the marks in force that say « present »."""
    marks = marks.filter(registration__organisation__in=year.owners, slot__day__range=year.days)
    seats: Any = marks.annotate(
        employer=F("registration__organisation"),
        person=F("registration__person"),
        title=F("slot__session__course__title"),
        kind=F("slot__session__course__kind"),
    )
    seats = seats.order_by().values_list("registration", "employer", "person", "title", "kind", named=True)
    names = _get_known_names(year, marks) if is_available(PayerProof) else {}
    has_offer = Course.objects.training().online().exists()
    return {
        member: _tell_training(rows, names.get(member, {}), has_offer)
        for member, rows in year.group(seats.distinct(), "employer").items()
    }


def _get_known_names(year: Year, marks: QuerySet[AttendanceMark]) -> dict[int, dict[int, str]]:
    """Return, by member and by registration, the name that its representatives read on its payer's proof."""
    employers = Organisation.objects.filter(pk__in=year.owners)
    sessions = CourseSession.objects.filter(pk__in=marks.values("slot__session"))
    rows = PayerProof.for_organisations(employers).list_rows(list(sessions))
    names = {row.seat.pk: row.name for row in rows if row.seat.person_id}
    lines = InvoiceLine.objects.uncredited().filter(seat__registration__in=marks.values("registration"))
    payers = lines.values_list(
        "seat__registration", "seat__employer", "seat__employer__parent", "seat__employer__closed_on"
    )
    known: dict[int, dict[int, str]] = defaultdict(dict)
    for seat, employer, parent, closed_on in payers:
        # A representative sees their organisation and its open sites, as in `visible_to()`.
        readers = [employer] if closed_on else [employer, parent]
        if seat in names:
            for reader in readers:
                known[reader][seat] = names[seat]
    return known


def _tell_training(seats: list[Any], names: dict[int, str], has_offer: bool) -> YearFacts:
    trainees = [seat for seat in seats if seat.kind != Course.Kind.EVENT]
    guests = [seat for seat in seats if seat.kind == Course.Kind.EVENT]
    facts = YearFacts(
        Chapter.TRAINING,
        row_heading="Intitulé",
        restricted_columns={NAMES_COLUMN: NAMES_PERMISSION},
        coverage=["D’après les présences relevées et l’organisation indiquée à l’inscription."],
        figures={
            "Personnes formées": _count_people(trainees),
            "Personnes aux événements": _count_people(guests),
        },
    )
    if trainees:
        facts.sentences.append(_describe_total(trainees, "suivi", "formation"))
    else:
        facts.sentences.append("Aucune présence à une formation du réseau n’est enregistrée.")
    if guests:
        facts.sentences.append(_describe_total(guests, "participé à", "événement"))
    if has_offer and not trainees:
        facts.next_steps.append("Faire connaître à ses équipes le catalogue des formations du réseau.")
    by_title = defaultdict(list)
    for seat in seats:
        by_title[seat.title].append(seat)
    for title in sorted(by_title, key=lambda title: (-len(by_title[title]), title)):
        cells: dict[str, Cell] = {"Participants": str(_count_people(by_title[title]))}
        if known := {names[seat.registration] for seat in by_title[title] if seat.registration in names}:
            cells[NAMES_COLUMN] = sorted(known)
        facts.rows[title] = cells
    if seats:
        facts.coverage.append(
            "Seul l’exemplaire des représentants donne des noms, pour les places facturées à l’organisation."
        )
    return facts


def _count_people(seats: list[Any]) -> int:
    """Count each person once. Each seat of an erased person counts for one."""
    erased = [seat for seat in seats if seat.person is None]
    return len({seat.person for seat in seats if seat.person}) + len(erased)


def _describe_total(seats: list[Any], verb: str, noun: str) -> str:
    count = _count_people(seats)
    courses = format_count(len({seat.title for seat in seats}), noun)
    return f"{format_count(count, 'personne')} {agree(count, 'a', 'ont')} {verb} {courses} du réseau."
