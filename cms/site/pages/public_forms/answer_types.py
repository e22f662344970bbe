"""The numbers, dates and yes or no among a form's answers, which JSON stores as text."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import date, datetime
from decimal import Decimal
from typing import TYPE_CHECKING

from django.utils import timezone

from cms.site.pages.public_forms.conditions import NO, YES

if TYPE_CHECKING:
    from cms.site.pages.models import FormPage

#: A number as a field stores it, and that a spreadsheet holds. « 0561… » was typed in a text field.
NUMBER_PATTERN = re.compile(r"-?(0|[1-9][0-9]{0,14})(\.[0-9]{1,15})?")


def _read_number(text: str) -> Decimal | str:
    return Decimal(text) if NUMBER_PATTERN.fullmatch(text) else text


def _read_date(text: str) -> date | datetime | str:
    """Read a day or an instant, since a question may have changed from one to the other."""
    if "T" in text:
        return timezone.localtime(datetime.fromisoformat(text))
    return date.fromisoformat(text) if "-" in text else text


def _read_yes_no(text: str) -> bool | str:
    return {YES: True, NO: False}.get(text, text)


READERS: dict[str, Callable[[str], object]] = {
    "number": _read_number,
    "scale": _read_number,
    "yesno": _read_yes_no,
    "date": _read_date,
    "datetime": _read_date,
}


def get_question_types(page: FormPage) -> dict[str, str]:
    """Return the field type of each question. The revisions give that of the former ones."""
    types: dict[str, str] = {}
    for fields in page.revisions.order_by("pk").values_list("content__form_fields", flat=True):
        types |= {field["label"]: field["field_type"] for field in fields or ()}
    questions = page.get_questions()
    return types | {questions[field.clean_name]: field.field_type for field in page.get_form_fields()}


def read_answer(answer: object, field_type: str | None) -> object:
    """Return a stored answer with its type. One that was given to another type of field is unchanged."""
    if field_type not in READERS or not isinstance(answer, str):
        return answer
    try:
        return READERS[field_type](answer)
    except ValueError, OverflowError:
        return answer
