"""The services that create a course together with its session: from one form, or as a copy."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from typing import TYPE_CHECKING, Any

from django.db import transaction

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.site.pages.models import NetworkSettings, Theme
from training.catalogue import rules
from training.catalogue.models import (
    Course,
    CourseSession,
    CourseTrainer,
    SessionSlot,
    Trainer,
    TrainingProvider,
)
from training.catalogue.services import repeat_session, update_session_dates
from training.catalogue.timetable import count_hours
from training.charter.services.versions import update_charter
from training.registration.models import SignUpTerms

if TYPE_CHECKING:
    from association.people.models import User


def get_course_defaults() -> dict[str, Any]:
    """Return the provider and the contacts of a new course: the network, and those of its latest course."""
    latest = Course.objects.filter(provider__is_network=True).order_by("-pk").first()
    if latest:
        contact_email = latest.contact_email
        accessibility_contact = latest.accessibility_contact
    else:
        contact_email = NetworkSettings.current().email
        accessibility_contact = "Pour tout besoin d’aménagement, écrivez-nous."
    return {
        "provider": TrainingProvider.objects.filter(is_network=True).first(),
        "contact_email": contact_email,
        "accessibility_contact": accessibility_contact,
    }


@transaction.atomic
def create_course_with_session(
    *,
    course: Course,
    session: CourseSession,
    periods: Sequence[rules.Slot],
    speakers: Iterable[Trainer] = (),
    themes: Iterable[Theme] = (),
    user: User,
) -> Course:
    """Save a new course of the network with its session, and open its funding charter.

    Args:
        course: The unsaved course. Its provider and its length are set here.
        session: The unsaved session. Its modality follows from its venue and its link.
        periods: The hours of each day, which are split into half-days if needed.

    Raises:
        BusinessRuleError: A course with this title already takes place on that day.
    """
    provider = TrainingProvider.objects.filter(is_network=True).first()
    if provider is None:
        # A provider may have the network's name without being marked as the network.
        provider, _ = TrainingProvider.objects.update_or_create(
            name=NetworkSettings.current().name, defaults={"is_network": True}
        )
    course.provider = provider
    _check_not_created_yet(course, periods[0].day)
    slots = [SessionSlot(**slot._asdict()) for period in periods for slot in rules.split_into_slots(period)]
    course.hours = count_hours(slots)
    course.themes = themes
    course.team = [
        CourseTrainer(trainer=trainer, sort_order=rank)
        for rank, trainer in enumerate(dict.fromkeys(speakers))
    ]
    course.save()
    if session.remote_link:
        has_venue = session.place or session.city
        session.modality = session.Modality.HYBRID if has_venue else session.Modality.REMOTE
    session.course = course
    session.slots = slots
    session.save()
    update_session_dates(session)
    for record in (course, session):
        audit.record(record, "wagtail.create", user=user)
    update_charter(course=course, user=user)
    return course


@transaction.atomic
def duplicate_course(*, course: Course, title: str, first_day: date, user: User) -> Course:
    """Copy a course, with its team, its registration settings and its latest session, and return the copy.

    The copy is not published. Registrations and funding are not copied.

    Raises:
        BusinessRuleError: A course with this title already takes place on that day.
    """
    copy, _ = course.copy_cluster(exclude_fields=["id", "slug", "code", "keeps_page"])
    copy.title = title
    _check_not_created_yet(copy, first_day)
    copy.save()
    for terms in SignUpTerms.objects.filter(course=course):
        copied_terms, _ = terms.copy_cluster(exclude_fields=["id", "course"])
        copied_terms.course = copy
        copied_terms.save()
    if session := course.sessions.dated().order_by("starts_at").last():
        repeat_session(session=session, first_day=first_day, course=copy, user=user)
    audit.record(copy, "wagtail.create", user=user)
    update_charter(course=copy, user=user)
    return copy


def _check_not_created_yet(course: Course, day: date) -> None:
    """Reject the second submission of a form. Locking the provider makes it wait for the first one."""
    TrainingProvider.objects.select_for_update(no_key=True).get(pk=course.provider_id)
    if SessionSlot.objects.filter(
        session__course__title=course.title, session__cancelled_on=None, day=day
    ).exists():
        raise BusinessRuleError(f"« {course.title} » figure déjà au catalogue à cette date.")
