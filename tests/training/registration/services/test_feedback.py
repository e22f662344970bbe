"""Who gets each questionnaire, and its anonymous answers."""

from datetime import timedelta

import pytest
from django.utils import timezone

from tests.effects import record_effects
from tests.training.factories import create_bare_session, create_course
from tests.training.rows import (
    create_seat,
    refused,
    sent,
    update,
)
from training.registration.models import FeedbackInvitation
from training.registration.services import feedback


@pytest.mark.parametrize(
    ("job", "template", "state", "days", "too_early", "too_late"),
    [
        (feedback.send_pre_session_questionnaires, "before", "confirmed", 5, 5.1, -0.1),
        (feedback.send_follow_up_questionnaires, "afterwards", "attended", -91, -90, -121),
    ],
)
def test_job_asks_the_trainees_of_its_period_once(course, job, template, state, days, too_early, too_late):
    session = create_bare_session(course, days=days)
    create_seat(session, "Aubry", state)
    create_seat(session, "Blanc", "absent")
    create_seat(session, None, state)
    for other in (too_early, too_late):
        create_seat(create_bare_session(course, days=other), "Costes", state)
    create_seat(
        create_bare_session(create_course("Soirée", team=False, kind="event"), days=days), "Delmas", state
    )
    with record_effects() as effects:
        assert [job(), job()] == [1, 0]
    assert effects.emails == sent(template, "Aubry")


def test_thanks_go_once_and_not_to_somebody_since_found_absent_or_erased(lesson):
    seats = [
        create_seat(lesson, "Aubry", "attended"),
        create_seat(lesson, "Blanc", "absent"),
        create_seat(lesson, None, "attended"),
    ]
    with record_effects() as effects:
        for seat in seats * 2:
            feedback.send_questionnaire(registration=seat, stage="hot")
    assert effects.emails == sent("thanks", "Aubry")
    links = [feedback.FeedbackLink(row) for row in feedback.FeedbackLink.get_queryset().order_by("pk")]
    assert [link.get_recipient() for link in links] == [seats[0].person, seats[1].person]


def test_answer_is_stored_once_without_its_author_or_a_log_entry(lesson):
    asked, _ = (create_seat(lesson, name).feedback_invitations.create(stage="hot") for name in "AB")
    with record_effects() as effects:
        answer = feedback.record_answer(asked=asked, useful=5)
    assert (answer.session, answer.stage, answer.useful, effects.actions) == (lesson, "hot", 5, [])
    assert FeedbackInvitation.objects.get(answered=True) == asked
    with refused("déjà répondu"):
        feedback.record_answer(asked=asked, useful=1)
    assert [feedback.get_feedback_summary(lesson, stage).number for stage in ("hot", "cold")] == [1, 0]


def test_questionnaire_is_open_for_sixty_days_until_answered_and_the_first_until_the_session(
    lesson, stop_clock
):
    def is_open(seat):
        return feedback.get_open_questionnaire(seat) is not None

    seat, waiting = create_seat(lesson, "Aubry"), create_seat(lesson, "Blanc", "waiting")
    for row in (seat, waiting):
        row.feedback_invitations.create(stage="pre")
    assert (is_open(seat), is_open(waiting)) == (True, False)
    stop_clock(lesson.starts_at)
    assert not is_open(seat)
    last = seat.feedback_invitations.create(stage="hot")
    assert is_open(seat)
    update(last, answered=True)
    assert not is_open(seat)
    update(last, answered=False, asked_at=timezone.now() - timedelta(days=60))
    assert not is_open(seat)


def test_objectives_are_rated_before_and_at_the_end_but_not_later(lesson):
    assert [len(feedback.get_objectives_to_rate(lesson, stage)) for stage in ("pre", "hot", "cold")] == [
        2,
        2,
        0,
    ]
