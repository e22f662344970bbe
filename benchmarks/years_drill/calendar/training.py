"""Courses, free or paid, from their publication to their certificates and invoices."""

from datetime import date, timedelta

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.calendar.network import sign_in_to_espace
from benchmarks.years_drill.calendar.steps import at, choose, find_link, plan_step, press, take_step
from benchmarks.years_drill.checks.public_pages import compare_with_fresh_page, watching
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.pages import Refused, url
from cms.backoffice.roles import Role
from training.catalogue.models import CourseSession, TrainingProvider
from training.registration.services.attendance import get_expected_registrations

#: How many more guests sign up than there are seats left for them.
WAITING_COUNT = 2


def _get_manager(drill: Drill) -> Browser:
    return drill.as_role(Role.TRAINING_MANAGER)


def set_up_provider(drill: Drill) -> None:
    provider = TrainingProvider.objects.filter(is_network=True).first()
    _get_manager(drill).submit(
        url("trainingprovider:edit", provider) if provider else url("trainingprovider:add"),
        {
            "name": "Onco Exemple",
            "is_network": True,
            "nda_number": "27210000021",
            "signatory": "La direction",
        },
    )


def plan_course(drill: Drill, day: date, *, price: int, seats: int) -> None:
    plan_step(drill, day - timedelta(days=25), publish_course, day, price, seats)


def publish_course(drill: Drill, day: date, price: int, seats: int) -> None:
    """Publish a morning of training, which more people ask for than it has seats."""
    title = drill.values.title()
    course = {"kind": "training", "title": title, "price": price, "objectives": "Choisir ses mots"}
    session_values = {"day": day, "start": "09:00", "end": "12:00", "city": "Dijon", "capacity": seats}
    with watching(drill, "/formations/"):
        _get_manager(drill).submit(url("course:publish"), course | session_values | {"funding": "none"})
    session = CourseSession.objects.get(course__title=title)
    plan_step(drill, drill.today + timedelta(days=1), fill_session, session, seats)
    plan_step(drill, at(day, 14), record_attendance, session)
    # Time alone closes the sign-ups, with no write that would clear the cache.
    plan_step(drill, at(day, 8), watch_session_start, session)


def publish_morning(drill: Drill, day: date, values: dict[str, object]) -> CourseSession:
    title = drill.values.title()
    course = {"kind": "training", "title": title, "objectives": "Choisir ses mots"}
    session = {"day": day, "start": "09:00", "end": "12:00", "city": "Dijon"}
    _get_manager(drill).submit(url("course:publish"), course | session | values)
    return CourseSession.objects.get(course__title=title)


def _get_page(session: CourseSession) -> str:
    return f"/formations/{session.course.slug}/"


def fill_session(drill: Drill, session: CourseSession, seats: int) -> None:
    links: dict[str, str] = {}
    with watching(drill, _get_page(session)):
        take_step(drill, sign_up_from_espace, session)
        for _ in range(seats - 1 + WAITING_COUNT):
            take_step(drill, sign_up_as_guest, session, links)
    plan_step(drill, drill.today + timedelta(days=2), pass_seat_on, session, links)


def sign_up_from_espace(drill: Drill, session: CourseSession) -> None:
    sign_in_to_espace(drill).submit(url("session_sign_up", session), {"payer": "employer"})


def sign_up_as_guest(
    drill: Drill, session: CourseSession, links: dict[str, str], choices: dict | None = None
) -> None:
    """Sign up without an account, and add the page of the registration to `links`, by e-mail address."""
    guest = drill.visitor()
    since = drill.now
    first_name, last_name, email = drill.values.person()
    identity = {"first_name": first_name, "last_name": last_name, "email": email}
    payer = {"organisation": "Cabinet des Lices", "payer": "person", "billed_to": "3 rue Haute\n21000 Dijon"}
    guest.submit(url("session_sign_up", session), identity | payer | (choices or {}))
    link = find_link(drill, "/inscription/confirmer/", since=since, to=email)
    links[email] = guest.submit(link).url


def pass_seat_on(drill: Drill, session: CourseSession, links: dict[str, str]) -> None:
    """Have the first guest cancel, and whoever is then offered the seat accept it."""
    since = drill.now
    first_link = choose(drill, list(links.values())[:1], "guest")
    press(drill.visitor(), first_link, {"operation": "cancel", "reason": "work"})
    offered = session.registrations.filter(state="offered", person__emails__address__in=links).order_by("pk")
    email = choose(drill, offered, "offer").person.preferred_email
    press(drill.visitor(), find_link(drill, "/inscription/", since=since, to=email), {"operation": "accept"})


def watch_session_start(drill: Drill, session: CourseSession) -> None:
    drill.visitor().get(_get_page(session))
    drill.wait(timedelta(hours=2))
    compare_with_fresh_page(drill, _get_page(session))


def record_attendance(drill: Drill, session: CourseSession) -> None:
    """Mark everybody present but the last on the list, issue the certificates, and invoice the seats."""
    manager = _get_manager(drill)
    form = manager.get(url("registration:roll", session)).form(field="present")
    expected = list(get_expected_registrations(session))
    if not expected:
        raise Refused("Nobody is expected.")
    cells = [f"{registration.pk}-{slot.pk}" for registration in expected[:-1] for slot in session.slots.all()]
    signature = {"signatory": "L’intervenante", "sheet": drill.values.pdf()}
    manager.submit(
        form, signature | {"present": cells, "nobody_came": "on"}, button="Enregistrer et clôturer"
    )
    if session.course.price:
        plan_step(drill, drill.today + timedelta(days=1), invoice_seats, session)


def invoice_seats(drill: Drill, session: CourseSession) -> None:
    _get_manager(drill).submit(url("billingdocument:session", session), button="Établir et envoyer")
