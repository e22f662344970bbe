"""The words of the footer that tell a person why a saved list selected them.

The footer quotes only the conditions of `QUOTES`, which people know of themselves. Tags, custom fields,
notes, debts and the names of lists are the staff's own.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from django.db.models import Q

from association.involvements.asking import EVER, NOW, Period
from association.people.models import Person
from association.questions.answers import Answerer
from association.questions.question import Condition, Group
from newsletter.audiences.services.saved_lists import Selection


@dataclass(frozen=True)
class Quote:
    """A kind of condition whose values, for one qualifier, the footer may name after a label.

    Attributes:
        requires: The values that its other qualifiers must have.
    """

    label: str
    code: str
    qualifier: str
    period: Period = EVER
    requires: Mapping[str, Sequence[str]] = field(default_factory=dict)

    def fits(self, condition: Condition) -> bool:
        return (
            (condition.code, condition.period) == (self.code, self.period)
            and self.qualifier in condition.values
            and all(condition.values.get(code) == values for code, values in self.requires.items())
        )


#: The first one that fits a condition applies.
QUOTES = (
    Quote("profession", "profession", "profession"),
    Quote("spécialité", "specialty", "specialty"),
    Quote("département d’exercice", "department", "department"),
    Quote("collège", "college", "college"),
    Quote("organisation", "organisation", "organisation"),
    Quote("type d’organisation", "organisation_type", "organisation_type"),
    Quote("anime le groupe", "group", "group", NOW, {"role": ["lead"]}),
    Quote("groupe de travail", "group", "group", NOW),
    Quote("rôle dans un groupe", "group", "role", NOW),
    Quote("mandat dans une instance", "seat", "body", NOW),
    Quote("formation suivie", "training", "course"),
    Quote("abonnement à une newsletter", "subscription", "newsletter", NOW),
    Quote(
        "abonnement à une newsletter",
        "subscription_choice",
        "newsletter",
        EVER,
        {"choice": ["last_subscribed"]},
    ),
    Quote("consentement", "consent", "purpose", NOW, {"answer": ["given"]}),
)


def get_footer_reasons(selection: Selection) -> dict[int, str]:
    """Return, by person ID, the reason that the first list which includes each person gives, if any."""
    reasons: dict[int, str] = {}
    for members in selection.included:
        person_ids = _select(members.people) - reasons.keys()
        quotes = _quote(members.question, members.answerer, person_ids) if members.answerer else {}
        reasons |= {person_id: _format_reason(quotes.get(person_id, ())) for person_id in person_ids}
    return reasons


def _format_reason(quotes: Sequence[str]) -> str:
    if not quotes:
        return ""
    return f"votre profil correspond à ses destinataires ({' ; '.join(quotes)})"


def _quote(part: Condition | Group, answerer: Answerer, person_ids: set[int]) -> dict[int, list[str]]:
    """Return what to tell each of these people, who match a part. The first alternative met is told."""
    if not person_ids:
        return {}
    if isinstance(part, Condition):
        return _quote_condition(part, answerer, person_ids)
    quotes: dict[int, list[str]] = defaultdict(list)
    remaining = set(person_ids)
    for child in part.parts:
        matching = person_ids
        if part.is_any:
            matching = remaining & _select(answerer.build_filter(child))
            remaining -= matching
        for person_id, texts in _quote(child, answerer, matching).items():
            quotes[person_id] += texts
    return quotes


def _quote_condition(condition: Condition, answerer: Answerer, person_ids: set[int]) -> dict[int, list[str]]:
    """Name, of the values of a condition, those that each person has: « profession : Infirmier »."""
    quote = next((quote for quote in QUOTES if quote.fits(condition)), None)
    if quote is None or condition.is_negated or not answerer.asking.is_today:
        return {}
    values = condition.values[quote.qualifier]
    labels = answerer.describe_values(answerer.criteria.get(condition.code), quote.qualifier, values)
    labels_by_person = defaultdict(list)
    for value, label in sorted(zip(values, labels, strict=True)):
        holders = person_ids
        if len(values) > 1:
            narrowed = replace(condition, values={**condition.values, quote.qualifier: [value]})
            holders = person_ids & _select(answerer.build_filter(narrowed))
        for person_id in holders:
            labels_by_person[person_id].append(label)
    return {person_id: [f"{quote.label} : {', '.join(held)}"] for person_id, held in labels_by_person.items()}


def _select(people: Q) -> set[int]:
    return set(Person.objects.filter(people).order_by().values_list("pk", flat=True))
