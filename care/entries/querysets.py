"""The base queryset of directory entries."""

from datetime import date
from typing import Self

from django.db import models
from django.db.models import Exists, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce

from care.page_urls import select_public_page
from cms.core.dated import today
from cms.core.querysets import BaseQuerySet


class EntryQuerySet(BaseQuerySet):
    def _facility_closed(self, on: date) -> Q:
        return Q(organisation__closed_on__lte=on)

    def with_closed_facility(self) -> Self:
        """Select the entries that are closed today because a facility they depend on is."""
        return self.filter(self._facility_closed(today()))

    def running(self, on: date | None = None) -> Self:
        """Select the entries, validated or not, that are open on a day: see Entry.closing_date."""
        on = on or today()
        return self.exclude(closed_on__lte=on).exclude(self._facility_closed(on))

    def validated(self) -> Self:
        """Select the entries that have a public page. A closed entry keeps one, to announce its closure."""
        return self.filter(validated_on__isnull=False)

    def public(self) -> Self:
        """Select the entries that the directories list: validated and not closed."""
        return self.validated().running()

    def confirmable(self) -> Self:
        """Select the public entries with no pending change, the only ones that can be confirmed."""
        changes = self.model._meta.get_field("changes").related_model
        return self.public().exclude(
            pk__in=changes.objects.filter(state__in=changes.PENDING_STATES).values("entry")
        )

    def with_last_confirmation(self) -> Self:
        """Annotate `known_on`: the date of the last confirmation, or the validation date if there is none.

        Unlike `confirmed_on`, it includes confirmations that the public site does not show yet.
        """
        return self.annotate(known_on=Coalesce(models.Max("confirmations__on"), "validated_on"))

    def with_announced_changes(self) -> Self:
        """Annotate what `Entry.change_notice` needs. The date of a closure waits for the staff's check."""
        changes = self.model._meta.get_field("changes").related_model
        pending = changes.objects.filter(entry=OuterRef("pk"), state__in=changes.PENDING_STATES)
        closures = pending.filter(field="closed_on").exclude(state=changes.State.PROPOSED).order_by("-pk")
        return self.annotate(
            is_changing=Exists(pending.filter(field__in=self.model.CRITICAL_FIELDS)),
            announced_closure=Subquery(closures.values("value")[:1]),
        )

    def with_public_page(self) -> Self:
        """Annotate `has_public_page`, which spares a query for each entry."""
        return self.annotate(has_public_page=Exists(select_public_page(self.model.PAGE_MODEL)))
