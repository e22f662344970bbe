"""Services for the events that change several records of a member: a new director, and a merger."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, QuerySet

from association.membership.models import Membership
from association.membership.representatives.models import Representative
from association.membership.representatives.services import representatives
from association.membership.services import memberships
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person
from association.people.services import affiliations
from association.records.names import normalize_for_search
from cms.core import audit
from cms.core.dated import ends_after_q, today
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User

DIRECTOR_TITLES = {"directeur", "directrice", "direction"}
MAX_FUNCTION_LENGTH = Affiliation._meta.get_field("function").max_length


def get_posts(organisation: Organisation, on: date) -> QuerySet[Affiliation]:
    """Return the posts at an organisation or at one of its sites that have not ended on a date."""
    return Affiliation.objects.filter(
        Q(organisation=organisation) | Q(organisation__parent=organisation), ends_after_q(on)
    )


def get_holder(organisation: Organisation, on: date | None = None) -> Person | None:
    """Return the main representative of an organisation on a date, today by default."""
    term = Representative.objects.active(on).of(organisation).filter(kind=Representative.Kind.HOLDER).first()
    return term.person if term else None


def is_director(post: Affiliation) -> bool:
    """Return whether a post is that of the head, such as « directeur » or « directrice générale »."""
    words = set(normalize_for_search(post.function).split())
    return bool(words & DIRECTOR_TITLES) and words <= DIRECTOR_TITLES | {"general", "generale"}


def guess_director(organisation: Organisation) -> Person | None:
    """Return the director. Of several, it is the main representative, or else the longest in post."""
    posts = organisation.affiliations.filter(ends_after_q(today())).select_related("person")
    directors = [post.person for post in posts.order_by("start_on", "pk") if is_director(post)]
    holder = get_holder(organisation)
    return holder if holder in directors else next(iter(directors), None)


@transaction.atomic
def change_director(
    *,
    membership: Membership,
    person: Person,
    function: str,
    on: date,
    predecessor: Person | None = None,
    becomes_holder: bool = False,
    replace_email: bool = False,
    user: User | None = None,
) -> None:
    """Give a person the post of director from a date, and end the predecessor's posts and terms there.

    Args:
        becomes_holder: Whether the director also replaces the main representative, whoever that is.
        replace_email: Whether the director's e-mail address replaces the predecessor's in the member's
            contact details. These have no dates, so they change at once.

    Raises:
        BusinessRuleError: The director is the predecessor or already has this post, the predecessor's post
            starts on that date or later, or the terms of the representatives would overlap.
    """
    membership = memberships.lock_membership(membership)
    memberships.check_no_end_date(membership)
    organisation = membership.organisation
    if person == predecessor:
        raise BusinessRuleError(f"{person} ne peut pas se succéder : choisissez deux personnes différentes.")
    # A person who was just created with this workplace already has a post there, without a function.
    untitled_post = person.affiliations.open().filter(organisation=organisation, function="").first()
    if untitled_post:
        affiliations.change_affiliation(affiliation=untitled_post, on=on, function=function, user=user)
    else:
        affiliations.begin_affiliation(
            person=person, organisation=organisation, function=function, start_on=on, main=True, user=user
        )
    with representatives.notify_changes(organisation):
        if predecessor:
            for post in get_posts(organisation, on).filter(person=predecessor):
                affiliations.end_affiliation(affiliation=post, on=on, user=user)
            representatives.end_all(organisation=organisation, person=predecessor, on=on, user=user)
        if becomes_holder and get_holder(organisation, on) != person:
            term = representatives.designate(
                organisation=organisation,
                person=person,
                kind=Representative.Kind.HOLDER,
                start_on=on,
                replace=True,
                user=user,
            )
            representatives.after_change(term, user)
    if predecessor and replace_email:
        _replace_emails(organisation, predecessor, person.preferred_email or "", user)
    changes: dict[str, list] = {"on": [None, on]}
    audit.record(membership, "membership.change_director", user=user, changes=changes)


def _replace_emails(organisation: Organisation, predecessor: Person, address: str, user: User | None) -> None:
    for former in predecessor.emails.values_list("address", flat=True):
        organisation.contacts.filter(email__iexact=former).update(email=address)
        if organisation.email.lower() == former:
            audit.record(organisation, "wagtail.edit", user=user, changes={"email": [former, address]})
            organisation.email = address
            organisation.save(update_fields=["email", "updated_at"])


@transaction.atomic
def record_merger(
    *,
    membership: Membership,
    into: Organisation,
    on: date,
    reason: str = "",
    close: bool = False,
    user: User | None = None,
) -> None:
    """End the membership of an absorbed organisation, and move its people and its sites to `into`.

    The posts move on the date of the merger. The sites move at once, because that link has no dates.

    Args:
        close: Whether the absorbed organisation closes on that date, which ends its directory entries.

    Raises:
        BusinessRuleError: `into` is closed or cannot take the sites, or memberships.merge() fails.
    """
    organisation = memberships.merge(
        membership=membership, into=into, on=on, reason=reason, user=user
    ).organisation
    sites = list(organisation.sites.all())
    if into.closed_on and into.closed_on <= on:
        raise BusinessRuleError(f"« {into} » est fermée depuis le {into.closed_on:%d/%m/%Y}.")
    if sites and into.kind != Organisation.Kind.LEGAL_ENTITY:
        raise BusinessRuleError(
            f"« {into} » ne peut pas reprendre de sites : choisissez une entité juridique."
        )
    for post in organisation.affiliations.filter(ends_after_q(on)).select_related("person"):
        _move_post(post, into, on, user)
    for site in sites:
        site.parent = into
        site.save(update_fields=["parent", "updated_at"])
        audit.record(site, "wagtail.edit", user=user, changes={"parent": [str(organisation), str(into)]})
    if close and not organisation.closed_on:
        organisation.closed_on = on
        organisation.save(update_fields=["closed_on", "updated_at"])
        audit.record(organisation, "wagtail.edit", user=user, changes={"closed_on": [None, on]})


def _move_post(post: Affiliation, into: Organisation, on: date, user: User | None) -> None:
    """Continue a post at another organisation from a date, unless the person already has it there.

    The director of the absorbed organisation does not become that of the other: the function says so.
    """
    start_on = max(on, post.start_on)
    person = post.person
    function = post.function
    posts_there = person.affiliations.filter(ends_after_q(start_on), organisation=into)
    if is_director(post):
        former = f"Ancienne direction – {post.organisation}"[:MAX_FUNCTION_LENGTH]
        function = next((other.function for other in posts_there if is_director(other)), former)
    if post.start_on < on:
        affiliations.end_affiliation(affiliation=post, on=on, user=user)
    else:
        post.delete()
    existing = posts_there.filter(function=function).first()
    if existing is None:
        details = {
            name: getattr(post, name) for name in ("service", "practice_mode", "main", "end_on", "source")
        }
        affiliations.begin_affiliation(
            person=person, organisation=into, function=function, start_on=start_on, user=user, **details
        )
    elif post.main and post.end_on is None and existing.end_on is None:
        affiliations.set_main_affiliation(affiliation=existing, user=user)
