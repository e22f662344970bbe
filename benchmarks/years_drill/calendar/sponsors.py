"""A company that rents a stand at a course: its line in the charter, and its invoice."""

from datetime import timedelta

from benchmarks.years_drill.calendar.money import CUSTOMER, type_invoice
from benchmarks.years_drill.calendar.network import create_person
from benchmarks.years_drill.calendar.steps import choose, find_link, plan_step
from benchmarks.years_drill.calendar.training import publish_morning
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.memory import get_memory
from benchmarks.years_drill.pages import url
from cms.backoffice.roles import Role
from training.catalogue.models import Trainer
from training.charter.models import Funder, FundingCharter

STAND_PRICE = 2400
MISTYPED_PRICE = 4200
REGISTER = "/financement-formations/"
TIE = "Rattacher à un financement"


def publish_funded_course(drill: Drill, line: dict[str, object]) -> FundingCharter:
    """Declare a company's line and the speaker's interests, then have the charter signed through a link."""
    manager = drill.as_role(Role.TRAINING_MANAGER)
    speaker = create_person(drill)
    since = drill.now
    manager.submit(url("trainer:add"), {"person": speaker})
    form = manager.get(url("course:publish")).form(field="themes")
    theme = choose(drill, form.controls["themes"].options, "theme")
    trainer = Trainer.objects.get(person=speaker)
    team = {"speakers": trainer, "lead": trainer, "themes": theme}
    course = publish_morning(drill, drill.today + timedelta(days=20), team | {"funding": "review"}).course
    charter = FundingCharter.objects.filter(course=course).latest("pk")
    form_url = url("fundingcharter:financement", charter)
    form = manager.get(form_url).form(field="budget")
    funding = {
        **{f"new0_{name}": value for name, value in line.items()},
        "new0_agreement": drill.values.code(),
        "new0_accepted_by": drill.values.last_name(),
        "new0_accepted_as": "direction",
        "budget": 50_000,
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
    with watching(drill, "/formations/", REGISTER):
        drill.visitor().submit(link, button="Signer et publier")
    get_memory(drill).sponsors[str(line["name"])] = course.slug
    return charter


def rent_stands(drill: Drill) -> None:
    """Have two companies each rent a stand. The invoice of the second is typed by hand, and wrongly."""
    for step in (invoice_stand, mistype_invoice):
        name = f"Laboratoire {drill.values.last_name()}"
        line = {"name": name, "category": "stand", "amount": STAND_PRICE, "purpose": "Stand dans le hall"}
        publish_funded_course(drill, line)
        plan_step(drill, drill.today + timedelta(days=2), step, name)


def invoice_stand(drill: Drill, name: str) -> None:
    """Invoice a stand from its line, or by hand if the line does not offer it."""
    manager = drill.as_role(Role.TRAINING_MANAGER)
    record = manager.get(url("funder:inspect", Funder.objects.get(name=name)))
    with watching(drill, REGISTER):
        if record.has_link("Facturer"):
            manager.submit(record.link("Facturer"), CUSTOMER)
        else:
            type_invoice(drill, name, "Stand", STAND_PRICE)


def mistype_invoice(drill: Drill, name: str) -> None:
    """Type an invoice with two digits swapped, and tie it to its line if the invoice offers it."""
    accountant = drill.as_role(Role.ACCOUNTANT)
    with watching(drill, REGISTER):
        record = accountant.get(url("invoice:inspect", type_invoice(drill, name, "Stand", MISTYPED_PRICE)))
        if record.has_link(TIE):
            accountant.submit(record.link(TIE))
