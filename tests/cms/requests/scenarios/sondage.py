from association.meetings import date_polls
from association.meetings.models import DatePollInvitee
from association.meetings.schedule import Slot
from cms.requests.kinds import get_kind
from cms.requests.services import move_deadline, record_answer
from tests import factories
from tests.association.governance.meetings.scenes import get_times
from tests.association.row_factories import days_from_today
from tests.cms.requests.scenarios import ADDRESS, Scenario


def build(fixtures):
    group = factories.create_working_group()
    role = factories.create_group_role(group, factories.create_person(email=ADDRESS))
    slots = [Slot(**get_times(days)) for days in (40, 41)]
    date_polls.open_poll(owner=group, title="Bilan", slots=slots)
    group.refresh_from_db()
    move_deadline(kind=get_kind(DatePollInvitee), campaign=group.date_poll, due_on=days_from_today(9))
    invitee = group.date_poll.invitees.get()
    return Scenario(
        invitee,
        role.person,
        answer=lambda: record_answer(request=invitee, values={slot.key: "yes" for slot in slots}),
        close=lambda: date_polls.cancel_poll(owner=group),
    )
