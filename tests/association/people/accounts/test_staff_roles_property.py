"""Property tests: after any sequence of actions, an account's groups match its current roles."""

from contextlib import suppress
from datetime import date, timedelta
from itertools import product

from hypothesis import given
from hypothesis import strategies as st
from hypothesis.extra.django import TestCase

from association.people.models import RoleAssignment, User
from association.people.services import staff as team
from cms.backoffice.roles import Role, sync_roles
from cms.core import dated
from cms.core.errors import BusinessRuleError
from tests.examples import few_examples

FIRST = date(2026, 1, 1)
DAYS = st.integers(0, 40).map(lambda days: FIRST + timedelta(days=days))
ACTIONS = st.lists(
    st.tuples(
        st.sampled_from(["grant", "end", "close", "reopen", "sync"]),
        st.sampled_from(list(Role)),
        st.sampled_from([0, 0, 0, 1, 4, 10]),
        st.one_of(st.none(), st.integers(-2, 20)),
    ),
    max_size=14,
)


class TestGroupsFollowHoldings(TestCase):
    @given(actions=ACTIONS, looked_at=DAYS)
    @few_examples
    def test_groups_match_current_roles_after_any_actions(self, actions, looked_at):
        sync_roles()
        superuser = User.objects.create(email="florence@reseau.invalid", is_superuser=True)
        user = User.objects.create(email="louis@reseau.invalid")
        clock = [FIRST]
        original = dated.today, team.today
        dated.today = team.today = lambda: clock[0]
        try:
            for action, role, delay_days, duration_days in actions:
                clock[0] += timedelta(days=delay_days // 3)
                with suppress(BusinessRuleError):
                    self.do(
                        action, user, superuser, role, clock[0] + timedelta(days=delay_days), duration_days
                    )
                self.follows(user)
            clock[0] = max(clock[0], looked_at)
            team.sync_all_groups()
            self.follows(user)
            self.never_twice(user)
        finally:
            dated.today, team.today = original

    def do(self, action, user, by, role, start, length):
        end = start + timedelta(days=length) if length is not None else None
        if action == "grant":
            team.grant_role(user=user, role=role, by=by, start_on=start, end_on=end)
        elif action == "end" and (assignment := user.role_assignments.filter(role=role).first()):
            team.end_role(assignment=assignment, by=by, on=start)
        elif action == "close":
            team.close_account(user=user, by=by)
        elif action == "reopen":
            team.reopen_account(user=user, by=by)
        else:
            team.sync_groups(user=user)

    def follows(self, user):
        """Sync the groups, then assert that they match today's roles; a closed account has none."""
        user.refresh_from_db()
        team.sync_all_groups()
        current_roles = {
            Role(assignment.role).label
            for assignment in user.role_assignments.all()
            if assignment.is_active()
        }
        groups = set(user.groups.values_list("name", flat=True))
        assert groups == (current_roles if user.is_active else set())

    def never_twice(self, user):
        """Assert that no two assignments of the same role overlap."""
        for assignment, other in product(RoleAssignment.objects.filter(user=user), repeat=2):
            if assignment.pk < other.pk and assignment.role == other.role:
                assert (assignment.end_on and assignment.end_on <= other.start_on) or (
                    other.end_on and other.end_on <= assignment.start_on
                )
