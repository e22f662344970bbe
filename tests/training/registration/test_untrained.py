"""Tests of the list of member organisations with no trained staff."""

import time_machine
from dateutil.relativedelta import relativedelta

from association.questions.question import Group, dump_question
from cms.backoffice.models import SavedList
from cms.backoffice.saved_lists.opening import open_list
from tests import factories
from tests.training.registration.test_attendance import complete_session, travel_after
from tests.training.registration.test_attendance import session as session
from training.registration.criteria import UNTRAINED_MEMBERS


def test_member_is_listed_unless_its_staff_was_certified_in_last_two_years(immediate_notifications, session):
    saved_list = SavedList.objects.get(user=None, name="Membres sans personne formée")
    assert saved_list.parameters["question"] == [dump_question(Group(UNTRAINED_MEMBERS))]
    user = factories.UserFactory(is_superuser=True)
    trained, absent = (factories.create_member().organisation for _ in range(2))
    attended, missed = session.registrations.order_by("person")
    for row, organisation in (
        (attended, factories.OrganisationFactory(kind="site", parent=trained)),
        (missed, absent),
    ):
        session.registrations.filter(pk=row.pk).update(organisation=organisation)
    with travel_after(session):
        complete_session(session, True, False)
        assert set(open_list(saved_list, user).get_queryset()) == {absent}
    with time_machine.travel(session.ends_at + relativedelta(years=2, days=3)):
        assert set(open_list(saved_list, user).get_queryset()) == {absent, trained}
