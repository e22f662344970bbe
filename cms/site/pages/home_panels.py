"""The registry of panels that apps add to the public home page, each in its own home_panels.py."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from django.http import HttpRequest

from cms.core.modules import is_available


@dataclass(frozen=True)
class HomePanel:
    """A section of the home page, between the audience links and the news.

    Attributes:
        context: Returns the data for the template, or None to hide the panel.
        order: Panels are shown in ascending order.
    """

    template: str
    context: Callable[[HttpRequest], dict | None]
    order: int = 100


_panels: list[HomePanel] = []


def register(panel: HomePanel) -> None:
    """Add a panel to the home page."""
    _panels.append(panel)
    _panels.sort(key=lambda panel: panel.order)


def get_home_panels(request: HttpRequest) -> list[dict]:
    """Return {"template", "data"} for each panel that has something to show."""
    panels = ((panel.template, panel.context(request)) for panel in _panels if is_available(panel.context))
    return [{"template": template, "data": data} for template, data in panels if data is not None]
