"""Staff may keep people whom the purge is about to erase."""

from dateutil.relativedelta import relativedelta

from association.people.models import User
from association.privacy.services.expiring import keep_people
from tests.association.privacy.services.factories import DAY, create_row
from tests.effects import record_effects


def test_only_chosen_people_who_expire_within_a_month_are_kept(user, now):
    limit = now + 30 * DAY - relativedelta(months=36)
    chosen, _, later = (create_row("people.User", last_login=limit + days * DAY) for days in (-1, -1, 1))

    with record_effects() as effects:
        assert keep_people(code="people.inactive_accounts", ids=[chosen.pk, later.pk], by=user) == 1

    assert list(User.objects.filter(last_used_at=now)) == [chosen]
    assert (effects.actions, effects.emails) == (["privacy.keep"], [])
