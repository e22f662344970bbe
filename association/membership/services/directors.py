"""Who directs an organisation, and the services that hand its representation and its mailbox over."""

from __future__ import annotations

import re
from datetime import date

from django.db import transaction
from django.db.models import Q, QuerySet

from association.membership.representatives.models import Representative
from association.membership.representatives.services import representatives
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person, PersonEmail, User
from association.people.services.account_detaching import release_mailbox
from association.people.services.emails import add_email, set_preferred_email
from association.people.services.new_people import STAFF_ENTRY_SOURCE
from cms.core.dated import ends_after_q, today
from cms.core.errors import BusinessRuleError
from cms.core.french import elide

#: The start of a function that the head may have, such as « Directeur délégué » or « Présidente ».
HEAD_FUNCTION = re.compile(r"direct|pr[ée]sident|g[ée]rant", re.IGNORECASE)


def get_posts(organisation: Organisation, on: date) -> QuerySet[Affiliation]:
    """Return the posts at an organisation or at one of its sites that have not ended on a date."""
    return Affiliation.objects.filter(
        Q(organisation=organisation) | Q(organisation__parent=organisation), ends_after_q(on)
    )


def get_holder(organisation: Organisation, on: date | None = None) -> Person | None:
    """Return the main representative of an organisation on a date, today by default."""
    term = Representative.objects.active(on).of(organisation).filter(kind=Representative.Kind.HOLDER).first()
    return term.person if term else None


def get_possible_predecessors(organisation: Organisation) -> QuerySet[Person]:
    """Return the people who work at an organisation or represent it today."""
    posts = get_posts(organisation, today())
    terms = organisation.representatives.active()
    return Person.objects.filter(Q(pk__in=posts.values("person")) | Q(pk__in=terms.values("person")))


def guess_director(organisation: Organisation) -> Person | None:
    """Return the director. Of several, it is the main representative, or else the longest in post.

    If no function says who it is, as after an import, it is the main representative, unless their post is
    plainly another one: the post of a predecessor ends, and a doctor who represents a hospital keeps theirs.
    """
    current = organisation.affiliations.filter(ends_after_q(today()))
    posts = current.select_related("person").order_by("start_on", "pk")
    directors = [post.person for post in posts if post.is_director]
    holder = get_holder(organisation)
    if directors:
        return holder if holder in directors else directors[0]
    functions = [post.function for post in posts if post.person == holder and post.function]
    may_be_head = not functions or any(HEAD_FUNCTION.match(function) for function in functions)
    return holder if may_be_head else None


def check_succession(
    organisation: Organisation, director: Person, predecessor: Person | None, on: date
) -> None:
    """Raise BusinessRuleError unless the predecessor is somebody else, there today and by that date."""
    director.check_not_departed()
    if predecessor is None:
        return
    if director == predecessor:
        raise BusinessRuleError(
            f"{director} ne peut pas se succéder : choisissez deux personnes différentes."
        )
    if not get_possible_predecessors(organisation).contains(predecessor):
        raise BusinessRuleError(f"{predecessor} n’a plus de poste ni de mandat dans cette organisation.")
    first_post = get_posts(organisation, on).filter(person=predecessor).order_by("start_on").first()
    if first_post and on < first_post.start_on:
        raise BusinessRuleError(
            f"Le poste {elide('de', predecessor)} commence le {first_post.start_on:%d/%m/%Y} : "
            "choisissez une date ultérieure."
        )


def designate_holder(*, person: Person, organisation: Organisation, on: date, user: User | None) -> None:
    """Make a person the main representative from a date, in place of any other. Nobody is told."""
    if get_holder(organisation, max(on, today())) == person:
        return
    term = representatives.designate(
        organisation=organisation,
        person=person,
        kind=Representative.Kind.HOLDER,
        start_on=on,
        replace=True,
        user=user,
    )
    representatives.after_change(term, user)


@transaction.atomic
def hand_over_representation(
    *, organisation: Organisation, director: Person, predecessor: Person | None, on: date, user: User | None
) -> None:
    """End the predecessor's terms and make the director the main representative. One e-mail tells both."""
    with representatives.notify_changes(organisation):
        if predecessor:
            representatives.end_all(organisation=organisation, person=predecessor, on=on, user=user)
        designate_holder(person=director, organisation=organisation, on=on, user=user)


def get_passing_addresses(predecessor: Person, director: Person, inherited_email: str) -> list[str]:
    """Return the predecessor's addresses that pass: the inherited one, and those that both already have."""
    wanted = [inherited_email, *director.emails.trusted().values_list("address", flat=True)]
    return list(predecessor.emails.filter(address__in=wanted).values_list("address", flat=True))


@transaction.atomic
def pass_mailbox(
    *, address: str, former: Person, reader: Person, is_preferred: bool, user: User | None
) -> PersonEmail:
    """Move an address, such as « direction@… », to whoever now reads it. See `release_mailbox()`."""
    release_mailbox(person=former, address=address, user=user)
    email = reader.emails.filter(address=address).first()
    email = email or add_email(person=reader, address=address, source=STAFF_ENTRY_SOURCE, user=user)
    if is_preferred and not email.preferred:
        set_preferred_email(email=email, user=user)
    return email


def get_other_represented(person: Person, organisation: Organisation) -> QuerySet[Organisation]:
    """Return the other organisations that a person represents today."""
    terms = Representative.objects.active().for_person(person).exclude(organisation=organisation)
    return Organisation.objects.filter(pk__in=terms.values("organisation"))
