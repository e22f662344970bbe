"""The queryset of organisations. In every method, on=None means today."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Self

from django.db import models
from django.db.models import Exists, OuterRef, Q

from association.organisations.towns import find_town
from association.records.querysets import SearchTextQuerySet
from cms.core.dated import today

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


class OrganisationQuerySet(SearchTextQuerySet):
    def members(self, on: date | None = None) -> Self:
        """Return the organisations that are members on a date."""
        memberships = self.model._meta.get_field("memberships").related_model.objects
        return self.filter(Exists(memberships.active(on).filter(organisation=OuterRef("pk"))))

    def open(self, on: date | None = None) -> Self:
        """Return the organisations that are not closed on a date."""
        return self.filter(Q(closed_on=None) | Q(closed_on__gt=on or today()))

    def authorised(self, on: date | None = None) -> Self:
        """Return the organisations that are authorised to treat cancer, or associated, on a date.

        An active licence decides. If an organisation has no licence on record, its cancer_status is used
        instead, which is undated and so applies to every date. Associated facilities hold no licence, so they
        are always selected by cancer_status.
        """
        licences = self.model._meta.get_field("licences").related_model.objects
        status = self.model.CancerStatus
        return self.filter(
            Exists(licences.active(on).filter(organisation=OuterRef("pk")))
            | Q(cancer_status=status.ASSOCIATED)
            | Q(cancer_status=status.AUTHORISED) & ~Exists(licences.filter(organisation=OuterRef("pk")))
        )

    def get_represented_ids(self, user: AbstractUser, on: date | None = None) -> models.QuerySet:
        """Return a subquery of the IDs of the organisations that a user represents on a date.

        Embed this rather than represented_by(): Django copies a subquery at each level of nesting, which
        takes longer than running it.
        """
        representatives = self.model._meta.get_field("representatives").related_model.objects
        return representatives.authorised(on).filter(person__user=user).order_by().values("organisation")

    def represented_by(self, user: AbstractUser, on: date | None = None) -> Self:
        """Return the organisations that a user represents on a date, as main or deputy representative."""
        return self.filter(pk__in=self.get_represented_ids(user, on))

    def visible_to(self, user: AbstractUser, on: date | None = None) -> Self:
        """Return what a representative sees in Mon espace: their organisations and their open sites."""
        represented_ids = self.get_represented_ids(user, on)
        return self.filter(Q(pk__in=represented_ids) | Q(parent__in=represented_ids, closed_on=None))

    def without_map_position(self) -> Self:
        """Return the organisations that have neither coordinates nor a recognised town."""
        rows = self.filter(latitude=None).values_list("pk", "postcode", "city", "department")
        return self.filter(pk__in=[pk for pk, *town in rows if find_town(*town) is None])
