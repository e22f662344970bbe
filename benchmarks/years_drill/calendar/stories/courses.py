"""A course that a company funds, a session whose participants the staff look after, and a congress."""

import re
from datetime import date, timedelta

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.calendar.network import (
    create_person,
)
from benchmarks.years_drill.calendar.steps import (
    at,
    choose,
    expect,
    find_link,
    hand_over,
    plan_step,
    take_step,
    url,
)
from benchmarks.years_drill.calendar.training import invoice_seats, record_attendance, sign_up_as_guest
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from cms.backoffice.roles import Role
from training.billing.models import BillingDocument, InvoicedSeat
from training.catalogue.models import CourseSession, TicketType, Trainer
from training.charter.models import FundingCharter

ADDRESS = "3 rue Haute\n21000 Dijon"
TICKETS: list[dict[str, object]] = [
    {"label": "Sur place", "price": 80, "capacity": 3},
    {"label": "À distance", "price": 30, "is_remote": True},
]


def _get_manager(drill: Drill) -> Browser:
    return drill.as_role(Role.TRAINING_MANAGER)


def _publish(drill: Drill, day: date, values: dict[str, object]) -> CourseSession:
    title = drill.values.title()
    course = {"kind": "training", "title": title, "objectives": "Choisir ses mots"}
    session = {"day": day, "start": "09:00", "end": "12:00", "city": "Dijon"}
    _get_manager(drill).submit(url("course:publish"), course | session | values)
    return CourseSession.objects.get(course__title=title)


def fund_course(drill: Drill) -> None:
    """Declare a company's grant and the speaker's interests, then have the charter signed through a link."""
    manager = _get_manager(drill)
    speaker = create_person(drill)
    since = drill.now
    manager.submit(url("trainer:add"), {"person": speaker})
    form = manager.get(url("course:publish")).form(field="themes")
    theme = choose(drill, form.controls["themes"].options, "theme")
    trainer = Trainer.objects.get(person=speaker)
    team = {"speakers": trainer, "lead": trainer, "themes": theme}
    course = _publish(drill, drill.today + timedelta(days=20), team | {"funding": "review"}).course
    charter = FundingCharter.objects.filter(course=course).latest("pk")
    form_url = url("fundingcharter:financement", charter)
    form = manager.get(form_url).form(field="budget")
    funding = {
        "new0_name": f"Laboratoire {drill.values.last_name()}",
        "new0_amount": 100,
        "new0_purpose": "Location de la salle",
        "new0_agreement": drill.values.code(),
        "new0_accepted_by": drill.values.last_name(),
        "new0_accepted_as": "direction",
        "budget": 5000,
        "commitments": list(form.controls["commitments"].options),
    }
    if "adoption_decision" in form.controls:
        funding["adoption_decision"] = "Conseil d’administration"
        funding["adopted_on"] = drill.today
    manager.submit(form, funding)
    link = find_link(drill, "/interets/", since=since, to=speaker.preferred_email)
    drill.visitor().submit(link, {"nothing": True}, fill=False)
    address = drill.values.email()
    signer = {
        "signer_name": drill.values.last_name(),
        "signer_capacity": "présidence",
        "signer_email": address,
    }
    manager.submit(form_url, signer, button="Envoyer à la signature")
    link = find_link(drill, "/financement-a-signer/", since=since, to=address)
    with watching(drill, "/formations/", "/financement-formations/"):
        drill.visitor().submit(link, button="Signer et publier")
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
    session = _publish(drill, day, {"funding": "none", "price": 60, "capacity": 1})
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
    manager = _get_manager(drill)
    day = drill.today + timedelta(days=12)
    form = manager.get(url("course:publish")).form(field="title")
    title = drill.values.title()
    values = {"title": title, "day": day, "start": "09:00", "end": "17:00", "city": "Dijon"}
    for rank, ticket in enumerate(TICKETS):
        form.add_row("ticket_types")
        values |= {f"ticket_types-{rank}-{name}": value for name, value in ticket.items()}
    with watching(drill, "/formations/"):
        manager.submit(form, values | {"remote_link": drill.values.url(), "funding": "none"})
    session = CourseSession.objects.get(course__title=title)
    on_site, remote = session.course.ticket_types.order_by("sort_order")
    take_step(drill, order_seats, session, on_site)
    for ticket_type in (on_site, on_site, remote):  # The second one has to wait.
        take_step(drill, sign_up_as_guest, session, {}, {"ticket_type": ticket_type})
    take_step(drill, invoice_seats, session)
    plan_step(drill, drill.today + timedelta(days=3), correct_bookings, session, remote)
    plan_step(drill, at(day, 9), welcome_walk_in, session, remote)
    plan_step(drill, at(day, 18), record_attendance, session)


def order_seats(drill: Drill, session: CourseSession, ticket_type: TicketType) -> None:
    """Have an office order seats for two colleagues, and confirm by the link of its e-mail."""
    office = drill.visitor()
    since = drill.now
    page = office.get(office.get(url("session_sign_up", session)).link("une seule commande"))
    form = office.submit(page, button="Ajouter une personne", fill=False).form(field="orderer_email")
    email = drill.values.email()
    tickets = {name: ticket_type for name in form.controls if name.endswith("ticket_type")}
    addresses = {name: drill.values.email() for name in form.controls if re.fullmatch(r"(.*-)?email", name)}
    payer = {"orderer_email": email, "payer": "employer", "other_employer": True, "billed_to": ADDRESS}
    office.submit(form, tickets | addresses | payer, button="Continuer")
    link = find_link(drill, "/inscription/commande/", since=since, to=email)
    office.submit(link, button="Confirmer la commande")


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
