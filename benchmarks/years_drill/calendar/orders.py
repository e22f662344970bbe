"""An employer's order of seats at a paid event, and what happens to its people once it is invoiced."""

import re
from datetime import date, timedelta

from association.involvements.events import EventKind
from association.people.models import Person
from benchmarks.years_drill.calendar.steps import at, find_link, plan_step, press
from benchmarks.years_drill.calendar.training import invoice_seats, record_attendance
from benchmarks.years_drill.checks.agreement.training import STATEMENT
from benchmarks.years_drill.checks.documents import note_copy, note_new_documents
from benchmarks.years_drill.checks.screens import read_archive
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.life_events import enter_event
from benchmarks.years_drill.memory import get_memory
from benchmarks.years_drill.pages import url
from cms.backoffice.roles import Role
from training.catalogue.models import CourseSession, TicketType

ADDRESS = "3 rue Haute\n21000 Dijon"


def publish_event(drill: Drill, day: date, tickets: list[dict[str, object]]) -> CourseSession:
    manager = drill.as_role(Role.TRAINING_MANAGER)
    form = manager.get(url("course:publish")).form(field="title")
    title = drill.values.title()
    values = {"title": title, "day": day, "start": "09:00", "end": "17:00", "city": "Dijon"}
    for rank, ticket in enumerate(tickets):
        form.add_row("ticket_types")
        values |= {f"ticket_types-{rank}-{name}": value for name, value in ticket.items()}
    if any(ticket.get("is_remote") for ticket in tickets):
        values["remote_link"] = drill.values.url()
    manager.submit(form, values | {"funding": "none"})
    return CourseSession.objects.get(course__title=title)


def order_seats(drill: Drill, session: CourseSession, ticket_type: TicketType, count: int = 2) -> str:
    """Have an office order seats for its colleagues and confirm by e-mail. Return the page of the order."""
    office = drill.visitor()
    since = drill.now
    page = office.get(office.get(url("session_sign_up", session)).link("une seule commande"))
    for _ in range(count - 1):
        page = office.submit(page, button="Ajouter une personne", fill=False)
    form = page.form(field="orderer_email")
    email = drill.values.email()
    tickets = {name: ticket_type for name in form.controls if name.endswith("ticket_type")}
    addresses = {name: drill.values.email() for name in form.controls if re.fullmatch(r"(.*-)?email", name)}
    payer = {"orderer_email": email, "payer": "employer", "other_employer": True, "billed_to": ADDRESS}
    office.submit(form, tickets | addresses | payer, button="Continuer")
    link = find_link(drill, "/inscription/commande/", since=since, to=email)
    return office.submit(link, button="Confirmer la commande").url


def sell_seats_to_employer(drill: Drill) -> None:
    """Invoice an order of three seats. One person then cancels too late, and another changes their name."""
    day = drill.today + timedelta(days=12)
    session = publish_event(drill, day, [{"label": "Journée", "price": 40}])
    since = drill.now
    link = order_seats(drill, session, session.course.ticket_types.get(), count=3)
    invoice_seats(drill, session)
    leaving, renamed, _ = people = Person.objects.filter(registrations__session=session).order_by("pk")
    get_memory(drill).orders[link] = [person.last_name for person in people]
    seat = find_link(drill, "/inscription/", since=since, to=leaving.preferred_email)
    plan_step(drill, day - timedelta(days=1), cancel_late, seat)
    plan_step(drill, at(day, 18), record_attendance, session)
    plan_step(drill, day + timedelta(days=1), fetch_proof, session, link)
    plan_step(drill, day + timedelta(days=10), change_surname, renamed, link)


def cancel_late(drill: Drill, seat: str) -> None:
    press(drill.visitor(), seat, {"operation": "cancel", "reason": "work"})


def fetch_proof(drill: Drill, session: CourseSession, order: str) -> None:
    office = drill.visitor()
    files = read_archive(office.download(office.get(order), "Télécharger les justificatifs"))
    note_copy(drill, "attendance statement", url("coursesession:inspect", session), files[STATEMENT])


def change_surname(drill: Drill, person: Person, order: str) -> None:
    note_new_documents(drill)
    name = drill.values.last_name()
    enter_event(drill.as_role(Role.NETWORK_ADMINISTRATOR), person, EventKind.NAME, {"last_name": name})
    get_memory(drill).orders[order].append(name)
