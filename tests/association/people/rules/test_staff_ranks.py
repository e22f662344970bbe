"""Who may manage whom, and the first day on which an administrator would be the only one."""

from datetime import date

import pytest

from association.people.rules import staff_ranks
from association.people.rules.staff_ranks import NETWORK_ADMINISTRATOR, NOBODY, STAFF, SUPERUSER
from cms.backoffice.roles import Role

RANKS = (NOBODY, STAFF, NETWORK_ADMINISTRATOR, SUPERUSER)


def period(start, end):
    return date(2026, 1, start), date(2026, 1, end)


def test_only_administrators_and_superusers_grant_roles():
    for role in Role:
        granters = [rank for rank in RANKS if staff_ranks.can_grant_role(rank, role)]
        assert granters == [NETWORK_ADMINISTRATOR, SUPERUSER], role


@pytest.mark.parametrize(
    ("actor", "managed"), [(NOBODY, ()), (STAFF, ()), (NETWORK_ADMINISTRATOR, RANKS[:3]), (SUPERUSER, RANKS)]
)
def test_administrators_manage_accounts_up_to_their_own_rank(actor, managed):
    assert tuple(rank for rank in RANKS if staff_ranks.can_manage_account(actor, rank)) == managed


def test_rank_is_that_of_the_highest_role_and_no_role_makes_a_superuser():
    assert staff_ranks.get_highest_rank([]) == NOBODY
    assert staff_ranks.get_highest_rank([Role.TRAINING_MANAGER]) == STAFF
    assert staff_ranks.get_highest_rank(Role) == NETWORK_ADMINISTRATOR
    assert staff_ranks.get_highest_rank([], superuser=True) == SUPERUSER


@pytest.mark.parametrize(
    ("own", "others", "day"),
    [
        ([(1, 30)], [], 10),
        ([(1, 5), (12, 30)], [], 12),
        ([(1, 10), (20, 30)], [], None),
        ([(1, 30)], [(1, 15), (16, 30)], 15),
        ([(1, 30)], [(1, 15), (15, 20)], None),
    ],
)
def test_first_day_alone_is_in_an_own_period_that_nobody_else_covers(own, others, day):
    found = staff_ranks.get_first_day_alone(
        own=[period(*days) for days in own], others=[period(*days) for days in others], during=period(10, 20)
    )

    assert (found and found.day) == day
