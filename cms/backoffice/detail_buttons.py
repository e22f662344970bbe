"""Registry of the buttons that other apps add to the detail page of a record.

Example:
    @detail_buttons.register
    def get_event_buttons(record, user):
        return [Button("Signaler un changement", url=…)]
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING

from django.db.models import Model

from cms.core.modules import is_available

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User
    from wagtail.admin.widgets.button import Button


_providers = []


def register(buttons: Callable[[Model, User], Iterable[Button]]) -> Callable:
    """Register the decorated function, which returns the buttons to add for a record and a user."""
    _providers.append(buttons)
    return buttons


def get_detail_buttons(record: Model, user: User) -> list[Button]:
    return [button for provider in filter(is_available, _providers) for button in provider(record, user)]
