"""Browser test of the reports on group membership and participation."""

from datetime import date

import pytest
from playwright.sync_api import expect

from association.groups.models import Invitee
from cms.backoffice.roles import Role
from tests.association.groups.factories import Role as GroupRole
from tests.association.groups.factories import (
    create_group,
    create_invitee,
    create_meeting,
    create_organisation,
    create_professional,
    create_role,
)

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def thorax(db):
    """A group of two people, one of whom came in 2025."""
    thorax_group = create_group()
    surgeon = create_professional(profession="10", specialty="SM11", last_name="Roux", first_name="Hélène")
    nurse = create_professional(profession="60", last_name="Blanc", first_name="Paul")
    chu = create_organisation("chu")
    create_role(thorax_group, surgeon, GroupRole.LEAD, organisation=chu)
    create_role(thorax_group, nurse, start_on=date(2025, 1, 1), organisation=chu)
    create_invitee(
        create_meeting(thorax_group, date(2024, 3, 1)), surgeon, Invitee.Presence.ON_SITE, organisation=chu
    )
    past_meeting = create_meeting(thorax_group, date(2025, 3, 1))
    for person, presence in ((surgeon, Invitee.Presence.ABSENT), (nurse, Invitee.Presence.REMOTE)):
        create_invitee(past_meeting, person, presence, organisation=chu)
    return thorax_group


def test_group_reports_are_accessible(open_page_as_role, thorax, assert_accessible):
    page = open_page_as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    page.goto("/admin/groupes/composition/")
    main = page.locator("main")
    expect(main).to_contain_text("2 personnes distinctes")
    expect(page.get_by_role("img", name="Familles de spécialités")).to_be_visible()
    assert_accessible(page)

    page.goto("/admin/groupes/participation/")
    expect(main).to_contain_text("Blanc Paul")
    assert_accessible(page)
