"""Sending again the e-mail that tells where a registration stands."""

from datetime import date
from typing import Any

from django.utils import timezone

from association.involvements.resending import Resend
from association.people.models import Person
from training.catalogue.event_access import MANAGE_EVENTS
from training.registration.models import Registration
from training.registration.services import notifications


class ResendRegistration(Resend[Registration]):
    subject = "l’e-mail de son inscription"
    send_permissions = ("registration.change_registration", MANAGE_EVENTS)

    def is_awaited(self, row: Registration) -> bool:
        return not row.session.cancelled_on

    def get_last_day(self, row: Registration) -> date | None:
        ends_at = row.session.ends_at
        return timezone.localdate(ends_at) if ends_at else None

    def send(self, row: Registration, person: Person, user: Any) -> None:
        if row.needs_notification:
            notifications.notify(row.pk)
        else:
            template = "called" if row.offered_to_all_at else row.state
            notifications.send_registration_email(row, template, row.change_count)
