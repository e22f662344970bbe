"""Tests of who is told of a new role, and of the warnings about a new member."""

import pytest

from association.groups.services.roles import roles
from tests import factories
from tests.association.groups.helpers import in_days
from tests.effects import record_effects


@pytest.mark.parametrize(("days", "emails"), [(-31, [("groups.added", "marc@chu.invalid")]), (-32, [])])
def test_role_is_announced_unless_it_is_more_than_a_month_old(group, marc, days, emails):
    with record_effects() as effects:
        roles.designate(group=group, person=marc, role="expert", start_on=in_days(days))
    assert (effects.actions, effects.emails) == (["groups.add_role"], emails)


def test_staff_are_warned_of_a_missing_post_or_address(marc):
    [no_post] = roles.get_warnings(person=marc, start_on=in_days(0))
    [no_address] = roles.get_warnings(person=factories.create_affiliation().person, start_on=in_days(0))
    assert ("pas de poste" in no_post, "pas d’adresse" in no_address) == (True, True)
