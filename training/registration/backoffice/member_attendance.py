"""The sessions that the people of an organisation attended, in the list of members."""

from __future__ import annotations

from association.membership.backoffice import activities
from training.registration.confirmed_parts import get_present_marks

#: Only dates and counts are shown, so no permission on training is needed.
VIEW_PERMISSION = "membership.view_membership"


activities.register("training", "Dernière formation", "Aucune formation suivie", VIEW_PERMISSION)(
    get_present_marks
)
