"""A notice names the date that its reader last heard."""

from datetime import timedelta

import pytest

from association.groups.services import meetings
from association.groups.services.roles import roles
from cms.core.french import french_date
from cms.mail.models import Message, State
from tests.association.groups.helpers import create_planned_meeting, get_group_emails, in_days


def postpone(meeting, days):
    delay = timedelta(days=days)
    meetings.change(meeting=meeting, starts_at=meeting.starts_at + delay, ends_at=meeting.ends_at + delay)


@pytest.mark.parametrize("is_remembered", [True, False])
def test_member_who_leaves_reads_that_his_meeting_has_moved(workspace, is_remembered):
    meeting = create_planned_meeting(workspace.group, days=10)
    roles.end(row=workspace.member, on=in_days(20))
    if not is_remembered:
        Message.objects.all().delete()

    postpone(meeting, 28)

    (message,) = get_group_emails(workspace.marc, "invitation_withdrawn")
    assert message.subject.split()[-3:] == french_date(in_days(10)).split()
    assert f"est déplacée au {french_date(in_days(38))}".replace("\xa0", " ") in " ".join(
        message.text.split()
    )


def test_cancellation_names_the_first_date_to_whom_the_move_never_reached(workspace):
    meeting = create_planned_meeting(workspace.group, days=10)
    postpone(meeting, 28)
    Message.objects.filter(kind="groups.meeting_changed", address="marc@essais.invalid").update(
        state=State.REJECTED
    )

    meetings.cancel(meeting=meeting, reason="Grève")

    for person, days in ((workspace.marc, 10), (workspace.anne, 38)):
        (message,) = get_group_emails(person, "meeting_cancelled")
        assert message.subject.split()[-4:-1] == french_date(in_days(days)).split()
