"""The weekly e-mail that lists the seats needing attention for the governance secretaries."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime, time
from typing import TYPE_CHECKING

from django.conf import settings
from django.urls import reverse
from django.utils import timezone

from association.governance.bodies import seat_status
from association.people.models import User
from cms.backoffice.roles import Role
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.governance.bodies.rules.seats import SeatStatus
    from association.governance.bodies.seat_status import SeatState


MAIL_KIND = "governance.seats_digest"
#: The digest is held until this local time, so that it does not arrive at night.
EARLIEST_SEND_TIME = time(7, 30)


def send_digest(on: date | None = None) -> int:
    """E-mail each governance secretary the seats that are vacant, expired, expiring or orphaned on a day.

    Each gets at most one e-mail per week, however often this runs, and none if there is no such seat.

    Returns:
        The number of recipients.
    """
    on = on or timezone.localdate()
    seats = seat_status.get_seats_needing_attention(on)
    if not seats:
        return 0
    secretaries = User.objects.filter(is_active=True, groups__name=Role.GOVERNANCE_SECRETARY.label)
    secretaries = secretaries.exclude(email="").order_by("pk")
    year, week, _ = on.isocalendar()
    for user in secretaries:
        queue_email(
            kind=MAIL_KIND,
            to=user.email,
            template="governance/seats_digest",
            context={
                "first_name": user.first_name,
                "number": len(seats),
                "groups": group_by_status(seats),
                "site": settings.SITE_URL,
                "address": f"{settings.SITE_URL}{reverse('seat:index', query={'status': 'watch'})}",
            },
            key=f"{MAIL_KIND}:{year}-{week}:{user.pk}",
            not_before=timezone.make_aware(datetime.combine(on, EARLIEST_SEND_TIME)),
        )
    return len(secretaries)


def group_by_status(places: Sequence[SeatState]) -> list[tuple[SeatStatus, list[SeatState]]]:
    """Group seats by status, most urgent first, without empty groups."""
    groups = [
        (status, [place for place in places if place.status == status])
        for status in seat_status.STATUSES_NEEDING_ATTENTION
    ]
    return [(status, group) for status, group in groups if group]
