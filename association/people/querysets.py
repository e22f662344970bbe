"""The querysets for people and their e-mail addresses. `on=None` means today."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Self

from django.db.models import Exists, OuterRef, Q, Subquery

from association.records.querysets import SearchTextQuerySet
from cms.core.cleaners import canonical_email
from cms.core.dated import active_on_q
from cms.core.locks import lock_record
from cms.core.querysets import BaseQuerySet

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User


class PersonQuerySet(SearchTextQuerySet):
    def known(self, on: date | None = None) -> Self:
        """Filter to people who were recorded by a date, or who had an affiliation that started by then."""
        if on is None:
            return self
        affiliations = self.model._meta.get_field("affiliations").related_model.objects
        has_started = Exists(affiliations.filter(start_on__lte=on, person=OuterRef("pk")))
        return self.filter(Q(created_at__date__lte=on) | has_started)

    def locked(self: PersonQuerySet[Person], person: Person) -> Person:
        """Reload a person and lock the row until the end of the transaction.

        Raises:
            BusinessRuleError: The person has just been erased or merged. Continuing would write their data
                back.
        """
        message = "Cette fiche vient d’être effacée ou fusionnée."
        return lock_record(person, self.not_erased(), full=True, if_missing=message)

    def not_erased(self) -> Self:
        """Exclude anonymised records, which exist only because retained rows refer to them."""
        return self.exclude(source=self.model.ERASED)

    def general_public(self) -> Self:
        """Filter to the people known only through an event for the general public, who are soon erased."""
        return self.filter(source=self.model.GENERAL_PUBLIC, user=None, affiliations=None)

    def in_address_book(self) -> Self:
        return self.exclude(pk__in=self.model.objects.general_public().values("pk"))

    def working_at(self, organisation: Organisation, on: date | None = None) -> Self:
        """Filter to people affiliated with an organisation, or with one of its sites, on a date."""
        affiliations = self.model._meta.get_field("affiliations").related_model.objects
        at_organisation = Q(organisation=organisation) | Q(organisation__parent=organisation)
        return self.filter(
            Exists(affiliations.filter(active_on_q(on), at_organisation, person=OuterRef("pk")))
        )

    def with_main_affiliation(self, on: date | None = None) -> Self:
        """Annotate `main_function` and `main_organisation` (a name) from the main affiliation on a date."""
        affiliations = self.model._meta.get_field("affiliations").related_model.objects
        current = affiliations.filter(active_on_q(on), person=OuterRef("pk")).order_by("-main", "-start_on")
        return self.annotate(
            main_function=Subquery(current.values("function")[:1]),
            main_organisation=Subquery(current.values("organisation__display_name")[:1]),
        )

    def with_email(self, address: str) -> Self:
        """Filter to people who have this e-mail address, ignoring case. Only trusted addresses count."""
        addresses = self.model._meta.get_field("emails").related_model.objects.trusted()
        return self.filter(pk__in=addresses.filter(address=canonical_email(address)).values("person"))

    def ordered_doubles_of(self, user: User) -> Self:
        """Filter to the records that others created with the name and a verified address of an account.

        They have no account, and their e-mails go to that address, so its reader already has their links.
        """
        email_model = self.model._meta.get_field("emails").related_model
        verified = email_model.objects.filter(person__user=user, verified_at__isnull=False)
        given = email_model.objects.trusted().filter(
            address__in=verified.values("address"),
            source=email_model.FROM_TRAINING,
            verified_at=None,
            preferred=True,
        )
        own_name = self.model.objects.filter(user=user).values("name_key")
        return self.filter(pk__in=given.values("person"), name_key__in=own_name, user=None)


class PersonEmailQuerySet(BaseQuerySet):
    def trusted(self) -> Self:
        """Filter to the addresses that can be used to identify their owner.

        This excludes addresses that people entered themselves and have not verified yet. It also excludes
        unverified ones supplied by a member or an applicant, once the person has a more reliable address.
        """
        from_third_party = Q(source__in=self.model.THIRD_PARTY_SOURCES, verified_at=None)
        reliable = self.model.objects.reliable().filter(person=OuterRef("person"))
        return self.excluding_pending().exclude(from_third_party & Exists(reliable))

    def reliable(self) -> Self:
        """Filter to verified addresses, and those not supplied by their owner, a member or an applicant."""
        return self.excluding_pending().exclude(source__in=self.model.THIRD_PARTY_SOURCES, verified_at=None)

    def excluding_pending(self) -> Self:
        """Exclude the addresses that people entered themselves and have not verified yet."""
        return self.exclude(source=self.model.FROM_SPACE, verified_at=None)

    def in_use(self) -> Self:
        """Filter to the trusted or preferred addresses, which a newly added address does not supersede."""
        return self.trusted() | self.filter(preferred=True)
