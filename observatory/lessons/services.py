"""Telling whoever is in charge of what follows a lesson."""

from datetime import timedelta

from association.records.dated import today
from cms.outbox.services import write
from observatory.models import Lesson


def tell_responsible(lesson, overdue=False):
    """Write once for each person and date: when it is given to them, and when it is late."""
    person = lesson.responsible
    if person and person.preferred_email and not (lesson.done_on or person.gone_on):
        write(
            kind="observatory.lesson",
            to=person.preferred_email,
            template="observatory/lesson",
            context={"lesson": lesson, "overdue": overdue},
            recipient=person,
            key=f"observatory.lesson:{lesson.pk}:{person.pk}:{lesson.due_on}:{int(overdue)}",
        )


def remind_of_lessons():
    lately = Lesson.objects.overdue().filter(due_on__gte=today() - timedelta(days=30))
    for lesson in lately.select_related("responsible").prefetch_related("responsible__emails"):
        tell_responsible(lesson, overdue=True)
