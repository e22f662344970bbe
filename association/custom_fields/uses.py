"""The registry of what depends on a custom field or a tag, which is named before it or a choice is deleted.

An app registers its function from a module that Django always loads, such as `models.py`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass

from association.custom_fields.models import CustomField
from cms.backoffice.models import SavedList
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list


@dataclass(frozen=True)
class FieldUse:
    """One thing that depends on a field.

    Attributes:
        name: Its French name, with its article: « le segment de newsletter « Relecteurs » ».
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


def describe_broken_views(label: str, uses: Iterable[FieldUse]) -> list[str]:
    """Return a French warning for each use that does not block the deletion."""
    return [
        f"Sans « {label} », {use.name} n’affichera plus aucune ligne." for use in uses if not use.is_blocking
    ]


@register
def find_saved_views(field: CustomField) -> Iterator[FieldUse]:
    """Yield the saved views, of any user, that filter on a field or a tag."""
    names = {field.key, f"{field.key}_min", f"{field.key}_max"}
    for view in SavedList.objects.select_related("user"):
        if names & {*view.parameters, *view.parameters.get("tags", ())}:
            name = f"la vue enregistrée « {view} » ({view.user})"
            yield FieldUse(name, view.parameters.get(field.key, ()), is_blocking=False)
