"""The correction of the fields of a record."""

from django.db.models import Model

from cms.core.errors import BusinessRuleError


def apply_changes(record: Model, values: dict) -> dict[str, list]:
    """Set fields of a record, without saving it, and return {field: [old, new]} for those that differ.

    Raises:
        BusinessRuleError: No value differs.
    """
    changes = {name: [old, new] for name, new in values.items() if (old := getattr(record, name)) != new}
    if not changes:
        raise BusinessRuleError("Rien ne change.")
    for name, value in values.items():
        setattr(record, name, value)
    return changes
