"""The registry of sections that apps add to the privacy page.

    privacy_sections.register(PrivacySection("cms/site/privacy_section.html", get_context, order=10))

Their text comes from templates and current settings, so editing the page cannot remove it, and it stays
accurate when the network changes a setting.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass


@dataclass(frozen=True)
class PrivacySection:
    """A section shown after the editors' text. `context` returns the data for its template."""

    template: str
    context: Callable[[], dict]
    order: int = 100


_sections: list[PrivacySection] = []


def register(section: PrivacySection) -> None:
    """Register a section. Sections are shown in ascending `order`."""
    _sections.append(section)
    _sections.sort(key=lambda section: section.order)


def get_sections() -> list[dict]:
    """Return {"template", "data"} for each registered section."""
    return [{"template": section.template, "data": section.context()} for section in _sections]
