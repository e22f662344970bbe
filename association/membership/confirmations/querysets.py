"""Querysets for the yearly confirmation campaigns and their answers."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, Self

from django.db import models
from django.db.models import Case, Count, Max, OuterRef, Q, Subquery, Value, When
from django.db.models.functions import TruncDate

from association.membership.confirmations.rules import ConfirmationProgress
from association.membership.models.memberships import CollegePeriod
from cms.core.dated import today
from cms.core.querysets import BaseQuerySet

if TYPE_CHECKING:
    from association.organisations.models import Organisation


#: The answer still needs staff: its proposal is pending, or its remarks about people are not processed.
NEEDS_REVIEW = Q(proposal__state="waiting") | ~Q(remarks="") & Q(settled_at__isnull=True)


class CampaignQuerySet(models.QuerySet):
    def running(self) -> Self:
        """Return the campaigns that are neither closed nor past their deadline."""
        return self.filter(closed_on=None, due_on__gte=today())

    def with_review_count(self) -> Self:
        """Annotate `review_count`, the number of answers that still need staff."""
        pending = Q(confirmations__answered_at__isnull=False) & (
            Q(confirmations__proposal__state="waiting")
            | ~Q(confirmations__remarks="") & Q(confirmations__settled_at__isnull=True)
        )
        return self.annotate(review_count=Count("confirmations", filter=pending))


class ConfirmationQuerySet(BaseQuerySet):
    def with_progress(self) -> Self:
        """Annotate `progress`, a ConfirmationProgress value."""
        cases = [
            When(answered_at__isnull=True, then=Value(ConfirmationProgress.SILENT.value)),
            When(is_exact=True, then=Value(ConfirmationProgress.EXACT.value)),
            When(NEEDS_REVIEW, then=Value(ConfirmationProgress.TO_REVIEW.value)),
        ]
        return self.annotate(
            progress=Case(
                *cases, default=Value(ConfirmationProgress.REVIEWED.value), output_field=models.CharField()
            )
        )

    def to_review(self) -> Self:
        return self.filter(NEEDS_REVIEW, answered_at__isnull=False)

    def confirmed(self) -> Self:
        """Return the answers that need no review: confirmed as exact, or corrected and since reviewed."""
        return self.filter(answered_at__isnull=False).exclude(
            pk__in=self.model.objects.to_review().values("pk")
        )

    def with_college(self) -> Self:
        """Annotate `college_id` and `college_name`: the organisation's college when the campaign opened."""
        opened_on = OuterRef("campaign_opened_on")
        periods = CollegePeriod.objects.filter(
            Q(end_on=None) | Q(end_on__gt=opened_on), membership__organisation=OuterRef("organisation")
        )
        # An organisation that joined during the campaign has its first college.
        first_period = periods.order_by("start_on", "pk")
        return self.annotate(campaign_opened_on=TruncDate("campaign__opened_at")).annotate(
            college_id=Subquery(first_period.values("college")[:1]),
            college_name=Subquery(first_period.values("college__name")[:1]),
        )

    def get_last_confirmed_at(self, organisation: Organisation) -> datetime | None:
        """Return when the organisation last confirmed its data, or None if it never has."""
        confirmations = self.confirmed().filter(organisation=organisation)
        return confirmations.aggregate(last=Max("answered_at"))["last"]
