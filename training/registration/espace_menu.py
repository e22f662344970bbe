"""The « Mes formations » menu entry of Mon espace, and its dashboard panels."""

from datetime import timedelta

from django.db.models import Q
from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone
from django.utils.text import capfirst

from association.people.espace.registry import EspacePanel, Section, register_entry, register_espace_panel
from cms.core.french import format_list
from training.registration.models import Registration
from training.registration.rules.lifecycle import State

#: How long before it starts a session other than the next is announced on the home page of Mon espace.
ANNOUNCEMENT_PERIOD = timedelta(days=14)


def get_upcoming_registrations(request: HttpRequest) -> list[Registration]:
    """Return the user's upcoming registrations with a confirmed or offered seat, earliest first.

    The result is cached on the request, so that all the panels share it.
    """
    if not hasattr(request, "trainings_ahead"):
        registrations = Registration.objects.visible_to(request.user).filter(
            session__starts_at__gt=timezone.now()
        )
        upcoming = registrations.filter(
            Q(state__in=(State.OFFERED, State.CONFIRMED)) | Q(offered_to_all_at__isnull=False)
        )
        upcoming = upcoming.select_related("session__course")
        upcoming = upcoming.prefetch_related("session__slots__trainers__person")
        request.trainings_ahead = list(upcoming.order_by("session__starts_at"))
    return request.trainings_ahead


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


register_entry("Mes formations", "espace_trainings", Section.TRAINING, order=49)
