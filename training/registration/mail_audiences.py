"""The people who registered for a session, as « Écrire » reaches them."""

from collections.abc import Sequence
from dataclasses import replace

from association.correspondence import audiences
from association.correspondence.audiences import Addressee, Audience
from training.catalogue.models import CourseSession
from training.registration.models import Registration


def get_participant_addressees(keys: Sequence[int], roles: Sequence[str]) -> list[Addressee]:
    """Return the people of these registrations, with their status and their session's title and dates."""
    registrations = Registration.objects.filter(pk__in=keys, person__isnull=False)
    sessions = CourseSession.objects.filter(pk__in=registrations.values("session")).select_related("course")
    topics = {
        session.pk: "\n".join([session.course.public_title(), *session.timetable.lines])
        for session in sessions.prefetch_related("slots__trainers__person")
    }
    registrations = registrations.select_related("person").prefetch_related("person__emails")
    addressees = []
    for registration in registrations.order_by("person__search_text", "pk"):
        addressee = Addressee.for_person(
            registration.participant, role=registration.get_state_display().lower()
        )
        addressees.append(replace(addressee, topic=topics[registration.session_id]))
    return addressees


PARTICIPANTS = audiences.register(
    Audience(
        code="registration.letter",
        read_permission="registration.change_registration",
        reason="Vous recevez cet e-mail à la suite de votre inscription.",
        get_addressees=get_participant_addressees,
    )
)
