"""Tests of the list of member organisations with no trained staff."""

import time_machine
from dateutil.relativedelta import relativedelta

from tests import factories
from tests.training.registration.test_attendance import complete_session, travel_after
from tests.training.registration.test_attendance import session as session
from training.registration.backoffice.untrained_members import get_untrained_members


def test_member_is_listed_unless_its_staff_was_certified_in_last_two_years(immediate_notifications, session):
    trained, absent = (factories.create_member().organisation for _ in range(2))
    attended, missed = session.registrations.order_by("person")
    for row, organisation in (
        (attended, factories.OrganisationFactory(kind="site", parent=trained)),
        (missed, absent),
    ):
        session.registrations.filter(pk=row.pk).update(organisation=organisation)
    with travel_after(session):
        complete_session(session, True, False)
        assert get_untrained_members() == [(absent, None)]
    with time_machine.travel(session.ends_at + relativedelta(years=2, days=3)):
        assert {listed_member for listed_member, day in get_untrained_members() if day} == {trained}
