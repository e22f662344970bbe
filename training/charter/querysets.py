"""The querysets of the charter app. In every method, on=None means today."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, Self

from django.db import models
from django.db.models import Exists, OuterRef

from cms.core.dated import DatedQuerySet, today
from cms.core.querysets import BaseQuerySet
from training.catalogue.public_courses import charter_in_force
from training.charter.rules.lifecycle import CharterState

if TYPE_CHECKING:
    from training.charter.models.limits import IndependenceThresholds
    from training.charter.models.texts import CharterText


class CharterTextQuerySet(models.QuerySet["CharterText"]):
    def adopted(self, on: date | None = None) -> Self:
        return self.filter(adopted_on__lte=on or today())

    def in_force(self, on: date | None = None) -> CharterText | None:
        """Return the version of the text in force on a date, or None."""
        return self.adopted(on).order_by("-adopted_on").first()


class FunderQuerySet(BaseQuerySet):
    def with_signature(self, text: CharterText | None) -> Self:
        """Annotate `signed`: whether the funder has signed this version of the charter text."""
        signatures = self.model._meta.get_field("signatures").related_model.objects
        return self.annotate(signed=Exists(signatures.filter(funder=OuterRef("pk"), text=text)))


class FundingCharterQuerySet(models.QuerySet):
    def in_force(self, on: date | None = None) -> Self:
        """Filter to the charters that make their course public on a date."""
        return self.filter(charter_in_force(on))

    def in_public_register(self) -> Self:
        """Filter to the charters in the public register: those that are or were published."""
        return self.filter(state__in=CharterState.public_states(), published_at__isnull=False)


class ThresholdsQuerySet(models.QuerySet["IndependenceThresholds"]):
    def in_force(self, on: date | None = None) -> IndependenceThresholds:
        """Return the board's thresholds on a date, or else an unsaved instance without limits."""
        return self.filter(start_on__lte=on or today()).order_by("-start_on").first() or self.model()


class LegalFigureQuerySet(DatedQuerySet):
    def get_values_by_use(self, on: date | None = None) -> dict[str, Decimal]:
        """Return {use: value} for the figures used in checks on a date, omitting display-only ones."""
        rows = self.active(on).filter(in_use=True).exclude(use="shown")
        return dict(rows.order_by("start_on").values_list("use", "value"))
