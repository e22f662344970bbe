"""The queryset for quotes and agreements."""

from __future__ import annotations

from typing import TYPE_CHECKING, Self

from django.db import models
from django.db.models import Q

from association.organisations.models import Organisation

if TYPE_CHECKING:
    from association.people.models import User


class BillingDocumentQuerySet(models.QuerySet):
    def visible_to(self, user: User) -> Self:
        """Return the user's documents and those of the organisations they represent today, sites included."""
        organisation_ids = Organisation.objects.visible_to(user).order_by().values("pk")
        return self.filter(Q(person__user=user) | Q(organisation__in=organisation_ids))
