"""The creation of a group that is ready to work, with its lead and its public page."""

from datetime import date
from typing import Any

from django.db import transaction

from association.groups.models import GroupRole, GroupsPage, WorkingGroup
from association.groups.services.colleagues import Colleague, get_or_create_colleague
from association.groups.services.groups import create_group
from association.groups.services.roles import roles
from association.people.models import User
from association.people.services.account_linking import link_by_verified_address
from association.people.services.new_people import STAFF_ENTRY_SOURCE
from cms.site.pages.sections.site_section_creation import get_or_create_section, publish_new_section
from cms.site.pages.sections.site_sections import get_home_page


@transaction.atomic
def set_up_group(*, start_on: date, lead: Colleague | None, user: User, **fields: Any) -> WorkingGroup:
    """Create a group, appoint and e-mail its lead, and publish the section that holds its page.

    Args:
        **fields: The other arguments of `create_group()`.

    Raises:
        BusinessRuleError: The name is taken, or the lead's address is somebody else's.
    """
    group = create_group(start_on=start_on, user=user, **fields)
    if lead:
        person = get_or_create_colleague(
            group=group, colleague=lead, source=STAFF_ENTRY_SOURCE, is_verified=True, user=user
        )
        if lead.email == user.email:  # The first account of a site has no record until now.
            link_by_verified_address(user=user)
        role = roles.designate(
            group=group, person=person, role=GroupRole.Role.LEAD, start_on=start_on, user=user
        )
        roles.notify(role, user)  # However old the group is, it is new in Mon espace.
    if group.is_published:
        publish_groups_section(user=user)
    return group


@transaction.atomic
def publish_groups_section(*, user: User) -> None:
    """Create and publish the section of the groups. One that an editor unpublished stays so."""
    if get_home_page() is not None:
        publish_new_section(get_or_create_section(GroupsPage, user))
