"""The holder of a role is told when it is given or ended."""

import pytest

from association.people.services.role_notices import end_role_and_notify, grant_role_and_notify
from cms.backoffice.roles import Role
from tests.association.people.services.helpers import (
    MANAGER,
    NOTICE,
    create_staff,
    get_groups,
    has_session,
    open_session,
)
from tests.effects import record_effects
from tests.factories import UserFactory


@pytest.mark.parametrize("is_colleague", [False, True])
def test_holder_is_told_of_a_new_role_and_signed_out_if_it_is_their_first(florence, is_colleague):
    user = create_staff(Role.ACCOUNTANT) if is_colleague else UserFactory()
    open_session(user)

    with record_effects() as effects:
        grant_role_and_notify(user=user, role=MANAGER, by=florence)

    assert MANAGER.label in get_groups(user)
    assert has_session(user) is is_colleague
    assert (effects.actions, effects.emails) == (["people.grant_role"], [(NOTICE, user.email)])


def test_holder_is_told_that_a_role_has_ended(florence):
    user = create_staff(MANAGER)

    with record_effects() as effects:
        end_role_and_notify(assignment=user.role_assignments.get(), by=florence)

    assert get_groups(user) == set()
    assert (effects.actions, effects.emails) == (["people.end_role"], [(NOTICE, user.email)])
