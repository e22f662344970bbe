"""Reading of the journals that name models and fields, which an upgrade may since have removed."""

from django.apps import apps


def get_field_names(label: str) -> set[str]:
    """Return the names and column attributes of the fields of "app_label.model", or none if it is gone."""
    try:
        fields = apps.get_model(label)._meta.get_fields()
    except LookupError:
        return set()
    return {name for field in fields for name in (field.name, getattr(field, "attname", field.name))}
