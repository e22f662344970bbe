"""Audit logging of the definitions of custom fields."""

from cms.core import audit

audit.register(
    {
        "custom_fields.delete": "Suppression du champ et de ses valeurs",
        "custom_fields.convert": "Conversion en nombre",
    }
)
