"""The registry of sections that other apps add to a person's detail page.

Example:
    @sections.register_section
    def representations(person, user):
        return Listing("Représente", [...], rows)
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from cms.core.modules import is_available

if TYPE_CHECKING:
    from association.people.models import Person, User
    from cms.backoffice.views.inspection import FieldsSection, TableSection


_sections = []


def register_section(section: Callable) -> Callable:
    """Register a function of (person, user) that returns a section, or None if it has nothing to show."""
    _sections.append(section)
    return section


def get_person_sections(person: Person, user: User) -> list[FieldsSection | TableSection]:
    sections = filter(is_available, _sections)
    return [result for section in sections if (result := section(person, user)) is not None]
