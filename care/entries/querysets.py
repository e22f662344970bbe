"""The base queryset of directory entries."""

from datetime import date
from typing import Self

from django.db import models
from django.db.models import Q
from django.db.models.functions import Coalesce

from cms.core.dated import today


class EntryQuerySet(models.QuerySet):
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
