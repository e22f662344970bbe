"""No action leaves a day, today or later, on which nobody administers the network."""

from datetime import date, timedelta

import pytest
from django.contrib.auth.models import Group, Permission

from association.people.models import Person, RoleAssignment, User
from association.people.rules import staff_ranks
from association.people.services import staff
from association.privacy.services.erasure import erase_person
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.life_events.helpers import record_departure

pytestmark = pytest.mark.django_db

ADMINISTRATOR = Role.NETWORK_ADMINISTRATOR
MANAGER = Role.TRAINING_MANAGER


def day(days: int | None) -> date | None:
    return None if days is None else today() + timedelta(days=days)


def make_account(start=-100, end=None, role=ADMINISTRATOR, **fields) -> User:
    """Return an account that has a role between two days, counted from today. The end is excluded."""
    user = factories.UserFactory(**fields)
    RoleAssignment.objects.create(user=user, role=role, start_on=day(start), end_on=day(end))
    staff.sync_groups(user=user)
    return user


def make_group_member(role=ADMINISTRATOR, **fields) -> User:
    """Return an account that was put in a role's group by hand, and so has the role without dates."""
    user = factories.UserFactory(**fields)
    user.groups.add(Group.objects.get(name=role.label))
    return user


def end_role(user, by, on=0):
    staff.end_role(assignment=user.role_assignments.get(), by=by, on=day(on))


def close_account(user, by):
    staff.close_account(user=user, by=by)


def raises_nobody_on(days: int):
    return pytest.raises(BusinessRuleError, match=f"n’administrerait le réseau le {day(days):%d/%m/%Y}")


@pytest.mark.parametrize("days", [1, 30])
def test_two_administrators_cannot_both_end_the_others_role_later(days):
    first = make_account()
    second = make_account()
    end_role(second, by=first, on=days)
    with raises_nobody_on(days):
        end_role(first, by=second, on=days)
    assert first.role_assignments.get().end_on is None


@pytest.mark.parametrize("remove", [end_role, close_account])
class TestRemovingAnAdministrator:
    def test_removed_administrator_cannot_remove_the_other(self, remove):
        first = make_account()
        second = make_account()
        remove(second, by=first)
        with pytest.raises(BusinessRuleError, match="ses droits sont plus élevés"):
            remove(first, by=second)

    def test_administrator_cannot_remove_themselves(self, remove):
        user = make_account()
        with pytest.raises(BusinessRuleError, match="vos propres droits"):
            remove(user, by=user)

    @pytest.mark.parametrize(("start", "first_day_alone"), [(-100, 30), (30, 30), (45, 45)])
    def test_temporary_administrator_cannot_remove_the_only_one_after_them(
        self, remove, start, first_day_alone
    ):
        with raises_nobody_on(first_day_alone):
            remove(make_account(start), by=make_account(end=30))

    def test_role_may_go_only_if_it_ends_no_later_than_the_remaining_one(self, remove):
        by = make_account(end=30)
        remove(make_account(end=30), by=by)
        with raises_nobody_on(30):
            remove(make_account(end=31), by=by)

    def test_successor_must_start_without_a_gap(self, remove):
        user = make_account()
        by = make_account(end=30)
        make_account(start=31)
        with raises_nobody_on(30):
            remove(user, by=by)
        make_account(start=30, end=31)
        remove(user, by=by)

    def test_past_days_do_not_count(self, remove):
        remove(make_account(start=-100), by=make_account(start=0))

    def test_closed_accounts_ended_roles_and_other_roles_do_not_count(self, remove):
        make_account(is_active=False)
        make_account(role=MANAGER)
        make_group_member(MANAGER)
        make_account(end=0).groups.add(Group.objects.get(name=ADMINISTRATOR.label))  # Not yet synchronised.
        factories.UserFactory(is_superuser=True, is_active=False)
        with raises_nobody_on(30):
            remove(make_account(), by=make_account(end=30))

    def test_superuser_counts_for_good(self, remove):
        factories.UserFactory(is_superuser=True)
        remove(make_account(), by=make_account(end=30))

    def test_administrator_without_an_assignment_counts_for_good(self, remove):
        make_group_member()
        remove(make_account(), by=make_account(end=30))

    def test_temporary_administrator_can_remove_other_staff(self, remove):
        remove(make_account(role=MANAGER), by=make_account(end=30))


def test_ending_one_period_ignores_the_holders_other_periods():
    user = make_account(end=10)
    by = make_account(end=5)
    make_account(start=20, end=30)
    staff.grant_role(user=user, role=ADMINISTRATOR, by=by, start_on=day(40))
    covered = staff.grant_role(user=user, role=ADMINISTRATOR, by=by, start_on=day(20), end_on=day(30))
    staff.end_role(assignment=covered, by=by)
    assert user.role_assignments.count() == 2


def test_ending_a_role_after_its_end_does_not_extend_it():
    user = make_account(end=10)
    by = make_account()
    with pytest.raises(BusinessRuleError, match="déjà terminé"):
        end_role(user, by=by, on=10)
    end_role(user, by=by, on=9)
    assert user.role_assignments.get().end_on == day(9)


def test_last_administrator_without_an_assignment_is_neither_closed_nor_given_dates():
    user = make_group_member()
    by = make_account(end=30)
    with raises_nobody_on(30):
        close_account(user, by=by)
    with raises_nobody_on(60):
        staff.grant_role(user=user, role=ADMINISTRATOR, by=by, end_on=day(60))
    with raises_nobody_on(30):
        staff.grant_role(user=user, role=ADMINISTRATOR, by=by, start_on=day(31))
    staff.grant_role(user=user, role=ADMINISTRATOR, by=by, start_on=day(30))


def test_future_administrator_is_neither_erased_nor_recorded_as_dead():
    person = factories.create_person(user=make_account(start=1))
    with pytest.raises(BusinessRuleError, match="travaille dans l’équipe"):
        erase_person(person=person)
    with pytest.raises(BusinessRuleError, match="travaille dans l’équipe"):
        record_departure(person=person, reason=Person.DepartureReason.DIED, on=today())


def test_staff_check_refuses_open_accounts_with_present_or_future_access():
    for user in (None, factories.UserFactory(), make_account(end=0), make_account(is_active=False)):
        staff.check_not_staff(user)
    in_custom_group = factories.UserFactory()
    in_custom_group.groups.create(name="Stage").permissions.add(
        Permission.objects.get(codename="access_admin")
    )
    for user in (make_account(end=1), make_account(start=1, role=MANAGER), in_custom_group):
        with pytest.raises(BusinessRuleError, match="travaille dans l’équipe"):
            staff.check_not_staff(user)


def test_rank_if_active_counts_roles_to_come_and_those_of_closed_accounts():
    users = {
        staff_ranks.NOBODY: make_account(end=0, is_active=False),
        staff_ranks.STAFF: make_group_member(MANAGER),
        staff_ranks.NETWORK_ADMINISTRATOR: make_account(start=1, is_active=False),
        staff_ranks.SUPERUSER: factories.UserFactory(is_superuser=True, is_active=False),
    }
    assert [staff.get_rank_if_active(user) for user in users.values()] == list(users)
