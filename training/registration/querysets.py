"""The queryset of the Registration model."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, Self

from django.db.models import Exists, OuterRef, Q
from django.utils import timezone

from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.querysets import BaseQuerySet
from training.registration.rules.lifecycle import State

if TYPE_CHECKING:
    from association.people.models import User


class RegistrationQuerySet(BaseQuerySet):
    def holding(self) -> Self:
        """Return the registrations that hold a seat."""
        return self.filter(state__in=State.holding())

    def not_withdrawn(self) -> Self:
        """Exclude cancelled and refused registrations."""
        return self.exclude(state__in=State.withdrawn())

    def visible_to(self, user: User) -> Self:
        """Return the user's own registrations, even those that an order put on a record of its own."""
        people = Person.objects.filter(user=user) | Person.objects.ordered_doubles_of(user)
        return self.filter(person__in=people.values("pk"))

    def awaiting_answer(self) -> Self:
        """Return the lines of orders for people who have a seat of their own, and have yet to answer."""
        own = self.model.objects.filter(
            session=OuterRef("session"), person=OuterRef("person"), state__in=State.upcoming()
        )
        return self.filter(Exists(own), order__isnull=False).exclude(ordered_state="")

    def without_claims(self) -> Self:
        """Leave out the lines of orders that only repeat a person's own registration, answered or not."""
        reasons = self.model.CancellationReason
        own = self.model.objects.filter(session=OuterRef("session"), person=OuterRef("person"))
        is_closed = Q(order__isnull=False, cancellation_reason__in=(reasons.DECLINED, reasons.WORK))
        has_own = Exists(own.exclude(state__in=State.withdrawn()))
        return self.exclude(cancellation_reason=reasons.DUPLICATE).exclude(is_closed & Q(has_own))

    def sent_by_organisations_of(self, user: User) -> Self:
        """Return the registrations, not erased, of the organisations that the user represents."""
        return self.filter(organisation__in=Organisation.objects.represented_by(user), person__isnull=False)

    def upcoming(self) -> Self:
        """Return the registrations that may still lead to attending a session that has not ended."""
        return self.filter(state__in=State.upcoming()).exclude(session__ends_at__lte=timezone.now())

    def past(self) -> Self:
        """Return the registrations that held a seat in a session that has ended."""
        return self.holding().filter(session__ends_at__lte=timezone.now())

    def needing_notification(self, now: datetime | None = None) -> Self:
        """Return the registrations that still await a notification, for sessions that have not ended."""
        return self.filter(needs_notification=True).exclude(session__ends_at__lte=now or timezone.now())

    def with_expired_offer(self, now: datetime | None = None) -> Self:
        """Return the registrations whose seat offer was not accepted in time."""
        return self.filter(state=State.OFFERED, offered_until__lte=now or timezone.now())
