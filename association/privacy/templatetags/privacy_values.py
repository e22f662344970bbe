"""The template filters that format the values of a personal data export."""

import datetime

from django import template

from cms.core.french import french_date

register = template.Library()

EMPTY_PLACEHOLDER = "–"
MAX_COLUMNS = 7
MAX_CELL_LENGTH = 200


@register.filter
def filled(row: dict) -> list[tuple[str, object]]:
    """Return the (label, value) pairs of an exported row that have a value."""
    return [(label, value) for label, value in row.items() if readable(value) != EMPTY_PLACEHOLDER]


@register.filter
def as_table(rows: list[dict]) -> dict | None:
    """Return the headings and the cells of rows that fit in a printed table, or else None."""
    headings = list(dict.fromkeys(label for row in rows for label, _ in filled(row)))
    cells = [[readable(row.get(label)) for label in headings] for row in rows]
    has_long_text = any(len(cell) > MAX_CELL_LENGTH for line in cells for cell in line)
    if len(rows) == 1 or len(headings) > MAX_COLUMNS or has_long_text:
        return None
    return {"headings": headings, "cells": cells}


@register.filter
def readable(value: object) -> str:
    """Format a value in French: booleans as oui or non, dates in full, and collections on one line."""
    if value is None or value == "" or value == [] or value == {}:
        return EMPTY_PLACEHOLDER
    if isinstance(value, bool):
        return "oui" if value else "non"
    if isinstance(value, datetime.datetime):
        return french_date(value, "j F Y à H:i")
    if isinstance(value, datetime.date):
        return french_date(value)
    if isinstance(value, dict):
        return " ; ".join(f"{key} : {readable(item)}" for key, item in value.items())
    if isinstance(value, (list, tuple)):
        return ", ".join(readable(item) for item in value)
    return str(value)
