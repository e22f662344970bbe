"""What the yearly statement of a member tells of the governing bodies. It tells no absence and no debate."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from typing import Any

from django.db.models import F, QuerySet

from association.governance.bodies.office_parts import split_office
from association.governance.models import Body, Mandate, Participant, Seat
from association.governance.querysets import MandateQuerySet
from association.involvements.year import ERASED_COVERAGE, Cell, Chapter, Year, YearFacts
from cms.core.french import agree, format_count

OFFICE_RANKS = {office: rank for rank, office in enumerate(Seat.Office.values)}
ROW_HEADING = "Instance"


def get_seat_facts(year: Year, mandates: MandateQuerySet) -> dict[int, YearFacts]:
    held = mandates.with_represented_id(year.last_day).filter(year.overlap_filter)
    held = held.select_related("seat__body", "person").order_by("person__search_text", "start_on", "pk")
    parts = [part for mandate in held for part in split_office(mandate, held)]
    return {member: _tell_seats(rows, year) for member, rows in year.group(parts, "represented_id").items()}


def _tell_seats(mandates: list[Mandate], year: Year) -> YearFacts:
    person_count = len({mandate.person_id for mandate in mandates})
    facts = YearFacts(Chapter.BODIES, row_heading=ROW_HEADING, figures={"Élus et désignés": person_count})
    by_body: dict[Body, list[Mandate]] = defaultdict(list)
    for mandate in sorted(mandates, key=_get_rank):
        by_body[mandate.seat.body].append(mandate)
    for body, rows in by_body.items():
        facts.rows[body.name] = {"Mandats": _name_holders(body, rows, year)}
    if mandates:
        verb = agree(person_count, "a détenu", "ont détenu")
        bodies = format_count(len(by_body), "instance")
        facts.sentences.append(f"{format_count(person_count, 'personne')} {verb} un mandat, dans {bodies}.")
    if any(mandate.person.is_erased for mandate in mandates):
        facts.coverage.append(ERASED_COVERAGE)
    return facts


def _get_rank(mandate: Mandate) -> tuple:
    """Sort by body, then the officers, the other holders and the deputies."""
    body = mandate.seat.body
    is_deputy = mandate.kind == Mandate.Kind.DEPUTY
    return body.order, body.name, is_deputy, OFFICE_RANKS.get(mandate.seat.office, len(OFFICE_RANKS))


def _name_holders(body: Body, mandates: list[Mandate], year: Year) -> Cell:
    """Name those who sat. They are only counted if the network does not publish the body."""
    if not body.published:
        return format_count(len({mandate.person_id for mandate in mandates}), "personne")
    names = []
    for mandate in _join_renewals([row for row in mandates if not row.person.is_erased]):
        remarks = filter(None, [_get_role(mandate), year.describe_span(mandate.start_on, mandate.end_on)])
        remark = ", ".join(remarks)
        names.append(f"{mandate.person.formal_name} ({remark})" if remark else mandate.person.formal_name)
    return names


def _get_role(mandate: Mandate) -> str:
    return "suppléance" if mandate.kind == Mandate.Kind.DEPUTY else mandate.seat.get_office_display().lower()


def _join_renewals(mandates: list[Mandate]) -> list[Mandate]:
    """Return unsaved mandates, in which one that was renewed without a break continues the former."""
    joined: dict[tuple, Mandate] = {}
    for mandate in mandates:
        holder = (mandate.person_id, _get_role(mandate))
        former = joined.pop((*holder, mandate.start_on), mandate)
        joined[*holder, mandate.end_on] = Mandate(
            person=mandate.person,
            seat=mandate.seat,
            kind=mandate.kind,
            start_on=former.start_on,
            end_on=mandate.end_on,
        )
    return list(joined.values())


def get_sitting_facts(year: Year, rolls: QuerySet[Participant], presences: Any) -> dict[int, YearFacts]:
    """Count the meetings at which each member sat, or was represented by proxy.

    Args:
        rolls: The entries on the rolls of the meetings that were held.
        presences: The presences, annotated with `sat_for_id`.
    """
    entries: Any = rolls.filter(meeting__starts_at__date__range=year.days)
    presences = presences.filter(participant__in=entries.values("pk"), sat_for_id__in=list(year.owners))
    attended = presences.annotate(
        meeting=F("participant__meeting"), body=F("participant__meeting__body__name")
    ).values_list("sat_for_id", "meeting", "body", named=True)
    proxies = entries.with_attendance().filter(organisation__in=year.owners, was_represented=True)
    represented = proxies.annotate(body=F("meeting__body__name")).values_list(
        "organisation", "meeting", "body", named=True
    )
    by_proxy = year.group(represented, "organisation")
    return {
        member: _tell_sittings(rows, by_proxy[member])
        for member, rows in year.group(attended, "sat_for_id").items()
    }


def _tell_sittings(attended: Collection[Any], by_proxy: Collection[Any]) -> YearFacts:
    present = {row.meeting: row.body for row in attended}
    represented = {row.meeting: row.body for row in by_proxy if row.meeting not in present}
    facts = YearFacts(
        Chapter.BODIES, row_heading=ROW_HEADING, figures={"Séances des instances": len(present)}
    )
    for body in sorted({*present.values(), *represented.values()}):
        counts = {
            "présence": list(present.values()).count(body),
            "pouvoir donné": list(represented.values()).count(body),
        }
        text = ", ".join(format_count(count, noun) for noun, count in counts.items() if count)
        facts.rows[body] = {"Séances": text}
    if present:
        facts.sentences.append(f"L’organisation a été présente à {format_count(len(present), 'séance')}.")
    if represented:
        subject = "Elle" if present else "L’organisation"
        facts.sentences.append(f"{subject} a donné pouvoir pour {format_count(len(represented), 'séance')}.")
    if not facts.rows:
        facts.sentences.append("Aucune participation à une séance n’est enregistrée.")
    facts.coverage.append(
        "D’après les émargements, hors consultations écrites et séances saisies après coup."
    )
    return facts
