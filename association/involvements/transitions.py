"""The actions of a sentence, taken from the views that perform them."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from django.db.models import Model
from django.urls import reverse

from association.involvements.registry import Action, Reading

if TYPE_CHECKING:
    from cms.backoffice.transitions import TransitionView


def get_transition_actions(
    views: Iterable[type[TransitionView]], row: Model, reading: Reading
) -> list[Action]:
    """Return the transitions that the user may perform on a row, whose viewset is named after its model."""
    return [
        Action(view.label, reverse(f"{row._meta.model_name}:{view.slug}", args=[row.pk]))
        for view in views
        if view.is_available(reading.user, row)
    ]
