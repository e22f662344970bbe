"""Querysets for applications and online signatures."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Self

from django.db import models

from association.membership.joining.rules.applications import ApplicationState
from cms.core.querysets import BaseQuerySet

if TYPE_CHECKING:
    from association.people.models import User


class ApplicationQuerySet(models.QuerySet):
    def awaiting_review(self) -> Self:
        return self.filter(state=ApplicationState.RECEIVED)


class OnlineSignatureQuerySet(BaseQuerySet):
    def visible_to(self, user: User, on: date | None = None) -> Self:
        """Return the signatures of the organisations that the user represents on a date (default: today)."""
        signature = self.model._meta.get_field("signature").related_model
        membership = signature._meta.get_field("membership").related_model
        organisation = membership._meta.get_field("organisation").related_model
        represented = organisation.objects.represented_by(user, on).order_by().values("pk")
        return self.filter(signature__membership__organisation__in=represented)
