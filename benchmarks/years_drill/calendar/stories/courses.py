"""A course that a company funds, and a session whose participants the staff look after."""

from datetime import date, timedelta

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.calendar.network import (
    create_person,
)
from benchmarks.years_drill.calendar.steps import (
    at,
    choose,
    find_link,
    hand_over,
    plan_step,
    url,
)
from benchmarks.years_drill.calendar.training import sign_up_as_guest
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from cms.backoffice.roles import Role
from training.billing.models import BillingDocument
from training.catalogue.models import CourseSession, Trainer
from training.charter.models import CharterText, Funder, FundingCharter


def _get_manager(drill: Drill) -> Browser:
    return drill.as_role(Role.TRAINING_MANAGER)


def _publish(drill: Drill, day: date, values: dict[str, object]) -> CourseSession:
    title = drill.values.title()
    course = {"kind": "training", "title": title, "objectives": "Choisir ses mots"}
    session = {"day": day, "start": "09:00", "end": "12:00", "city": "Dijon"}
    _get_manager(drill).submit(url("course:publish"), course | session | values)
    return CourseSession.objects.get(course__title=title)


def fund_course(drill: Drill) -> None:
    """Declare a company's grant and the speaker's interests, then have the charter reviewed and signed."""
    manager = _get_manager(drill)
    speaker = create_person(drill)
    since = drill.now
    funder = _enrol_funder(drill)
    manager.submit(url("trainer:add"), {"person": speaker})
    form = manager.get(url("course:publish")).form(field="themes")
    theme = choose(drill, form.controls["themes"].options, "theme")
    trainer = Trainer.objects.get(person=speaker)
    team = {"speakers": trainer, "lead": trainer, "themes": theme}
    course = _publish(drill, drill.today + timedelta(days=20), team | {"funding": "review"}).course
    charter = FundingCharter.objects.filter(course=course).latest("pk")
    grant = {
        "funder": funder,
        "category": "grant",
        "amount": 100,
        "status": "agreed",
        "given_on": drill.today,
    }
    manager.submit(url("fundingcharter:financement", charter), grant | {"agreement": drill.values.code()})
    form = manager.get(url("fundingcharter:budget", charter)).form(field="budget")
    commitments = list(form.controls["commitments"].options)
    manager.submit(form, {"budget": 5000, "commitments": commitments, "nothing_received": False})
    manager.submit(url("fundingcharter:demander", charter))
    link = find_link(drill, "/interets/", since=since, to=speaker.preferred_email)
    drill.visitor().submit(link, {"nothing": True}, fill=False)
    manager.submit(url("fundingcharter:declarer", charter))
    drill.as_role(Role.NETWORK_ADMINISTRATOR).submit(url("fundingcharter:relire", charter), {"agrees": "yes"})
    with watching(drill, "/formations/", "/financement-formations/"):
        drill.as_role("superuser").submit(url("fundingcharter:signer", charter))
    plan_step(drill, drill.today + timedelta(days=25), record_grant, charter)


def _enrol_funder(drill: Drill) -> Funder:
    """Record a company, and its signature of the charter's text, which the board adopts if it has not."""
    administrator = drill.as_role(Role.NETWORK_ADMINISTRATOR)
    name = f"Laboratoire {drill.values.last_name()}"
    if not CharterText.objects.filter(adopted_on__lte=drill.today).exists():
        administrator.submit(
            url("chartertext:adopter", CharterText.objects.earliest("pk")), {"adopted_on": drill.today}
        )
    text = CharterText.objects.filter(adopted_on__lte=drill.today).latest("version")
    _get_manager(drill).submit(url("funder:add"), {"name": name, "kind": "industry"})
    funder = Funder.objects.get(name=name)
    _get_manager(drill).submit(url("funder:signature", funder), {"text": text, "signed_on": drill.today})
    return funder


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
        payer = {"payer": "person", "billed_to": "3 rue Haute\n21000 Dijon"}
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
