"""The registry of the sections that a member reads on its page, and reviews in its yearly confirmation.

Apps above this one register their own, such as the experts of working groups:

    @register_confirmed_part("Experts dans les groupes")
    def experts(organisation):
        return ["Docteure Anne Martin, groupe Sein"]
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from association.membership.representatives.models import Representative
from association.records.names import normalize_for_search
from cms.core.modules import is_available

if TYPE_CHECKING:
    from association.organisations.models import Organisation


@dataclass(frozen=True)
class ConfirmedPart:
    """One section of the confirmation page.

    A section that has `confirmed` is not about people. It is shown separately, and only if it has lines.

    Attributes:
        lines: A function `lines(organisation)` that returns the texts to show, in order.
        advice: For a section that is not about people, where to correct its data.
        confirmed: A function `confirmed(organisation)`, called when the member answers « Tout est exact ».
    """

    heading: str
    lines: Callable
    advice: str = ""
    confirmed: Callable | None = None


_parts: list[ConfirmedPart] = []


def register_confirmed_part(heading: str, **options) -> Callable[[Callable], Callable]:
    """Return a decorator that registers a function as the `lines` of a ConfirmedPart."""

    def add(lines):
        _parts.append(ConfirmedPart(heading, lines, **options))
        return lines

    return add


def _get_parts() -> list[ConfirmedPart]:
    return [part for part in _parts if is_available(part.lines)]


def get_people_parts(organisation: Organisation) -> list[tuple[str, list[str]]]:
    """Return (heading, lines) for each section about the organisation's people, in registration order."""
    return [(part.heading, list(part.lines(organisation))) for part in _get_parts() if not part.confirmed]


def get_other_parts(organisation: Organisation) -> list[tuple[ConfirmedPart, list[str]]]:
    """Return (section, lines) for each non-empty section that is not about people."""
    parts = [(part, list(part.lines(organisation))) for part in _get_parts() if part.confirmed]
    return [(part, lines) for part, lines in parts if lines]


def mark_parts_confirmed(organisation: Organisation) -> None:
    """Call each section's `confirmed` function, after the member answered that everything is correct."""
    for part in _get_parts():
        if part.confirmed:
            part.confirmed(organisation)


@register_confirmed_part("Représentant titulaire")
def list_holders(organisation: Organisation) -> list[str]:
    return _list_representatives(organisation, Representative.Kind.HOLDER)


@register_confirmed_part("Suppléants")
def list_deputies(organisation: Organisation) -> list[str]:
    return _list_representatives(organisation, Representative.Kind.DEPUTY)


def _list_representatives(organisation: Organisation, kind: str) -> list[str]:
    current = Representative.objects.active().filter(organisation=organisation, kind=kind)
    rows = sorted(
        current.select_related("person"), key=lambda row: normalize_for_search(row.person.last_name)
    )
    return [f"{row.person.formal_name}, depuis le {row.start_on:%d/%m/%Y}" for row in rows]
