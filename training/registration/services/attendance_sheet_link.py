"""The personal link to the attendance sheet, which is e-mailed to each trainer of a session."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from django.db.models import QuerySet, prefetch_related_objects
from django.utils import timezone

from cms.links.tokens import PersonalLink
from cms.mail.models import Message
from cms.mail.services import queue_email
from training.catalogue.models import CourseSession

if TYPE_CHECKING:
    from association.people.models import Person


EMAIL_KIND = "registration.sheet"
#: How long after the end of a session its attendance sheet can still be signed.
SIGNING_GRACE_PERIOD = timedelta(days=7)


class AttendanceSheetLink(PersonalLink):
    """The link to a session's attendance sheet, valid as long as its recipient is one of the trainers."""

    purpose = "registration.attendance_sheet"
    url_name = "training_attendance_sheet"
    may_be_quoted = True

    @classmethod
    def get_queryset(cls) -> QuerySet[CourseSession]:
        return CourseSession.objects.select_related("course")

    def get_allowed_recipients(self) -> list[Person]:
        return [person for person in get_session_trainers(self.target) if not person.has_departed()]

    def is_valid(self) -> bool:
        return is_attendance_sheet_open(self.target)


def is_attendance_sheet_open(session: CourseSession) -> bool:
    """Return whether the attendance sheet is usable: until a week after a dated, uncancelled session."""
    expired = session.ends_at is None or session.ends_at <= timezone.now() - SIGNING_GRACE_PERIOD
    return session.cancelled_on is None and not expired


def get_session_trainers(session: CourseSession) -> set[Person]:
    """Return the trainers assigned to the half-days, plus the course's team if a half-day has none."""
    prefetch_related_objects([session], "slots__trainers__person")
    trainers_by_slot = [{trainer.person for trainer in slot.trainers.all()} for slot in session.slots.all()]
    team: set[Person] = set()
    if not trainers_by_slot or not all(trainers_by_slot):
        team = {member.trainer.person for member in session.course.team.teaching()}
    return team.union(*trainers_by_slot)


def get_trainers_without_link(session: CourseSession) -> list[Person]:
    """Return the trainers who have an e-mail address and have not been sent the link yet."""
    prefix = f"{EMAIL_KIND}:{session.pk}:"
    keys = Message.objects.filter(kind=EMAIL_KIND, key__startswith=prefix).values_list("key", flat=True)
    sent = {int(key.removeprefix(prefix).split(":")[0]) for key in keys if key}
    people = [person for person in get_session_trainers(session) if person.pk not in sent]
    prefetch_related_objects(people, "emails")
    return [person for person in people if person.preferred_email]


def send_attendance_sheet_links(*, session: CourseSession) -> int:
    """E-mail each trainer their link to the attendance sheet and return the number of recipients."""
    sent_count = 0
    for person in get_session_trainers(session):
        if person.preferred_email is None:
            continue
        send_attendance_sheet_link(session, person)
        sent_count += 1
    return sent_count


def send_attendance_sheet_link(session: CourseSession, person: Person) -> None:
    queue_email(
        kind=EMAIL_KIND,
        to=person.preferred_email,
        template="training/registration/emails/attendance_sheet.html",
        context={
            "person": person,
            "title": session.course.public_title(),
            "timetable": session.timetable,
            "address": AttendanceSheetLink(session, person).url,
        },
        recipient=person,
        key=f"{EMAIL_KIND}:{session.pk}:{person.pk}:{timezone.now():%Y%m%d%H%M}",
    )
