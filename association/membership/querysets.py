"""Querysets for memberships and colleges. In every method, `on=None` means today."""

from datetime import date
from typing import TYPE_CHECKING, Self, TypedDict

from django.db import models
from django.db.models import Case, Exists, F, OuterRef, Q, Subquery, Value, When

from association.membership.rules.lifecycle import ENDING_EVENTS, EventKind, Status
from cms.core.dated import active_on_q, today
from cms.core.querysets import BaseQuerySet

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

    from association.membership.models import Membership


class CollegeAnnotations(TypedDict):
    college_id: int | None
    college_name: str | None
    college_short_name: str | None
    college_order: int | None


class MembershipQuerySet(BaseQuerySet):
    def active(self, on: date | None = None) -> Self:
        """Return the full members on a date: admitted, with the texts signed, neither suspended nor ended.

        If the records of two members were merged since that date, only the membership that ended last counts.
        """
        on = on or today()
        last_suspension = (
            self.model._meta.get_field("events")
            .related_model.objects.filter(
                membership=OuterRef("pk"),
                kind__in=[EventKind.SUSPENSION, EventKind.REINSTATEMENT],
                on__lte=on,
            )
            .order_by("-on", "-id")
            .values("kind")[:1]
        )
        is_running = active_on_q(on, start="active_from", end="ended_on")
        running = self.filter(is_running)
        if on < today():
            same = self.model._base_manager.filter(is_running, organisation=OuterRef("organisation"))
            latest = same.order_by(F("ended_on").desc(nulls_first=True), "-pk").values("pk")[:1]
            running = running.filter(pk=Subquery(latest))
        return running.annotate(_last_suspension=Subquery(last_suspension)).filter(
            Q(_last_suspension__isnull=True) | Q(_last_suspension=EventKind.REINSTATEMENT)
        )

    def open(self) -> Self:
        """Return the memberships that have not ended: candidate, admitted, active or suspended."""
        return self.filter(status__in=Status.open())

    def with_status(self, on: date | None = None) -> Self:
        """Annotate `status_on`, the status on a date, which is None before the application.

        This is the SQL equivalent of the rule in `rules.lifecycle`. Without a date, the stored status is
        used.
        """
        if on is None:
            return self.annotate(status_on=F("status"))
        past_events = self.model._meta.get_field("events").related_model.objects.filter(
            membership=OuterRef("pk"), on__lte=on
        )
        suspension_events = past_events.filter(kind__in=[EventKind.SUSPENSION, EventKind.REINSTATEMENT])
        ending = past_events.filter(kind__in=ENDING_EVENTS).order_by("on", "id").values("kind")[:1]
        return self.annotate(
            _ending=Subquery(ending),
            _switch=Subquery(suspension_events.order_by("-on", "-id").values("kind")[:1]),
            status_on=Case(
                When(~Exists(past_events), then=Value(None)),
                *[When(_ending=kind, then=Value(status)) for kind, status in ENDING_EVENTS.items()],
                When(~Exists(past_events.filter(kind=EventKind.ADMISSION)), then=Value(Status.CANDIDATE)),
                When(Q(active_from=None) | Q(active_from__gt=on), then=Value(Status.ADMITTED)),
                When(_switch=EventKind.SUSPENSION, then=Value(Status.SUSPENDED)),
                default=Value(Status.ACTIVE),
                output_field=models.CharField(),
            ),
        )

    def with_college(
        self, on: date | None = None
    ) -> MembershipQuerySet[WithAnnotations[Membership, CollegeAnnotations]]:
        """Annotate `college_id`, `college_name`, `college_short_name` and `college_order` for a date.

        They are None if the membership has no college on that date.
        """
        periods = self.model._meta.get_field("college_periods").related_model.objects.filter(
            active_on_q(on or today()), membership=OuterRef("pk")
        )
        return self.annotate(
            college_id=Subquery(periods.values("college")[:1]),
            college_name=Subquery(periods.values("college__name")[:1]),
            college_short_name=Subquery(periods.values("college__short_name")[:1]),
            college_order=Subquery(periods.values("college__order")[:1]),
        )


class CollegeQuerySet(BaseQuerySet):
    def with_member_count(self, on: date | None = None) -> Self:
        """Annotate `member_count`, the number of active members of the college on a date."""
        on = on or today()
        period_model = self.model._meta.get_field("periods").related_model
        membership_model = period_model._meta.get_field("membership").related_model
        counts = (
            period_model.objects.active(on)
            .filter(college=OuterRef("pk"), membership__in=membership_model.objects.active(on).values("pk"))
            .order_by()
            .values("college")
            .annotate(total=models.Count("pk"))
            .values("total")
        )
        return self.annotate(member_count=models.functions.Coalesce(Subquery(counts), 0))
