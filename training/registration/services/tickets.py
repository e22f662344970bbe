"""The kinds of ticket of a session: who may take which, and how many are taken.

Seats are given in registering.py and waiting_list.py, which never exceed the limit of a kind of ticket.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection

from django.db import transaction

from association.organisations.models import Organisation
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from training.catalogue.availability import get_usual_ticket_type
from training.catalogue.models import Course, CourseSession, TicketType
from training.registration.models import Registration
from training.registration.services import seats

#: The label of each ticket that a hybrid session needs, by `is_remote`.
USUAL_LABELS = {False: "Sur place", True: "À distance"}


@transaction.atomic
def ensure_ticket_types(session: CourseSession) -> None:
    """Give the course of a hybrid session the on-site or remote ticket that it lacks, at the usual price.

    If no ticket is marked as remote, those whose label says « à distance » are taken to be.
    """
    if not session.is_hybrid or session.has_ended():
        return
    course = lock_record(session.course_id, Course.objects)
    if not course.ticket_types.filter(is_remote=True).exists():
        course.ticket_types.filter(label__icontains="distanc").update(is_remote=True)
    existing = list(course.ticket_types.all())
    usual = get_usual_ticket_type([kind for kind in existing if kind.is_public])
    for rank, (is_remote, label) in enumerate(USUAL_LABELS.items(), len(existing)):
        if not any(kind.is_remote == is_remote for kind in existing):
            TicketType.objects.create(
                course=course,
                label=label,
                price=course.get_price(usual),
                is_remote=is_remote,
                sort_order=rank,
            )


def count_tickets_taken(session: CourseSession) -> Counter[int]:
    """Count the seats held in a session, by ticket type ID.

    A registration that is older than the course's tickets counts under the usual on-site ticket.
    """
    usual = get_usual_ticket_type(session.get_ticket_types())
    if usual is None:
        return Counter()
    held = session.registrations.holding().values_list("ticket_type", flat=True).order_by()
    return Counter(ticket or usual.pk for ticket in held)


def get_counted_ticket_type(session: CourseSession, registration: Registration) -> TicketType | None:
    """Return the ticket under which a registration counts: its own, or else the usual one."""
    return registration.ticket_type or get_usual_ticket_type(session.get_ticket_types())


def check_ticket_left(session: CourseSession, ticket_type: TicketType | None) -> None:
    """Raise BusinessRuleError if a kind of ticket has reached its own limit. The session must be locked.

    The tickets held for guests and those reserved for the waiting list count as taken.
    """
    if ticket_type is None or ticket_type.capacity is None:
        return
    if seats.count_open_seats(session).count_tickets(ticket_type.pk) == 0:
        raise BusinessRuleError(
            f"Il ne reste plus de billet « {ticket_type} » : choisissez-en un autre, ou augmentez son nombre "
            "de places."
        )


def is_ticket_sold_out(registration: Registration) -> bool:
    """Return whether giving a seat to a waiting person would exceed the limit of their kind of ticket."""
    if registration.seat:
        return False
    return seats.count_free_seats(registration.session).count_tickets(registration.ticket_type_id) == 0


def is_member(organisation: Organisation | None) -> bool:
    """Return whether an employer, or the organisation that it belongs to, is a member of the network."""
    if organisation is None:
        return False
    # The stubs refuse None as a primary key, which matches no row.
    return Organisation.objects.members().filter(pk__in=[organisation.pk, organisation.parent_id]).exists()  # type: ignore[misc]


def get_usual_capacity(session: CourseSession) -> int | None:
    """Return the lower of the limits of the session and of its usual ticket. None means unlimited."""
    usual = get_usual_ticket_type(session.get_ticket_types())
    limits = (session.capacity, usual.capacity if usual else None)
    return min((limit for limit in limits if limit is not None), default=None)


def needs_choice(ticket_types: Collection[TicketType]) -> bool:
    """Return whether a form must ask for the ticket. A plain members' price applies by itself."""
    if len(ticket_types) != 2:
        return len(ticket_types) > 2
    usual, other = sorted(ticket_types, key=lambda kind: kind.is_for_members)
    is_members_price = (
        usual.access == TicketType.Access.EVERYBODY
        and other.is_for_members
        and other.capacity is None
        and other.is_remote == usual.is_remote
    )
    return not is_members_price


def get_default_ticket_type(
    ticket_types: Collection[TicketType], organisation: Organisation | None
) -> TicketType | None:
    """Return the ticket of somebody who chose none: the usual one, or a cheaper one for members."""
    usual = get_usual_ticket_type(ticket_types)
    if usual is None:
        return None
    cheaper = [
        kind
        for kind in ticket_types
        if kind.is_for_members and kind.is_remote == usual.is_remote and kind.price < usual.price
    ]
    return cheaper[0] if cheaper and is_member(organisation) else usual


def check_access(ticket_type: TicketType | None, organisation: Organisation | None) -> None:
    """Raise BusinessRuleError unless somebody with this employer may take the ticket without staff."""
    if ticket_type is None:
        return
    if not ticket_type.is_public:
        raise BusinessRuleError(f"Le billet « {ticket_type} » est sur invitation : écrivez-nous.")
    if ticket_type.is_for_members and not is_member(organisation):
        raise BusinessRuleError(
            f"Le billet « {ticket_type} » est réservé aux établissements adhérents : choisissez le vôtre "
            "dans la liste, ou prenez un autre billet."
        )


def resolve_ticket_type(
    session: CourseSession,
    ticket_type: TicketType | None,
    organisation: Organisation | None,
    *,
    by_staff: bool = False,
) -> TicketType | None:
    """Return the ticket of a new registration: the chosen one, or else the default. Staff may give any.

    Raises:
        BusinessRuleError: The session does not offer this ticket, or not to this person.
    """
    ticket_types = session.get_ticket_types()
    if ticket_type is None:
        ticket_type = get_default_ticket_type(ticket_types, organisation)
    elif ticket_type not in ticket_types:
        raise BusinessRuleError(f"Le billet « {ticket_type} » n’est plus proposé : choisissez-en un autre.")
    if not by_staff:
        check_access(ticket_type, organisation)
    return ticket_type
