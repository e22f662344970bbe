"""The composition of a body on a day, by college, for the back office, the PDF and the spreadsheet.

A body with seats lists them all, including vacant ones. An assembly lists its members and their
representatives.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date

from association.governance.bodies import seat_status
from association.governance.models import Body, Mandate, Seat
from association.membership.models import Membership
from association.membership.representatives.models import Representative
from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.dated import today
from cms.core.french import format_count, french_date
from cms.documents import pdf


@dataclass
class AssemblyMember:
    """A member organisation of an assembly, with its representatives on a day."""

    organisation: Organisation
    holder: Person | None = None
    deputies: list[Person] = field(default_factory=list)


@dataclass(frozen=True)
class CollegeMembers:
    """The members of a college in an assembly."""

    name: str
    members: list[AssemblyMember]

    @property
    def represented(self) -> int:
        """The number of members that have a main representative."""
        return sum(member.holder is not None for member in self.members)


def get_body_seat_states(body: Body, on: date | None = None) -> list[seat_status.SeatState]:
    """Return the state of each seat of a body on a day, in display order."""
    return seat_status.get_seat_states(Seat.objects.filter(body=body).order_by("order", "pk"), on)


def get_members_by_college(on: date | None = None) -> list[CollegeMembers]:
    """Return all the member organisations on a day, grouped in college order, in two queries."""
    on = on or today()
    memberships = Membership.objects.active(on).with_college(on).select_related("organisation")
    by_college, members = {}, {}
    for row in memberships.order_by("college_order", "college_name", "organisation__search_text", "pk"):
        member = members[row.organisation_id] = AssemblyMember(row.organisation)
        by_college.setdefault(row.college_name or "Sans collège", []).append(member)
    rows = Representative.objects.active(on).filter(organisation__in=members)
    for row in rows.select_related("person").order_by("start_on", "pk"):
        member = members[row.organisation_id]
        if row.kind == Representative.Kind.HOLDER:
            member.holder = row.person
        else:
            member.deputies.append(row.person)
    return [CollegeMembers(name, college_members) for name, college_members in by_college.items()]


def build_composition_table(body: Body, on: date) -> tuple[list[str], list[list]]:
    """Return the (headings, rows) of the spreadsheet export."""
    return _members_table(on) if body.is_assembly else _seats_table(body, on)


def build_composition_pdf(body: Body, on: date) -> bytes:
    parts = _build_member_sections(on) if body.is_assembly else _build_seat_sections(body, on)
    headings = (
        ["Membre", "Titulaire", "Suppléants"] if body.is_assembly else ["Siège", "Titulaire", "Suppléant"]
    )
    return pdf.compile(
        "governance_composition",
        {
            "title": f"{body} : composition",
            "on": f"Au {french_date(on)}",
            "headings": headings,
            # The relative width of the first column, which holds « Siège 12 » or the name of a member.
            "first": 1.3 if body.is_assembly else 0.7,
            "parts": parts,
            "empty": "Personne ne siège à cette date.",
        },
    )


def _members_table(on: date) -> tuple[list[str], list[list]]:
    headings = ["À la date du", "Collège", "Membre", "Représentant titulaire", "Suppléants"]
    return headings, [
        [on, college.name, member.organisation, member.holder, member.deputies]
        for college in get_members_by_college(on)
        for member in college.members
    ]


def _seats_table(body: Body, on: date) -> tuple[list[str], list[list]]:
    headings = [
        "À la date du", "Collège", "Siège", "Fonction", "Voix", "Statut", "Titulaire", "Organisation",
        "Depuis le", "Jusqu’au", "Suppléant", "Organisation du suppléant",
    ]  # fmt: skip
    rows = []
    for state in get_body_seat_states(body, on):
        seat, holder, deputy = state.seat, state.holder, state.deputy
        rows.append(
            [
                on,
                seat.college,
                seat.label,
                seat.get_office_display(),
                "délibérative" if seat.has_vote else "consultative",
                state.status.label,
                holder and holder.person,
                holder and holder.organisation,
                holder and holder.start_on,
                holder and holder.last_day,
                deputy and deputy.person,
                deputy and deputy.organisation,
            ]
        )
    return headings, rows


def _build_member_sections(on: date) -> list[dict]:
    return [
        {
            "name": college.name,
            "summary": format_count(len(college.members), "membre"),
            "rows": [
                [
                    _cell(member.organisation),
                    _cell(member.holder and member.holder.formal_name),
                    _cell(", ".join(person.formal_name for person in member.deputies)),
                ]
                for member in college.members
            ],
        }
        for college in get_members_by_college(on)
    ]


def _build_seat_sections(body: Body, on: date) -> list[dict]:
    return [
        {
            "name": college.name,
            "summary": (
                f"{format_count(len(college.places), 'siège')}, {format_count(college.filled, 'pourvu')}"
            ),
            "rows": [
                [
                    _cell(state.seat.label, state.seat.get_office_display()),
                    _mandate_cell(state.holder, "vacant"),
                    _mandate_cell(state.deputy, ""),
                ]
                for state in college.places
            ],
        }
        for college in seat_status.group_seats_by_college(get_body_seat_states(body, on))
    ]


def _mandate_cell(mandate: Mandate | None, placeholder: str) -> list[str]:
    if mandate is None:
        return _cell(placeholder)
    return _cell(mandate.person.formal_name, mandate.organisation)


def _cell(text: object, below: object = "") -> list[str]:
    """Return a PDF table cell: its text, and a second line printed smaller."""
    return [str(text or ""), str(below or "")]
