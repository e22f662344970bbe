"""The queryset of the Registration model."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, Self

from django.db import models
from django.utils import timezone

from training.registration.rules.lifecycle import State

if TYPE_CHECKING:
    from association.people.models import User


class RegistrationQuerySet(models.QuerySet):
    def holding(self) -> Self:
        """Return the registrations that hold a seat."""
        return self.filter(state__in=State.holding())

    def not_withdrawn(self) -> Self:
        """Exclude cancelled and refused registrations."""
        return self.exclude(state__in=State.withdrawn())

    def visible_to(self, user: User) -> Self:
        """Return the user's own registrations."""
        return self.filter(person__user=user)

    def needing_notification(self, now: datetime | None = None) -> Self:
        """Return the registrations that still await a notification, for sessions that have not ended."""
        return self.filter(needs_notification=True).exclude(session__ends_at__lte=now or timezone.now())

    def with_expired_offer(self, now: datetime | None = None) -> Self:
        """Return the registrations whose seat offer was not accepted in time."""
        return self.filter(state=State.OFFERED, offered_until__lte=now or timezone.now())
