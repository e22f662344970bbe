"""The personal link of the attendance sheet, sent to each of those who run a session."""

from datetime import timedelta

from django.conf import settings
from django.core import signing
from django.db.models import prefetch_related_objects
from django.urls import reverse
from django.utils import timezone

from association.people.models import Person
from association.people.services.hearsay_links import hearsay_prints, opens_still
from cms.backoffice import merged_records
from cms.keys import carried_by
from cms.outbox.models import Message
from cms.outbox.services import write
from cms.pages.personal_link_pages import was_taken_back
from training.catalogue.models import CourseSession

SALT = "registration.personal_sheet"
KIND = "registration.sheet"
#: How long after its end the sheet of a session may still be signed.
OPEN_AFTER = timedelta(days=7)


def sheet_token(session, person):
    """What the link of a person who runs a session carries: the keys of both, signed."""
    return signing.dumps([session.pk, person.pk, *hearsay_prints(person)], salt=SALT)


def sheet_opens(session):
    """Whether the sheet of a session serves: until a week after it is over."""
    over = session.ends_at is None or session.ends_at <= timezone.now() - OPEN_AFTER
    return session.cancelled_on is None and not over


def opened_by(token):
    """(CourseSession, Person) of a link, or None: damaged, a week after the session is over, taken back, or
    sent to somebody who does not run it any more."""
    session_key, person_key, *prints = carried_by(token, SALT) or (None, None)
    session = CourseSession.objects.select_related("course").filter(pk=session_key).first()
    if session is None or not sheet_opens(session):
        return None
    person = merged_records.find_by_link(Person.objects.not_erased(), person_key)
    runs_it = person in trainers_of(session) and not person.is_gone() and opens_still(person, prints)
    return (session, person) if runs_it and not was_taken_back(token, person) else None


def trainers_of(session):
    """The persons who run a session: those its half-days name, and the team where one names nobody."""
    prefetch_related_objects([session], "slots__trainers__person")
    named = [{trainer.person for trainer in slot.trainers.all()} for slot in session.slots.all()]
    team = set() if named and all(named) else {one.trainer.person for one in session.course.team.running()}
    return team.union(*named)


def without_sheet(session):
    """Those who run a session, have an address, and were not sent its sheet yet."""
    begins = f"{KIND}:{session.pk}:"
    keys = Message.objects.filter(kind=KIND, key__startswith=begins).values_list("key", flat=True)
    sent = {int(key.removeprefix(begins).split(":")[0]) for key in keys}
    people = [one for one in trainers_of(session) if one.pk not in sent]
    prefetch_related_objects(people, "emails")
    return [one for one in people if one.preferred_email]


def send_sheet(*, session):
    """Write to each speaker of a session the link of its sheet. Returns how many have an address."""
    written = 0
    for person in trainers_of(session):
        address, link = person.preferred_email, reverse("training_sheet", args=[sheet_token(session, person)])
        if address is None:
            continue
        write(
            kind=KIND,
            to=address,
            template="registration/sheet",
            context={
                "person": person,
                "title": session.course.public_title(),
                "timetable": session.timetable,
                "address": f"{settings.SITE_URL}{link}",
            },
            recipient=person,
            key=f"{KIND}:{session.pk}:{person.pk}:{timezone.now():%Y%m%d%H%M}",
        )
        written += 1
    return written
