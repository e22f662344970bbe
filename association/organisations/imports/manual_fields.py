"""Protection of the organisation fields that staff maintain by hand from imports of published files."""

from association.organisations.models import Organisation
from cms.imports.formats import INFO, LineResult


def skip_manual_fields(values: dict, record: Organisation | None, line_result: LineResult) -> None:
    """Remove the hand-maintained fields from a line's values, and report those that differ."""
    if record is None or not record.manual_fields:
        return
    for group in Organisation.ManualFieldGroup:
        if group.value not in record.manual_fields:
            continue
        skipped = [name for name in Organisation.MANUAL_FIELDS_BY_GROUP[group.value] if name in values]
        differing = [name for name in skipped if _differs(values[name], record, name)]
        for name in skipped:
            del values[name]
        if differing:
            line_result.add_message(INFO, f"Champ protégé sur la fiche, non modifié : {group.label.lower()}.")


def _differs(value: object, record: Organisation, name: str) -> bool:
    current = getattr(record, Organisation._meta.get_field(name).attname)
    return (value or None) != (current or None)
