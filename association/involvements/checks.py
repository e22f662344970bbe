"""The system check that every table that refers to a person or an organisation says how they take part."""

from collections.abc import Iterator

from django.apps import apps
from django.core.checks import CheckMessage, Error, Tags, register
from django.core.exceptions import FieldError
from django.db.models import Field

from association.involvements import registry
from association.involvements.events import ORGANISATION_EVENTS, PERSON_EVENTS
from association.involvements.registry import Involvement
from cms.core.discovery import get_added_apps

REQUIRED_ATTRIBUTES = ("label", "model", "permissions")


@register(Tags.models)
def check_involvements(app_configs: object, **kwargs: object) -> list[CheckMessage]:
    """Check that each reference to a person or an organisation is declared, and each declaration sound."""
    errors: list[CheckMessage] = []
    declared = registry.get_exempt_fields()
    for involvement in registry.get_all_involvements():
        if mistake := _describe_mistake(involvement):
            hint = "Correct it in involvements.py."
            errors.append(Error(mistake, hint=hint, obj=involvement.code, id="involvements.E002"))
        else:
            declared |= _get_covered_names(involvement)
            errors += _check_events(involvement)
    references = {_get_name(field): field for field in _iter_references()}
    for name in sorted(references.keys() - declared):
        errors.append(
            Error(
                "This field refers to a person or an organisation, whose record would not show it.",
                hint="Register an Involvement, or call declare_no_involvement(), in involvements.py: see "
                "docs/customisation.md.",
                obj=references[name],
                id="involvements.E001",
            )
        )
    return errors


def _check_events(involvement: Involvement) -> Iterator[Error]:
    """Report the events of its records of which an involvement says nothing, or two opposite things."""
    events = set(PERSON_EVENTS if involvement.person else ())
    events.update(ORGANISATION_EVENTS if involvement.organisation else ())
    declared_once = involvement.outcomes.keys() ^ involvement.unaffected_by
    if names := sorted(event.name for event in events - declared_once):
        yield Error(
            f"This involvement does not say what these events do to it: {', '.join(names)}.",
            hint="List each one either in `outcomes` or in `unaffected_by`.",
            obj=involvement.code,
            id="involvements.E003",
        )


def _iter_references() -> Iterator[Field]:
    targets = (apps.get_model(registry.PERSON), apps.get_model(registry.ORGANISATION))
    for model in apps.get_models():
        fields = [*model._meta.local_fields, *model._meta.local_many_to_many]
        yield from (field for field in fields if field.related_model in targets)


def _get_name(field: Field) -> str:
    return f"{field.model._meta.label}.{field.name}"


def _get_covered_names(involvement: Involvement) -> set[str]:
    options = involvement.model._meta
    paths = {*involvement.person, *involvement.organisation}
    fields = [field for field in [*options.fields, *options.many_to_many] if field.name in paths]
    return {*map(_get_name, fields), *involvement.covers}


def _describe_mistake(involvement: Involvement) -> str:
    """Return why a declaration would fail, or an empty string. Tests try the lookups of the shipped ones."""
    for name in REQUIRED_ATTRIBUTES:
        if not hasattr(involvement, name):
            return f"This involvement has no `{name}`."
    if not (involvement.person or involvement.organisation):
        return "Nothing says who takes part: give `person` or `organisation`."
    if type(involvement).describe is Involvement.describe:
        return "This involvement has no `describe()`."
    if involvement.model._meta.app_config not in get_added_apps():
        return ""
    lookups = [*involvement.person, *involvement.organisation, involvement.start, involvement.end]
    try:
        involvement.get_rows().values(*filter(None, lookups))  # This resolves the names, and runs no query.
    except FieldError as error:
        return str(error)
    return ""
