"""The extension point through which other apps add content to the catalogue's detail pages."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from django.db.models import Model
from django.utils.functional import cached_property

from cms.backoffice.display import link
from cms.backoffice.views.inspection import FieldsSection, Notice, TableSection

if TYPE_CHECKING:
    from association.people.models import User


class DetailPart:
    """The base class for content added to a record's detail page, as seen by one user."""

    def __init__(self, record: Model, user: User) -> None:
        self.record = record
        self.user = user

    def notices(self) -> list[Notice]:
        return []

    def get_action_buttons(self) -> list[dict]:
        """Return the buttons as dicts of url, label, icon and, optionally, is_primary and is_destructive."""
        return []

    def to_do(self) -> list[tuple[str, str]]:
        """Return the outstanding tasks, as (label, URL) pairs."""
        return []

    def sections(self) -> list[FieldsSection | TableSection]:
        return []


TASKS_HEADING = "Tâches restantes"
#: The default options of an action button.
BUTTON_DEFAULTS = {"is_destructive": False, "is_primary": False}


class DetailPartsMixin:
    """A RecordInspectView mixin that shows the parts' notices, actions and sections before the view's own."""

    part_classes: Sequence[type[DetailPart]] = ()

    @cached_property
    def parts(self) -> list[DetailPart]:
        return [part(self.object, self.request.user) for part in self.part_classes]

    def get_notices(self):
        return [notice for part in self.parts for notice in part.notices()] + super().get_notices()

    def get_action_buttons(self):
        buttons = []
        for part in self.parts:
            buttons += [BUTTON_DEFAULTS | button for button in part.get_action_buttons()]
        return buttons + super().get_action_buttons()

    def get_sections(self):
        task_rows = [[link(*task)] for part in self.parts for task in part.to_do()]
        sections = [TableSection(TASKS_HEADING, ["À faire"], task_rows)] if task_rows else []
        for part in self.parts:
            sections += part.sections()
        return sections + super().get_sections()
