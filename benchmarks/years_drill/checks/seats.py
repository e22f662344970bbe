"""No session gives more seats than it has or charges one twice, and no office has two holders."""

from collections import Counter, defaultdict
from datetime import date
from itertools import combinations

from django.db.models import Count, Q

from association.governance.models import Mandate
from benchmarks.years_drill.engine import Drill
from training.billing.models import InvoicedSeat
from training.catalogue.models import CourseSession
from training.registration.models import Registration

SEATED_STATES = ("confirmed", "offered", "attended", "absent")
#: The offices that a network has one of, on either of its boards.
SINGLE_OFFICES = ("president", "secretary", "treasurer")
BOARDS = ("board", "executive")


def check_sessions(drill: Drill) -> None:
    """Report a session that has more participants than seats, or that gave a seat already booked elsewhere.

    Staff may record more outside bookings than there are seats left. The site must then give no other seat.
    """
    last_month: dict[int, tuple[int, int]] = drill.notes.setdefault("seats", {})
    seated = Count("registrations", filter=Q(registrations__state__in=SEATED_STATES))
    for session in CourseSession.objects.exclude(capacity=None).annotate(seated=seated).order_by("pk"):
        former_seated, former_outside = last_month.get(session.pk, (0, 0))
        last_month[session.pk] = (session.seated, session.external_seats_taken)
        taken = session.seated
        if session.seated > former_seated and not session.has_ended():
            taken += min(former_outside, session.external_seats_taken)
        if taken > session.capacity:
            drill.report(
                "session is oversold", f"Session {session.pk}: {taken} for {session.capacity} seats."
            )


def check_tickets(drill: Drill) -> None:
    """Report a kind of ticket of which a session has sold more than there are."""
    seated = Registration.objects.filter(state__in=SEATED_STATES, ticket_type__capacity__isnull=False)
    sold = Counter(
        seated.order_by("pk").values_list("session", "ticket_type__label", "ticket_type__capacity")
    )
    for (session_id, label, capacity), count in sold.items():
        if count > capacity:
            drill.report("ticket is oversold", f"Session {session_id}: {count} « {label} » for {capacity}.")


def check_charges(drill: Drill) -> None:
    """Report a registration that two invoices charge, once their credit notes are taken off."""
    invoices: dict[int, set[str]] = defaultdict(set)
    for seat in InvoicedSeat.objects.select_related("line__invoice").order_by("pk"):
        line = seat.line
        if line.total > sum(credit.total for credit in line.credit_lines.all()):
            invoices[seat.registration_id].add(line.invoice.number)
    for registration_id, numbers in invoices.items():
        if len(numbers) > 1:
            drill.report("seat is charged twice", f"Registration {registration_id}: {sorted(numbers)}")


def check_offices(drill: Drill) -> None:
    """Report a seat that has had two holders on one day, and an office that has two today."""
    rivals: dict[str, list[Mandate]] = defaultdict(list)
    for mandate in Mandate.objects.filter(kind="holder").select_related("seat__body").order_by("pk"):
        seat = mandate.seat
        body = mandate.seat.body
        rivals[f"seat {seat.pk}"].append(mandate)
        is_current = mandate.start_on <= drill.today < (mandate.end_on or date.max)
        if is_current and seat.office in SINGLE_OFFICES and body.in_use:
            rivals[f"{seat.office} of {'the network' if body.kind in BOARDS else body}"].append(mandate)
    for name, mandates in rivals.items():
        for first, second in combinations(mandates, 2):
            if max(first.start_on, second.start_on) < min(
                first.end_on or date.max, second.end_on or date.max
            ):
                drill.report(
                    "office has two holders", f"Mandates {first.pk} and {second.pk} hold the {name}."
                )
