"""The registry of what depends on a custom field or a tag, which is named before it or a choice is deleted.

An app registers its function from a module that Django always loads, such as `models.py`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass

from association.custom_fields.models import CustomField
from association.involvements.asking import QuestionError
from association.questions.question import QUESTION_PARAM, load_question
from cms.backoffice.models import SavedList
from cms.backoffice.saved_lists.uses import get_uses as get_list_uses
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list


@dataclass(frozen=True)
class FieldUse:
    """One thing that depends on a field.

    Attributes:
        name: Its French name, with its article: « la liste enregistrée « Relecteurs » ».
        choices: The codes of the field's choices that it names.
        is_blocking: Whether the deletion is refused. Otherwise the user is only warned.
    """

    name: str
    choices: Collection[str] = ()
    is_blocking: bool = True


UseFinder = Callable[[CustomField], Iterable[FieldUse]]
_finders: list[UseFinder] = []


def register(finder: UseFinder) -> UseFinder:
    """Register a function that returns the uses of a field."""
    _finders.append(finder)
    return finder


def get_uses(field: CustomField, choice: str | None = None) -> list[FieldUse]:
    """Return what depends on a field, or only on the choice that has this code."""
    return [use for find in _finders for use in find(field) if choice is None or choice in use.choices]


def check_not_needed(label: str, uses: Iterable[FieldUse]) -> None:
    """Raise BusinessRuleError if one of the uses of a field or a choice, named by `label`, is blocking."""
    if names := [use.name for use in uses if use.is_blocking]:
        raise BusinessRuleError(f"Modifiez d’abord ce qui utilise « {label} » : {format_list(names)}.")


def describe_broken_lists(label: str, uses: Iterable[FieldUse]) -> list[str]:
    """Return a French warning for each use that does not block the deletion."""
    return [
        f"Sans « {label} », {use.name} n’affichera plus aucune ligne." for use in uses if not use.is_blocking
    ]


@register
def find_saved_lists(field: CustomField) -> Iterator[FieldUse]:
    """Yield the saved lists, of any user, that name a field or a tag. One that is in use needs it."""
    for saved_list in SavedList.objects.select_related("user"):
        named_values = list(_iter_named_values(saved_list))
        if any(field.key in (name, *values) for name, values in named_values):
            choices = [value for name, values in named_values if name == field.key for value in values]
            name = f"la liste enregistrée « {saved_list} » ({saved_list.user or 'équipe'})"
            yield FieldUse(name, choices, is_blocking=bool(get_list_uses(saved_list)))


def _iter_named_values(saved_list: SavedList) -> Iterator[tuple[str, Sequence[str]]]:
    """Yield the name and the values of each parameter of a list, and of each condition of its question."""
    yield from saved_list.parameters.items()
    for text in saved_list.parameters.get(QUESTION_PARAM, ()):
        with suppress(QuestionError):
            for condition in load_question(text).iter_conditions():
                yield condition.code, [value for values in condition.values.values() for value in values]
