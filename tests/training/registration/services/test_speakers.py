"""The free seats of the speakers of an event."""

from cms.core.dated import today
from tests.effects import record_effects
from tests.training.factories import create_bare_session, create_course, create_trainer
from tests.training.registration.helpers import get_counts
from tests.training.rows import create_seat, create_ticket, refused, reload, sent, update
from training.catalogue.models import CourseTrainer
from training.registration.services import speakers


def test_speakers_get_a_free_seat_once_even_in_a_full_room(event):
    def add_speaker(name, role="speaker", course=event.course, **fields):
        trainer = create_trainer(email=f"{name}@chu.invalid", **fields)
        return CourseTrainer.objects.create(course=course, trainer=trainer, role=role).trainer.person

    update(event, capacity=2)
    create_seat(event, event.course.team.get().trainer.person)
    create_seat(event, None, "waiting")
    speaker = add_speaker("roux")
    create_seat(event, speaker, "cancelled")
    add_speaker("relit", "reviewer")
    add_speaker("parti", departed_on=today(), departure_reason="left")
    add_speaker("ailleurs", course=create_course("Autre", team=False))
    with record_effects() as effects:
        assert [speakers.register_speakers(session=event) for _ in range(2)] == [1, 0]
    assert (speaker.registrations.get(state="confirmed").agreed_price, get_counts(event)) == (0, (3, 0, 3))
    assert effects.emails == sent("confirmed", "Roux")


def test_speakers_get_the_free_invitation_if_there_is_one(event):
    usual = create_ticket(event, "Étudiant", 0)
    create_ticket(event, "Partenaire", 50, access="staff")
    assert speakers.get_speaker_ticket_type(reload(event)) == usual
    invitation = create_ticket(event, "Orateur", 0, access="staff")
    assert speakers.get_speaker_ticket_type(reload(event)) == invitation


def test_trainers_are_never_trainees_and_an_unpublished_event_registers_nobody(lesson):
    assert speakers.register_speakers(session=lesson) == 0
    with refused("Publiez"):
        speakers.register_speakers(session=create_bare_session(create_course("Soirée", kind="event")))
