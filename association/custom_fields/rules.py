"""Pure rules for the stored values of custom fields, and for editing a list of choices."""

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal

YES = "oui"
NO = "non"


def to_stored_value(value: object) -> str:
    """Convert a value to the text that is stored. Equal values give the same text, and None gives ""."""
    if isinstance(value, bool):
        return YES if value else NO
    if isinstance(value, Decimal):
        return f"{value.normalize() + 0:f}"
    if isinstance(value, date):
        return value.isoformat()
    return "" if value is None else str(value)


def update_values(stored: Mapping[str, str], changes: Mapping[str, object]) -> dict[str, str]:
    """Return a record's values after some changes. An empty value removes its key."""
    values = {**stored, **{key: to_stored_value(value) for key, value in changes.items()}}
    return {key: value for key, value in values.items() if value}


def update_choices(choices: Sequence[Sequence[str]], labels: Sequence[str]) -> list[list[str]]:
    """Return the [code, label] pairs of a list of choices after its labels were edited.

    Records and saved lists store the code, which is the choice's first label. A choice keeps its code when it
    moves. It also keeps it when its line is rewritten in place, provided that no line is added or removed.
    """
    codes = {label: code for code, label in choices}
    if len(labels) == len(choices):
        for (code, old_label), label in zip(choices, labels, strict=True):
            if old_label not in labels:
                codes.setdefault(label, code)
    for label in labels:
        if label not in codes:
            code = label
            while code in codes.values():
                code += "+"
            codes[label] = code
    return [[codes[label], label] for label in labels]
