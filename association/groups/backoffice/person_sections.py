"""The sections about groups on the detail pages of people and organisations."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.groups.models import GroupRole
from association.organisations.backoffice import sections as organisation_sections
from association.people.backoffice import sections as person_sections
from cms.backoffice.display import link_to_record
from cms.backoffice.views.inspection import TableSection
from cms.core.french import french_date

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User


VIEW_PERMISSION = "groups.view_grouprole"


def _format_dates(role: GroupRole) -> list[str]:
    return [french_date(role.start_on), french_date(role.last_day) if role.end_on else ""]


@person_sections.register_section
def build_person_groups_section(person: Person, user: User) -> TableSection | None:
    """Build the section that lists all the group roles of a person, current ones first."""
    if not user.has_perm(VIEW_PERMISSION):
        return None
    rows = sorted(
        person.group_roles.select_related("group", "organisation"),
        key=lambda row: (not row.is_active(), row.group.name, row.start_on),
    )
    cells = [
        [
            link_to_record(row.group),
            link_to_record(row, row.get_role_display()),
            link_to_record(row.organisation) if row.organisation else "",
            *_format_dates(row),
        ]
        for row in rows
    ]
    headings = ["Groupe", "Rôle", "Organisation", "Depuis le", "Jusqu’au"]
    return TableSection("Groupes", headings, cells, "Dans aucun groupe.", tab="Rôles")


@organisation_sections.register_section(tab="Participation", permission=VIEW_PERMISSION)
def build_organisation_groups_section(organisation: Organisation, user: User) -> TableSection | None:
    """Build the section that lists the current group roles held on behalf of an organisation.

    A role that names no organisation counts for that of the person's main affiliation.
    """
    rows = (
        GroupRole.objects.active()
        .with_represented_organisation()
        .filter(represented_organisation_id=organisation.pk)
        .select_related("person", "group")
        .order_by("group__name", "person__search_text")
    )
    cells = [
        [
            link_to_record(row.group),
            link_to_record(row.person),
            link_to_record(row, row.get_role_display()),
            french_date(row.start_on),
        ]
        for row in rows
    ]
    headings = ["Groupe", "Personne", "Rôle", "Depuis le"]
    return TableSection(
        "Groupes",
        headings,
        cells,
        "Personne ne représente cette organisation dans un groupe.",
        tab="Participation",
    )
