"""What a member is shown to confirm, part by part; higher apps the members' add theirs (the groups' experts).

@register_confirmed_part("Experts dans les groupes")
def experts(organisation):
    return ["Docteure Anne Martin, groupe Sein"]
"""

from collections.abc import Callable
from dataclasses import dataclass

from association.membership.representatives.models import Representative
from association.records.names import folded


@dataclass(frozen=True)
class ConfirmedPart:
    """heading: over its lines on the page. lines: function of the organisation, texts in order.

    A part that is not about people stands alone, where it has lines. It has advice, which says where to
    correct it, and confirmed(organisation), called when the answer is « Tout est exact ».
    """

    heading: str
    lines: Callable
    advice: str = ""
    confirmed: Callable | None = None


_parts: list[ConfirmedPart] = []


def register_confirmed_part(heading, **options):
    """Have the decorated function, from an organisation to texts, shown under a heading."""

    def add(lines):
        _parts.append(ConfirmedPart(heading, lines, **options))
        return lines

    return add


def parts_of(organisation):
    """[(heading, [texts])] about the people of an organisation, in the order the apps joined."""
    return [(part.heading, list(part.lines(organisation))) for part in _parts if not part.confirmed]


def other_parts_of(organisation):
    """[(ConfirmedPart, [texts])] of what else it has to confirm."""
    return [(part, lines) for part in _parts if part.confirmed and (lines := list(part.lines(organisation)))]


def note_exact(organisation):
    for part in _parts:
        if part.confirmed:
            part.confirmed(organisation)


@register_confirmed_part("Représentant titulaire")
def holders(organisation):
    return _representatives(organisation, Representative.Kind.HOLDER)


@register_confirmed_part("Suppléants")
def deputies(organisation):
    return _representatives(organisation, Representative.Kind.DEPUTY)


def _representatives(organisation, kind):
    running = Representative.objects.active().filter(organisation=organisation, kind=kind)
    rows = sorted(running.select_related("person"), key=lambda row: folded(row.person.last_name))
    return [f"{row.person.formal_name}, depuis le {row.start_on:%d/%m/%Y}" for row in rows]
