"""The trainers who get the link of an attendance sheet."""

from tests.effects import record_effects
from tests.training.factories import create_bare_session, create_trainer
from tests.training.rows import reload
from training.catalogue.models import CourseTrainer
from training.registration.services.attendance_sheet_link import (
    get_session_trainers,
    get_trainers_without_link,
    send_attendance_sheet_links,
)


def test_team_runs_a_session_unless_each_half_day_has_its_own_trainers(lesson):
    lead = lesson.course.team.get().trainer.person
    guest = create_trainer()
    assert get_session_trainers(create_bare_session(lesson.course)) == {lead}
    for slot, expected in zip(lesson.slots.all(), ({lead, guest.person}, {guest.person}), strict=True):
        slot.trainers = [guest]
        slot.save()
        assert get_session_trainers(reload(lesson)) == expected


def test_link_goes_to_the_teaching_team_that_has_an_address(lesson):
    lead = lesson.course.team.get().trainer.person
    for role, email in (("reviewer", "relit@chu.invalid"), ("speaker", None)):
        CourseTrainer.objects.create(course=lesson.course, trainer=create_trainer(email=email), role=role)
    other = create_bare_session(reload(lesson.course))
    with record_effects() as effects:
        assert send_attendance_sheet_links(session=reload(lesson)) == 1
    assert effects.emails == [("registration.sheet", lead.preferred_email)]
    assert [get_trainers_without_link(session) for session in (reload(lesson), other)] == [[], [lead]]
