"""The system check that each involvement makes a condition that can be asked."""

import re
from collections.abc import Iterator
from typing import Any, cast

from django.apps import apps
from django.core.checks import CheckMessage, Error, Tags, register
from django.core.exceptions import FieldError

from association.involvements.asking import ORGANISATION, PERSON, Asking
from association.involvements.qualifiers import Cases
from association.involvements.registry import Involvement, get_all_involvements
from association.questions.criteria import Criteria
from cms.core.discovery import get_added_apps

#: The codes of the criteria that are read from the database.
STORED_CODE_PATTERN = re.compile(r"tag|custom_\d+")


@register(Tags.models)
def check_conditions(app_configs: object, **kwargs: object) -> list[CheckMessage]:
    lists = [Criteria(Asking(apps.get_model(label), cast(Any, None))) for label in (PERSON, ORGANISATION)]
    return [
        Error(mistake, hint="See docs/questions.md.", obj=involvement.code, id="questions.E001")
        for involvement in get_all_involvements()
        for mistake in (*_check_codes(involvement, lists), *_check_lookups(involvement))
    ]


def _check_codes(involvement: Involvement, lists: list[Criteria]) -> Iterator[str]:
    code = involvement.code
    for criteria in lists:
        name = criteria.asking.model.__name__
        field_codes = {field.code for field in criteria.fields}
        if involvement in criteria.involvements and (
            code in field_codes or STORED_CODE_PATTERN.fullmatch(code)
        ):
            yield f"A field of {name} has the code of this involvement, and would hide its condition."
        paths = involvement.person if criteria.asking.is_person else involvement.organisation
        codes = field_codes | {condition.code for condition in criteria.involvements}
        if paths and involvement.asked_as and involvement.asked_as not in codes:
            yield f"`asked_as` names no condition of {name}."
    qualifier_codes = [qualifier.code for qualifier in involvement.qualifiers]
    if len(set(qualifier_codes)) < len(qualifier_codes):
        yield "Two qualifiers have the same code."


def _check_lookups(involvement: Involvement) -> Iterator[str]:
    """Try the link and the qualifiers on `get_rows()`. Tests try those of the shipped declarations."""
    if type(involvement).get_links is not Involvement.get_links or not hasattr(involvement, "model"):
        return
    if involvement.is_link and not len(involvement.person) == len(involvement.organisation) == 1:
        yield "`is_link` needs exactly one lookup in `person`, and one in `organisation`."
    if involvement.model._meta.app_config not in get_added_apps():
        return
    for qualifier in involvement.qualifiers:
        try:  # This resolves the names, and runs no query.
            if isinstance(qualifier, Cases):
                filters = [
                    case.condition for case in qualifier.cases.values() if not callable(case.condition)
                ]
                involvement.get_rows().filter(*filters)
            elif path := getattr(qualifier, "path", ""):
                involvement.get_rows().filter(**{f"{path}__isnull": False})
        except FieldError as error:
            yield f"The qualifier `{qualifier.code}` is wrong. {error}"
