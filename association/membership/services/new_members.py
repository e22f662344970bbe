"""The service that records a member together with its main representative."""

from __future__ import annotations

from datetime import date

from django.db import transaction

from association.membership.models import College, Membership
from association.membership.services import memberships
from association.membership.services.directors import designate_holder, get_posts
from association.organisations.models import Organisation
from association.people.models import Person, User
from association.people.services import affiliations
from cms.core.dated import today
from cms.core.french import UNKNOWN_DATE


@transaction.atomic
def add_member(
    *,
    organisation: Organisation,
    college: College,
    on: date,
    is_admitted: bool = True,
    decision: str = "",
    holder: Person | None = None,
    function: str = "",
    user: User | None = None,
) -> Membership:
    """Record a membership with its main representative, who gets a post there. No e-mail is sent.

    Args:
        on: The date of the application and, if `is_admitted`, of the admission.
        function: That of the holder in the organisation.

    Raises:
        BusinessRuleError: The organisation cannot apply, or the holder cannot be designated on that date.
    """
    membership = memberships.apply_for_membership(
        organisation=organisation, college=college, on=on, user=user
    )
    if holder:
        _ensure_post(holder, organisation, function, user)
        designate_holder(person=holder, organisation=organisation, on=on, user=user)
    if is_admitted:
        membership = memberships.admit(membership=membership, on=on, decision=decision, user=user)
    return membership


def _ensure_post(person: Person, organisation: Organisation, function: str, user: User | None) -> None:
    """Give a person a post in an organisation, with this function if there is one, unless they have it."""
    posts = get_posts(organisation, today()).filter(person=person)
    matching_posts = posts.filter(function__iexact=function) if function else posts
    if matching_posts.exists():
        return
    if untitled := posts.filter(function="").first():
        affiliations.change_affiliation(
            affiliation=untitled, on=untitled.start_on, function=function, user=user
        )
        return
    has_worked_there = person.affiliations.filter(organisation=organisation).exists()
    start_on = today() if has_worked_there else UNKNOWN_DATE
    affiliations.begin_affiliation(
        person=person, organisation=organisation, function=function, start_on=start_on, user=user
    )
