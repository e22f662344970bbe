"""The queryset for the changes that members propose to their own data."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Self

from cms.core.querysets import BaseQuerySet

if TYPE_CHECKING:
    from association.people.models import User


class ProposalQuerySet(BaseQuerySet):
    def waiting(self) -> Self:
        return self.filter(state=self.model.State.WAITING)

    def visible_to(self, user: User, on: date | None = None) -> Self:
        """Return the proposals for the organisations that the user can see on a date (today by default)."""
        organisations = self.model._meta.get_field("organisation").related_model.objects
        return self.filter(organisation__in=organisations.visible_to(user, on).order_by().values("pk"))
