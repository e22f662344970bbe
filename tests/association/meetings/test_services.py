"""The steps that the meetings of groups and of governing bodies share."""

import pytest

from association.governance.models import Meeting
from association.meetings import services
from cms.core.dated import today
from cms.core.errors import get_refusal
from tests.association.governance.meetings.scenes import (
    VIDEO_LINK,
    create_body,
    create_meeting,
    get_times,
    refusal,
    reload,
    update,
)
from tests.association.row_factories import days_from_today, noon_in_days
from tests.shared_fixtures import shared_fixture

YESTERDAY = get_times(-1)


@shared_fixture
def meeting():
    return create_meeting(create_body())


@pytest.mark.parametrize(
    ("fields", "words"),
    [
        ({"title": " "}, "l’objet de la séance"),
        ({"ends_at": noon_in_days(1)}, "postérieure à son début"),
        (YESTERDAY, "déjà passé"),
    ],
)
def test_a_meeting_needs_a_title_and_a_duration_in_the_future(fields, words):
    with refusal(words):
        services.validate_meeting(Meeting(**{"title": "Conseil"} | get_times(1) | fields))


def test_a_past_meeting_is_valid_where_it_can_be_recorded():
    assert not get_refusal(services.validate_meeting, Meeting(title="Conseil", **YESTERDAY), allow_past=True)
    assert not get_refusal(services.validate_meeting, Meeting(title="Conseil", **get_times(1)))


@pytest.mark.parametrize(
    ("mode", "missing"), [("on_site", ["lieu"]), ("remote", ["lien"]), ("mixed", ["lieu", "lien"])]
)
def test_a_place_and_a_link_are_needed_only_by_those_who_come_that_way(mode, missing):
    errors = services.get_location_errors(Meeting(mode=mode, place=" "))

    assert [error.split()[2] for error in errors] == missing
    assert services.get_location_errors(Meeting(mode=mode, place="Salle Garonne", link=VIDEO_LINK)) == []


def test_a_reminder_is_recorded_once_a_day_and_only_if_somebody_has_not_answered(meeting):
    update(meeting, reminded_on=days_from_today(-1))
    with refusal("Tout le monde a répondu"):
        services.record_reminder(meeting, [])

    services.record_reminder(meeting, ["Albi"])

    assert reload(meeting).reminded_on == today()
    with refusal("déjà été envoyée"):
        services.record_reminder(meeting, ["Albi"])


def test_a_cancellation_needs_a_reason_and_is_a_new_revision_of_the_event(meeting):
    with refusal("motif d’annulation"):
        services.record_cancellation(meeting, " ")

    services.record_cancellation(meeting, " Grève ")

    assert (reload(meeting).cancellation_reason, reload(meeting).sequence) == ("Grève", 1)


def test_a_meeting_that_starts_now_is_already_past(time_machine):
    time_machine.move_to(noon_in_days(1), tick=False)

    with refusal("déjà passé"):
        services.validate_meeting(Meeting(title="Conseil", **get_times(0)))
