"""The registry through which other apps add sections to the detail page of an organisation.

Example:

    @sections.register_section(tab="Participation", permission="groups.view_group")
    def build_groups_section(organisation, user):
        return TableSection("Groupes", [...], rows, tab="Participation")
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from cms.backoffice.views.inspection import SUMMARY_TAB, DeferredSections
from cms.core.modules import is_available

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser

    from association.organisations.models import Organisation


@dataclass(frozen=True)
class ExtraSection:
    function: Callable
    tab: str
    permission: str

    def build(self, organisation: Organisation, user: AbstractUser) -> list:
        section = self.function(organisation, user)
        return [] if section is None else [section]


_sections: list[ExtraSection] = []


def register_section(*, tab: str, permission: str = "") -> Callable[[Callable], Callable]:
    """Return a decorator for a function (organisation, user) that returns a section, or None to show nothing.

    Args:
        tab: The tab of the section. Except in the summary, the function is called when the tab is opened.
        permission: What a user needs to see the section.
    """

    def register(function: Callable) -> Callable:
        _sections.append(ExtraSection(function, tab, permission))
        return function

    return register


def get_extra_sections(organisation: Organisation, user: AbstractUser) -> list:
    sections = []
    for extra in _sections:
        if not is_available(extra.function) or (extra.permission and not user.has_perm(extra.permission)):
            continue
        build = partial(extra.build, organisation, user)
        sections += build() if extra.tab == SUMMARY_TAB else [DeferredSections(extra.tab, build)]
    return sections
