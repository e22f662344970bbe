"""The registry through which other apps add sections to the detail page of an organisation.

Example:

    @sections.register_section
    def groups(organisation, user):
        return Listing("Groupes", [...], rows)
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from cms.core.modules import is_available

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

    from association.organisations.models import Organisation


_sections = []


def register_section(section: Callable) -> Callable:
    """Register a function (organisation, user) that returns a section, or None to show nothing."""
    _sections.append(section)
    return section


def get_extra_sections(organisation: Organisation, user: AbstractUser) -> list:
    sections = filter(is_available, _sections)
    return [result for build_section in sections if (result := build_section(organisation, user)) is not None]
