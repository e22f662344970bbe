"""The « Mes formations » menu entry of Mon espace, and its dashboard panels."""

from datetime import timedelta

from django.db.models import Exists, OuterRef, Q, prefetch_related_objects
from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone
from django.utils.text import capfirst

from association.people.espace.registry import (
    EspacePanel,
    Section,
    cached_per_request,
    register_entry,
    register_espace_panel,
)
from cms.core.french import format_list
from training.registration.models import Certificate, Registration
from training.registration.rules.lifecycle import State

#: How long before it starts a session other than the next is announced on the home page of Mon espace.
ANNOUNCEMENT_PERIOD = timedelta(days=14)
#: How long a new certificate is announced there.
NEW_CERTIFICATE_PERIOD = timedelta(days=30)


@cached_per_request
def _get_announced_registrations(request: HttpRequest) -> list[Registration]:
    """Return, in one query for all the panels, the user's upcoming seats and those with a new certificate."""
    now = timezone.now()
    has_seat = Q(state__in=(State.OFFERED, State.CONFIRMED)) | Q(offered_to_all_at__isnull=False)
    certificates = Certificate.objects.filter(
        registration=OuterRef("pk"), revoked_at=None, issued_at__gt=now - NEW_CERTIFICATE_PERIOD
    )
    own = Registration.objects.visible_to(request.user).annotate(has_new_certificate=Exists(certificates))
    announced = own.filter((has_seat & Q(session__starts_at__gt=now)) | Q(has_new_certificate=True))
    return list(announced.select_related("session__course").order_by("session__starts_at"))


@cached_per_request
def get_upcoming_registrations(request: HttpRequest) -> list[Registration]:
    """Return the user's upcoming registrations with a confirmed or offered seat, earliest first."""
    upcoming = [row for row in _get_announced_registrations(request) if not row.has_new_certificate]
    prefetch_related_objects(upcoming, "session__slots__trainers__person")
    return upcoming


def format_session_days(registration: Registration) -> str:
    """Format the days of the session, for example « Jeudi 28 janvier 2027, de 9 h à 17 h »."""
    return capfirst(format_list(registration.session.timetable.days))


@register_espace_panel(order=15)
def seat_offer_panels(request: HttpRequest) -> list[EspacePanel]:
    """Return a panel for each seat offered to the user, which goes to someone else if they do not answer."""
    return [
        EspacePanel(
            f"Une place vous est proposée : {registration.session.course}",
            f"{format_session_days(registration)}. Acceptez-la avant qu’elle soit attribuée à une autre "
            "personne.",
            reverse("espace_registration", args=[registration.pk]),
            action="Répondre",
            due=timezone.localdate(registration.offer_deadline),
            is_urgent=True,
        )
        for registration in get_upcoming_registrations(request)
        if registration.state != State.CONFIRMED
    ]


@register_espace_panel(order=50)
def upcoming_session_panels(request: HttpRequest) -> list[EspacePanel]:
    """Return a panel for the user's next session, and for the others that take place soon."""
    soon = timezone.now() + ANNOUNCEMENT_PERIOD
    confirmed = [row for row in get_upcoming_registrations(request) if row.state == State.CONFIRMED]
    return [
        EspacePanel(
            str(registration.session.course),
            f"{format_session_days(registration)}.",
            reverse("espace_registration", args=[registration.pk]),
        )
        for registration in confirmed
        if registration is confirmed[0] or registration.session.starts_at < soon
    ]


def _get_certificate_title(registration: Registration) -> str:
    course = registration.session.course
    document = "certificat" if course.is_training else "attestation de participation"
    return f"Votre {document} : {course}"


@register_espace_panel(order=51)
def new_certificate_panels(request: HttpRequest) -> list[EspacePanel]:
    """Return a panel for each valid certificate that the user was recently issued."""
    return [
        EspacePanel(
            _get_certificate_title(registration),
            "Ce document est à télécharger sur la page de votre inscription.",
            reverse("espace_registration", args=[registration.pk]),
        )
        for registration in _get_announced_registrations(request)
        if registration.has_new_certificate
    ]


register_entry("Mes formations", "espace_trainings", Section.TRAINING, order=49)
