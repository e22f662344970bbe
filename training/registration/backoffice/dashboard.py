"""Dashboard panels for the registrations that need staff attention, and the key figure of training."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils import timezone

from cms.backoffice import dashboard, overview
from training.catalogue.models import Course
from training.registration.backoffice.notification_recipients import get_registrations_to_call
from training.registration.models import Registration
from training.registration.rules.lifecycle import State

if TYPE_CHECKING:
    from association.people.models import User


@dashboard.register(permission="registration.change_registration")
def pending_registrations_panel(user: User) -> dashboard.DashboardPanel:
    pending = Registration.objects.filter(state=State.PENDING, session__starts_at__gt=timezone.now())
    oldest = pending.select_related("person", "session__course").order_by("asked_at")[:5]
    return dashboard.DashboardPanel(
        "Inscriptions à valider",
        pending.count(),
        reverse("registration:index", query={"state": State.PENDING}),
        [
            (f"{registration.person}, {registration.session.course}", registration.get_backoffice_url())
            for registration in oldest
        ],
    )


@dashboard.register(permission="registration.change_registration")
def people_to_call_panel(user: User) -> dashboard.DashboardPanel:
    """List the people without an e-mail address who must be notified by telephone."""
    registrations = get_registrations_to_call(Registration.objects.all())
    return dashboard.DashboardPanel(
        "Personnes à prévenir par téléphone",
        len(registrations),
        reverse("registration:index", query={"to_call": "yes"}),
        [
            (_format_call_entry(registration), reverse("registration:prevenue", args=[registration.pk]))
            for registration in registrations[:5]
        ],
        is_urgent=True,
    )


def _format_call_entry(registration: Registration) -> str:
    person = registration.participant
    return ", ".join(filter(None, [str(person), person.phone, str(registration.session)]))


@overview.register_figure(permission="registration.view_registration", order=40)
def count_attendances(today: date) -> overview.Figure:
    attended = Registration.objects.filter(
        state=State.ATTENDED, session__course__in=Course.objects.training()
    )
    return overview.count_last_year(
        "Présences en formation",
        attended,
        "session__starts_at",
        today,
        "registration:index",
        state=State.ATTENDED,
    )
