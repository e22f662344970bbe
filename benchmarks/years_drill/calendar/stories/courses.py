"""A course that a company funds, a session whose participants the staff look after, and a congress."""

from datetime import timedelta

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.calendar.network import (
    create_person,
)
from benchmarks.years_drill.calendar.orders import ADDRESS, order_seats, publish_event
from benchmarks.years_drill.calendar.sponsors import publish_funded_course
from benchmarks.years_drill.calendar.steps import at, choose, expect, hand_over, plan_step, take_step
from benchmarks.years_drill.calendar.training import (
    invoice_seats,
    publish_morning,
    record_attendance,
    sign_up_as_guest,
)
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.pages import url
from cms.backoffice.roles import Role
from training.billing.models import BillingDocument, InvoicedSeat
from training.catalogue.models import CourseSession, TicketType
from training.charter.models import FundingCharter

TICKETS: list[dict[str, object]] = [
    {"label": "Sur place", "price": 80, "capacity": 3},
    {"label": "À distance", "price": 30, "is_remote": True},
]


def _get_manager(drill: Drill) -> Browser:
    return drill.as_role(Role.TRAINING_MANAGER)


def fund_course(drill: Drill) -> None:
    grant = {
        "name": f"Laboratoire {drill.values.last_name()}",
        "amount": 100,
        "purpose": "Location de la salle",
    }
    charter = publish_funded_course(drill, grant)
    plan_step(drill, drill.today + timedelta(days=25), record_grant, charter)


def record_grant(drill: Drill, charter: FundingCharter) -> None:
    """Record that the company paid less than it promised."""
    form = _get_manager(drill).get(url("fundingcharter:recu", charter)).form(field="source")
    amounts = [name for name, control in form.controls.items() if control.is_visible and name != "source"]
    _get_manager(drill).submit(form, dict.fromkeys(amounts, 80))
    hand_over(drill, url("fundingcharter:inspect", charter))


def welcome_participants(drill: Drill) -> None:
    """Fill a small paid session from the back office, send its quotes, move it, and moderate its sign-ups."""
    manager = _get_manager(drill)
    day = drill.today + timedelta(days=10)
    session = publish_morning(drill, day, {"funding": "none", "price": 60, "capacity": 1})
    for _ in range(3):
        payer = {"payer": "person", "billed_to": ADDRESS}
        manager.submit(url("registration:sign_up", session), {"person": create_person(drill)} | payer)
    hand_over(drill, url("registration:inspect", session.registrations.latest("pk")))
    manager.submit(url("billingdocument:session", session), {"kind": "quote"}, button="Établir et envoyer")
    hand_over(drill, url("billingdocument:inspect", BillingDocument.objects.latest("pk")))
    manager.submit(url("coursesession:edit", session), {"city": "Beaune"})
    manager.submit(
        url("signupterms:add", course=session.course), {"course": session.course, "is_moderated": True}
    )
    for _ in range(2):
        sign_up_as_guest(drill, session, {})
    hand_over(
        drill, url("registration:inspect", session.registrations.latest("pk")), url("registration:index")
    )
    plan_step(drill, at(day, 9), open_doors, session)


def open_doors(drill: Drill, session: CourseSession) -> None:
    hand_over(drill, url("coursesession:inspect", session))


def hold_congress(drill: Drill) -> None:
    """Sell tickets, alone and by an order, invoice them, then correct what was invoiced."""
    day = drill.today + timedelta(days=12)
    with watching(drill, "/formations/"):
        session = publish_event(drill, day, TICKETS)
    on_site, remote = session.course.ticket_types.order_by("sort_order")
    take_step(drill, order_seats, session, on_site)
    for ticket_type in (on_site, on_site, remote):  # The second one has to wait.
        take_step(drill, sign_up_as_guest, session, {}, {"ticket_type": ticket_type})
    take_step(drill, invoice_seats, session)
    plan_step(drill, drill.today + timedelta(days=3), correct_bookings, session, remote)
    plan_step(drill, at(day, 9), welcome_walk_in, session, remote)
    plan_step(drill, at(day, 18), record_attendance, session)


def correct_bookings(drill: Drill, session: CourseSession, remote: TicketType) -> None:
    """Lower an invoiced price, which needs a credit note. Then change a ticket, and add to the order."""
    manager = _get_manager(drill)
    confirmed = session.registrations.filter(state="confirmed").order_by("pk")
    invoiced = InvoicedSeat.objects.filter(registration__in=confirmed, line__credit_lines=None)
    seat = choose(drill, invoiced.order_by("pk"), "invoiced seat")
    manager.submit(url("registration:correct", seat.registration_id), {"price": 20})
    expect(drill, seat.line.credit_lines.exists(), "correction has no credit note", str(seat.line.invoice))
    ordered = choose(drill, confirmed.exclude(order=None), "ordered seat")
    manager.submit(url("registration:correct", ordered), {"ticket_type": remote})
    colleague = dict(zip(("first_name", "last_name", "email"), drill.values.person(), strict=True))
    manager.submit(url("registration:ajouter-a-la-commande", ordered), colleague | {"ticket_type": remote})
    hand_over(drill, url("registration:inspect", ordered))


def welcome_walk_in(drill: Drill, session: CourseSession, ticket_type: TicketType) -> None:
    payment = {"ticket_type": ticket_type, "payer": "person", "billed_to": ADDRESS, "means": "cash"}
    _get_manager(drill).submit(url("registration:walk_in", session), payment)
