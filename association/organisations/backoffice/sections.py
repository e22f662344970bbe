"""The registry through which other apps add sections to the detail page of an organisation.

Example:

    @sections.register_section
    def groups(organisation, user):
        return Listing("Groupes", [...], rows)
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING

from cms.core.modules import is_available

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

    from association.organisations.models import Organisation


_sections = []


def register_section(section: Callable, permission: str = "") -> Callable:
    """Register a function (organisation, user) that returns a section, or None to show nothing."""
    _sections.append((section, permission))
    return section


def register_section_for(permission: str) -> Callable[[Callable], Callable]:
    """Return a decorator like register_section(), for a section that only users with a permission see."""
    return partial(register_section, permission=permission)


def get_extra_sections(organisation: Organisation, user: AbstractUser) -> list:
    sections = [
        section
        for section, permission in _sections
        if is_available(section) and (not permission or user.has_perm(permission))
    ]
    return [result for build_section in sections if (result := build_section(organisation, user)) is not None]
