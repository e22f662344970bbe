"""Querysets of tumour boards and of their sessions."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Self

from dateutil.relativedelta import relativedelta
from django.db import models
from django.db.models import ExpressionWrapper, Q, QuerySet

from association.organisations.models import Organisation, TumourSite
from care.boards.rules.sites import EVERY_ORGAN, NOT_ORGANS, Dedication
from care.entries.querysets import EntryQuerySet
from cms.core.dated import active_on_q, today
from cms.core.querysets import BaseQuerySet

if TYPE_CHECKING:
    from association.people.models import User

#: Matches the boards that discuss only children. Others may list paediatrics among their tumour sites.
FOR_CHILDREN = Q(dedicated_to=Dedication.CHILDREN) | Q(kind="pediatrique")
FOR_ONE_AGE = FOR_CHILDREN | Q(dedicated_to__in=(Dedication.ELDERLY, Dedication.YOUNG))
FOR_RARE_CANCERS = Q(dedicated_to=Dedication.RARE) | Q(kind="rares")
#: Matches the boards that exist for one situation. An organ's ordinary board may also list it as a site.
FOR_ONE_SITUATION = FOR_ONE_AGE | FOR_RARE_CANCERS


def get_managed_organisation_ids(user: User) -> QuerySet[Organisation, Mapping[str, object]]:
    """Return a subquery of the IDs of the organisations whose contact or representative the user is today."""
    is_current = active_on_q(start="directory_contacts__start_on", end="directory_contacts__end_on")
    as_contact = Organisation.objects.filter(
        is_current, directory_contacts__person__user=user, directory_contacts__person__departed_on=None
    )
    as_representative = Organisation.objects.get_represented_ids(user)
    condition = Q(pk__in=as_contact.values("pk")) | Q(pk__in=as_representative)
    return Organisation.objects.filter(condition).order_by().values("pk")


class BoardQuerySet(EntryQuerySet):
    def _names_site(self, code: str) -> Q:
        links = self.model.sites.through.objects.filter(tumoursite__code=code)
        return Q(pk__in=links.values("tumorboard"))

    def _is_general(self) -> Q:
        return self._names_site(EVERY_ORGAN) & ~self._names_site("pediatrie") & ~FOR_ONE_SITUATION

    def general(self) -> Self:
        """Select the boards that discuss every organ, and are not reserved for some patients."""
        return self.filter(self._is_general())

    def with_is_general(self) -> Self:
        """Annotate `is_general`, which is true of the boards of general()."""
        return self.annotate(is_general=ExpressionWrapper(self._is_general(), models.BooleanField()))

    def for_tumour_sites(self, *sites: TumourSite) -> Self:
        """Select the boards that name one of these tumour sites and, if one is an organ, the general ones."""
        links = self.model.sites.through.objects.filter(tumoursite__in=sites)
        condition = Q(pk__in=links.values("tumorboard"))
        if any(site.code not in NOT_ORGANS for site in sites):
            condition |= self._is_general()
        return self.filter(condition)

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


class SessionQuerySet(BaseQuerySet):
    def with_substitutes(self) -> Self:
        """Load the boards that take over cases, with their announced closures."""
        boards = self.model._meta.get_field("substitute_board").related_model.objects
        substitutes = boards.with_announced_changes().select_related("organisation")
        return self.prefetch_related(models.Prefetch("substitute_board", substitutes))

    def held(self) -> Self:
        """Select the sessions that take place: not cancelled, suspended or skipped for a public holiday."""
        return self.filter(state="planned", is_suspended=False)
