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
from training.charter.models import FundingCharter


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
