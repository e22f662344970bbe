"""Querysets of tumour boards and of their sessions."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Self

from dateutil.relativedelta import relativedelta
from django.db import models
from django.db.models import Q, QuerySet

from association.organisations.models import Organisation
from care.entries.querysets import EntryQuerySet
from cms.core.dated import active_on_q, today

if TYPE_CHECKING:
    from association.people.models import User


def get_managed_organisation_ids(user: User) -> QuerySet[Organisation, dict[str, int]]:
    """Return a subquery of the IDs of the organisations whose contact or representative the user is today."""
    is_current = active_on_q(start="directory_contacts__start_on", end="directory_contacts__end_on")
    as_contact = Organisation.objects.filter(
        is_current, directory_contacts__person__user=user, directory_contacts__person__departed_on=None
    )
    as_representative = Organisation.objects.get_represented_ids(user)
    condition = Q(pk__in=as_contact.values("pk")) | Q(pk__in=as_representative)
    return Organisation.objects.filter(condition).order_by().values("pk")


class BoardQuerySet(EntryQuerySet):
    def held_by(self, organisations: Iterable[int] | QuerySet) -> Self:
        """Select the boards organised by these organisations or their sites, or whose 3C is one of them."""
        return self.filter(
            Q(organisation__in=organisations)
            | Q(organisation__parent__in=organisations)
            | Q(centre__in=organisations)
        )

    def visible_to(self, user: User) -> Self:
        """Select the boards that a user manages in the member area, for an organisation or as coordinator."""
        return self.held_by(get_managed_organisation_ids(user)) | self.filter(
            coordinator__user=user, coordinator__departed_on=None
        )

    def outside_yearly_form(self) -> Self:
        """Select the boards that need their own reminder, because no yearly form is going to confirm them.

        A form has three months to be answered. Once it is, the next is expected within thirteen months.
        """
        reviews = self.model._meta.get_field("reviews").related_model.objects.filter(
            Q(requested_on__gt=today() - relativedelta(months=3))
            | Q(requested_on__gt=today() - relativedelta(months=13), answered_on__isnull=False)
        )
        return self.exclude(pk__in=reviews.values("board"))

    def involving(self, organisation: Organisation) -> Self:
        """Select the boards that an organisation is responsible for or co-organises."""
        shared = self.model.co_organisers.through.objects.filter(organisation=organisation)
        return self.held_by([organisation.pk]) | self.filter(pk__in=shared.values("tumorboard"))


class SessionQuerySet(models.QuerySet):
    def held(self) -> Self:
        """Select the sessions that take place: not cancelled, suspended or skipped for a public holiday."""
        return self.filter(state="planned", is_suspended=False)
