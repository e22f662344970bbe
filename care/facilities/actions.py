"""The buttons that add a row about a facility from its record."""

from django.db.models import Model
from django.urls import reverse

from association.involvements.registry import Action, Reading


def offer_creation(label: str, model: type[Model], reading: Reading) -> list[Action]:
    """Offer to add a row, if the organisation is a health facility and the user has the permission."""
    name = model._meta.model_name
    if not reading.user.has_perm(f"care.add_{name}"):
        return []
    if not (reading.record.finess or reading.record.licences.exists()):
        return []
    return [Action(label, reverse(f"{name}:add", query={"etablissement": reading.record.pk}))]
