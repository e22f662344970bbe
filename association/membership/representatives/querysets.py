"""The queryset of representatives. In every method, `on=None` means today."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Self

from django.db.models import Exists, OuterRef, Q

from cms.core.dated import DatedQuerySet, active_on_q

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person


#: What is wrong with a representative when each annotation of `with_contact()` is false.
CONTACT_PROBLEMS = {"has_email": "Sans adresse e-mail", "is_affiliated": "N’y exerce pas"}
#: The same annotations, by the code that a condition gives to the problem.
PROBLEM_ANNOTATIONS = {"no_email": "has_email", "no_post": "is_affiliated"}


class RepresentativeQuerySet(DatedQuerySet):
    def authorised(self, on: date | None = None) -> Self:
        """Filter on those who may act, read and receive e-mail for their organisation on a date.

        The representatives of a candidate are excluded, because anybody can apply in the name of a hospital.
        """
        memberships = self.model._meta.get_field("organisation").related_model._meta.get_field("memberships")
        model = memberships.related_model
        applying = model.objects.filter(organisation=OuterRef("organisation"), status=model.Status.CANDIDATE)
        return self.active(on).exclude(Exists(applying))

    def of(self, organisation: Organisation | int) -> Self:
        return self.filter(organisation=organisation)

    def for_person(self, person: Person | int) -> Self:
        return self.filter(person=person)

    def with_problem(self, problem: str, on: date | None = None) -> Self:
        """Filter to the terms that have a problem, given as a key of PROBLEM_ANNOTATIONS."""
        return self.with_contact(on).filter(Q((PROBLEM_ANNOTATIONS[problem], False)))

    def with_contact(self, on: date | None = None) -> Self:
        """Annotate `has_email`, and `is_affiliated` (with the organisation or one of its sites)."""
        person = self.model._meta.get_field("person").related_model
        affiliations = person._meta.get_field("affiliations").related_model.objects.filter(active_on_q(on))
        emails = person._meta.get_field("emails").related_model.objects
        at_organisation = Q(organisation=OuterRef("organisation")) | Q(
            organisation__parent=OuterRef("organisation")
        )
        return self.annotate(
            is_affiliated=Exists(affiliations.filter(at_organisation, person=OuterRef("person"))),
            has_email=Exists(emails.filter(person=OuterRef("person"))),
        )
