"""Services for the events that change several records of a member: its arrival, a new director, a merger."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q, QuerySet

from association.membership.models import College, Membership
from association.membership.representatives.models import Representative
from association.membership.representatives.services import representatives
from association.membership.services import memberships
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person
from association.people.services import affiliations
from association.people.services.account_detaching import release_mailbox
from association.people.services.emails import add_email, set_preferred_email
from association.people.services.new_people import STAFF_ENTRY_SOURCE
from association.records.names import normalize_for_search
from cms.core import audit
from cms.core.dated import ends_after_q, today
from cms.core.errors import BusinessRuleError
from cms.core.french import UNKNOWN_DATE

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


def get_possible_predecessors(organisation: Organisation) -> QuerySet[Person]:
    """Return the people who work at an organisation or represent it today."""
    posts = get_posts(organisation, today())
    terms = organisation.representatives.active()
    return Person.objects.filter(Q(pk__in=posts.values("person")) | Q(pk__in=terms.values("person")))


def guess_director(organisation: Organisation) -> Person | None:
    """Return the director. Of several, it is the main representative, or else the longest in post.

    If no function says who it is, as after an import, it is the main representative.
    """
    posts = organisation.affiliations.filter(ends_after_q(today())).select_related("person")
    directors = [post.person for post in posts.order_by("start_on", "pk") if is_director(post)]
    holder = get_holder(organisation)
    return holder if holder in directors else next(iter(directors), holder)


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
        if get_holder(organisation) != holder:
            _designate_holder(holder, organisation, on, user)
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


def _designate_holder(person: Person, organisation: Organisation, on: date, user: User | None) -> None:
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
def change_director(
    *,
    membership: Membership,
    person: Person,
    function: str,
    on: date,
    predecessor: Person | None = None,
    becomes_holder: bool = False,
    replace_email: bool = False,
    inherited_email: str = "",
    user: User | None = None,
) -> None:
    """Give a person the post of director from a date, and end the predecessor's posts and terms there.

    Args:
        becomes_holder: Whether the director also replaces the main representative, whoever that is.
        replace_email: Whether the director's e-mail address replaces the predecessor's in the member's
            contact details. These have no dates, so they change at once.
        inherited_email: An address of the predecessor that passes to the director. An address that both
            already have passes too. See `release_mailbox()`.

    Raises:
        BusinessRuleError: The director is the predecessor or already has this post, the predecessor's post
            starts after that date or has ended, the terms of the representatives would overlap, or a
            mailbox is to pass on a future date.
    """
    membership = memberships.lock_membership(membership)
    memberships.check_no_end_date(membership)
    organisation = membership.organisation
    if person == predecessor:
        raise BusinessRuleError(f"{person} ne peut pas se succéder : choisissez deux personnes différentes.")
    if predecessor:
        if not get_possible_predecessors(organisation).contains(predecessor):
            raise BusinessRuleError(f"{predecessor} n’a plus de poste ni de mandat dans cette organisation.")
        # This comes first, so that no e-mail that greets the predecessor goes to the successor's mailbox.
        _pass_mailboxes(predecessor, person, inherited_email, on, user)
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
                if post.start_on == on:
                    post.delete()
                else:
                    affiliations.end_affiliation(affiliation=post, on=on, user=user)
            representatives.end_all(organisation=organisation, person=predecessor, on=on, user=user)
        if becomes_holder and get_holder(organisation, on) != person:
            _designate_holder(person, organisation, on, user)
    if predecessor and replace_email:
        _replace_emails(
            organisation, predecessor, Person.objects.get(pk=person.pk).preferred_email or "", user
        )
    changes: dict[str, list] = {"on": [None, on]}
    audit.record(membership, "membership.change_director", user=user, changes=changes)


def _pass_mailboxes(
    predecessor: Person, successor: Person, inherited_email: str, on: date, user: User | None
) -> None:
    wanted = [inherited_email, *successor.emails.trusted().values_list("address", flat=True)]
    for address in predecessor.emails.filter(address__in=wanted).values_list("address", flat=True):
        if on > today():
            raise BusinessRuleError(
                f"L’adresse {address} changerait de titulaire dès aujourd’hui : enregistrez ce changement le "
                "jour de la prise de fonction."
            )
        release_mailbox(person=predecessor, address=address, user=user)
        email = successor.emails.filter(address=address).first()
        email = email or add_email(person=successor, address=address, source=STAFF_ENTRY_SOURCE, user=user)
        if address == inherited_email and not email.preferred:
            set_preferred_email(email=email, user=user)


def get_other_represented(person: Person, organisation: Organisation) -> QuerySet[Organisation]:
    """Return the other organisations that a person represents today."""
    terms = Representative.objects.active().for_person(person).exclude(organisation=organisation)
    return Organisation.objects.filter(pk__in=terms.values("organisation"))


def _replace_emails(organisation: Organisation, predecessor: Person, address: str, user: User | None) -> None:
    for former in predecessor.emails.values_list("address", flat=True):
        contacts = organisation.contacts.filter(email__iexact=former)
        if not address:
            contacts.exclude(role="").delete()  # A contact that has a role needs an address.
        contacts.update(email=address, name="")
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
