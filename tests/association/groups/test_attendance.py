"""Tests of attendance recording."""

import pytest

from association.groups.models import GroupMeeting
from association.groups.services import meetings
from association.groups.services.attendance import take_attendance
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.groups.helpers import create_convened_meeting, move_to_past
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    return create_convened_meeting("Durand", "Petit", "Roux")


def rows(meeting):
    return {row.person.last_name: row for row in meeting.invitees.select_related("person")}


def test_taking_attendance_marks_meeting_as_held(meeting):
    move_to_past(meeting)
    invitees = rows(meeting)
    take_attendance(
        meeting=meeting,
        presences={
            invitees["Durand"].pk: "on_site",
            invitees["Petit"].pk: "remote",
            invitees["Roux"].pk: "absent",
        },
    )
    assert GroupMeeting.objects.get(pk=meeting.pk).state == "held"
    assert {name: row.presence for name, row in rows(meeting).items()} == {
        "Durand": "on_site",
        "Petit": "remote",
        "Roux": "absent",
    }


def test_declined_invitee_is_excused_and_silent_invitee_is_absent(meeting):
    invitees = rows(meeting)
    meetings.answer(invitee=invitees["Petit"], answer="no")
    move_to_past(meeting)
    take_attendance(meeting=meeting, presences={invitees["Durand"].pk: "on_site", invitees["Roux"].pk: ""})
    assert {name: row.presence for name, row in rows(meeting).items()} == {
        "Durand": "on_site",
        "Petit": "excused",
        "Roux": "absent",
    }


def test_uninvited_attendee_is_added(meeting):
    move_to_past(meeting)
    member = factories.create_person(last_name="Nouveau")
    passer_by = factories.create_person(last_name="Passant")
    factories.create_group_role(meeting.group, member, "expert")
    take_attendance(meeting=meeting, presences={}, added=[(member, "on_site"), (passer_by, "remote")])
    invitees = rows(meeting)
    assert (invitees["Nouveau"].role, invitees["Passant"].role) == ("expert", "guest")
    assert invitees["Passant"].invited_at is None
    assert invitees["Durand"].presence == "absent"


def test_existing_invitee_is_not_added_twice(meeting):
    move_to_past(meeting)
    person = rows(meeting)["Durand"].person
    take_attendance(meeting=meeting, presences={}, added=[(person, "on_site"), (person, "remote")])
    assert meeting.invitees.filter(person=person).get().presence == "remote"


def test_later_attendance_entry_keeps_earlier_presences(meeting):
    move_to_past(meeting)
    invitees = rows(meeting)
    take_attendance(meeting=meeting, presences={invitees["Durand"].pk: "on_site"})
    take_attendance(meeting=meeting, presences={invitees["Roux"].pk: "remote"})
    by_name = rows(meeting)
    assert (by_name["Durand"].presence, by_name["Roux"].presence) == ("on_site", "remote")


def test_attendance_is_refused_before_meeting_starts(meeting):
    with pytest.raises(BusinessRuleError, match="pas encore commencé"):
        take_attendance(meeting=meeting, presences={rows(meeting)["Durand"].pk: "on_site"})


def test_attendance_with_nobody_present_is_refused(meeting):
    move_to_past(meeting)
    with pytest.raises(BusinessRuleError, match="annulez-la"):
        take_attendance(meeting=meeting, presences={rows(meeting)["Durand"].pk: "excused"})
    meeting.refresh_from_db()
    assert meeting.state == "convened"
    assert rows(meeting)["Durand"].presence == ""


def test_foreign_invitees_and_unknown_presence_values_are_refused(meeting):
    move_to_past(meeting)
    other = rows(create_convened_meeting("Ailleurs"))["Ailleurs"]
    with pytest.raises(BusinessRuleError, match="rechargez"):
        take_attendance(meeting=meeting, presences={other.pk: "on_site"})
    with pytest.raises(BusinessRuleError, match="présences proposées"):
        take_attendance(meeting=meeting, presences={rows(meeting)["Durand"].pk: "maybe"})


def test_attendance_query_count_is_bounded(django_assert_max_num_queries):
    meeting = move_to_past(create_convened_meeting(*[f"Nom{number}" for number in range(20)]))
    presences = {row.pk: "on_site" for row in meeting.invitees.all()}
    with django_assert_max_num_queries(14):
        take_attendance(meeting=meeting, presences=presences)
