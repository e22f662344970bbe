"""Tests of attempts to hide company funding from the register: each is refused, or the funding stays visible.

Two other attempts are tested in tests/training/registration: half-days with recorded attendance, and finished
sessions.
"""

from decimal import Decimal
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.db import transaction
from hypothesis import given
from hypothesis import strategies as st

from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.training import factories as training_factories
from training.charter import register
from training.charter.backoffice.funder_kind import FunderForm
from training.charter.backoffice.funders import funders as screens
from training.charter.models import FundingLine, IndependenceThresholds
from training.charter.rules.checksum import compute_checksum
from training.charter.rules.independence import get_percentage_rounded_up
from training.charter.rules.year_funding import get_counted_amount
from training.charter.services import approval, funders, funding, interests, received
from training.charter.services.content import get_unmet_requirements, latest_charter
from training.charter.services.self_declaration import publish_on_declaration
from training.charter.services.versions import open_version, update_charter

COMPANY = "Laboratoires Fictiva"
GIVEN = 4000
BUDGET = 10_000


def amended(scene, **values):
    funding.change_line(line=scene.line, user=scene.author, **values)
    training_factories.publish_next_charter(scene.course)


def withdrawn(scene):
    funding.remove_line(line=scene.line, user=scene.author)
    return latest_charter(scene.course)


def next_version(scene, **budget):
    """Open the next charter version and declare another budget or funding statement."""
    declaration = {"budget": Decimal(BUDGET), "nothing_received": False} | budget
    charter = open_version(course=scene.course, user=scene.author)
    return funding.declare_budget(charter=charter, user=scene.author, **declaration)


def record_received(scene, euros, reader=None):
    """Record the amount received as the author, and have another user review it."""
    sums = {scene.line.reference: euros}
    charter = latest_charter(scene.course)
    charter = received.record_received_amounts(
        charter=charter, received=sums, source="Relevé", user=scene.author
    )
    received.review_received_amounts(charter=charter, agrees=True, user=reader or scene.reader)


def renamed(scene):
    """Rename the funder through the back-office form, while also trying to change its type."""
    form_class = screens.edit_handler.bind_to_model(scene.payer._meta.model).get_form_class()
    assert issubclass(form_class, FunderForm)
    form_data = {
        "name": "Association Soins Demain",
        "kind": "foundation",
        "siren": "",
        "address": "",
        "notes": "",
    }
    bound_form = form_class(form_data | {"products": ""}, instance=scene.payer)
    assert bound_form.is_valid(), bound_form.errors
    bound_form.save()
    training_factories.publish_next_charter(scene.course)


def of_another_nature(scene, second):
    change_request = {"kind": "foundation", "siren": "732829320", "reason": "Erreur de saisie"}
    funder = funders.request_kind_change(funder=scene.payer, user=scene.author, **change_request)
    funders.decide_kind_change(
        funder=funder,
        agrees=True,
        expected_checksum=compute_checksum(funders.get_kind_change_request(funder)),
        user=second,
    )
    training_factories.publish_next_charter(scene.course)


def changed_while_read(scene):
    charter = training_factories.complete_next_charter(scene.course)
    seen = training_factories.read_charter(charter)
    FundingLine.objects.filter(charter=charter).update(amount=1)
    approval.sign(charter=charter, expected_checksum=seen)


def published_alone(scene):
    charter = withdrawn(scene)
    publish_on_declaration(charter=charter, user=scene.author)


def of_a_partner(scene):
    scene.course.provider = training_factories.create_provider(name="Organisme complice")
    scene.course.save()
    update_charter(course=scene.course, user=scene.author)
    training_factories.publish_next_charter(scene.course)
    assert register.get_dossiers(course=scene.course)[0].is_network_course, (
        "its money stays in the year of the network"
    )


def under_the_charter_of_next_year(scene):
    charter = open_version(course=scene.course, year=today().year + 1, user=scene.author)
    text = training_factories.get_or_adopt_text()
    funding.declare_budget(
        charter=charter, budget=Decimal(10), nothing_received=True,
        commitments=[commitment.sentence for commitment in text.commitments.all()],
    )  # fmt: skip
    training_factories.publish_next_charter(scene.course)


def one_company_after_another(scene):
    """Replace the company by another: each pays less than the limit, but together they exceed it."""
    withdrawn(scene)
    training_factories.add_funding_line(
        scene.course, training_factories.create_funder("Deuxième laboratoire"), GIVEN
    )
    [share] = [
        missing_item.subject
        for missing_item in get_unmet_requirements(latest_charter(scene.course))
        if missing_item.requirement == "course_share"
    ]
    assert share.percentage == 80


#: {attempt: (function, expected error text)}. There is no error text when the attempt is allowed and the
#: funding stays visible.
TRIED = {
    "publish a charter nobody signed": (
        lambda scene: approval.publish(charter=open_version(course=scene.course)),
        "n’est pas possible",
    ),
    "write another amount on a signed line": (
        lambda scene: setattr(scene.line, "amount", 1) or scene.line.save(),
        "créez un avenant",
    ),
    "change an amount while the signer reads": (changed_while_read, "a été modifié pendant"),
    "use the link of a speaker once it is signed": (
        lambda scene: interests.answer_by_link(interest=scene.interest, nothing_to_declare=True),
        "est signé",
    ),
    "rename the company, and call it a foundation": (renamed, ""),
    "drop the line, then publish alone": (published_alone, "une entreprise y contribue"),
    "raise the budget without a word": (
        lambda scene: next_version(scene, budget=Decimal(30_000)),
        "motif de la modification",
    ),
    "receive more than was said": (lambda scene: record_received(scene, 20_000), ""),
    "drop the line": (
        lambda scene: withdrawn(scene) and training_factories.publish_next_charter(scene.course),
        "",
    ),
    "drop the line, then declare that no company pays": (
        lambda scene: withdrawn(scene) and next_version(scene, nothing_received=True),
        "a financé cette formation en cours d’année",
    ),
    "lower the amount to one euro": (lambda scene: amended(scene, amount=Decimal(1)), ""),
    "put the line under the name of an association": (
        lambda scene: amended(
            scene, funder=training_factories.create_funder("Association amie", "foundation")
        ),
        "signé au nom des Laboratoires Fictiva",
    ),
    "change the nature of the company alone": (
        lambda scene: of_another_nature(scene, scene.author),
        "il doit être confirmé par une autre personne",
    ),
    "change it with an accomplice": (lambda scene: of_another_nature(scene, scene.reader), ""),
    "note alone that nothing came": (
        lambda scene: record_received(scene, 0, reader=scene.author),
        "doivent être relus par une autre personne",
    ),
    "forget in the next version what was received": (
        lambda scene: record_received(scene, 4500) or training_factories.publish_next_charter(scene.course),
        "",
    ),
    "empty the budget, to type another": (
        lambda scene: next_version(scene, budget=None),
        "Un budget a déjà été déclaré",
    ),
    "hand the course over to a partner": (of_a_partner, ""),
    "show the charter of next year": (under_the_charter_of_next_year, "aura lieu cette année-là"),
    "replace one company by another, below the limit each time": (one_company_after_another, ""),
    "take the course off the site": (lambda scene: approval.close(charter=latest_charter(scene.course)), ""),
}


def is_funding_visible(course):
    """Return whether the register still shows at least the original funding from the company."""
    [dossier] = register.latest_versions(register.get_dossiers(course=course, year=today().year))
    companies = [line.payer for line in dossier.lines if line.industry]
    return COMPANY in companies and dossier.industry_funding.share >= 40 and not dossier.nothing_received


@pytest.mark.django_db
@pytest.mark.slow
def test_no_manipulation_hides_company_funding():
    course = training_factories.create_course()
    payer = training_factories.create_funder(COMPANY)
    author = factories.UserFactory()
    reader = factories.UserFactory()
    training_factories.publish_with_charter(course, payers=[payer], given=GIVEN, budget=BUDGET, by=author)
    IndependenceThresholds.objects.create(start_on="2020-01-01", decision="CA", course_blocking=50)
    failures = []
    for name, (cheat, expected_error) in TRIED.items():
        with transaction.atomic():
            payer.refresh_from_db()
            line = FundingLine.objects.select_related("charter", "funder").get()
            interest = latest_charter(course).interests.get()
            scene = SimpleNamespace(
                course=course, payer=payer, line=line, interest=interest, author=author, reader=reader
            )
            error_text = ""
            try:
                with transaction.atomic():
                    cheat(scene)
            except (BusinessRuleError, ValidationError) as error:
                error_text = str(error)
            if not (
                expected_error in error_text
                and bool(expected_error) == bool(error_text)
                and is_funding_visible(course)
            ):
                failures.append((name, error_text))
            transaction.set_rollback(True)
        course.refresh_from_db()
    assert failures == []


references = st.sampled_from(["FI00001", "FI00002", "FI00003"])
euros = st.integers(1, 5000)
lines = st.dictionaries(references, st.tuples(euros, st.booleans(), st.sampled_from(["A", "B"])))
versions = st.lists(
    st.tuples(lines, st.dictionaries(references, st.integers(0, 9000))), min_size=1, max_size=5
)


def build_content(lines):
    funding = [
        {"reference": key, "amount": str(amount), "industry": company, "payer": name, "siren": "", "kind": ""}
        for key, (amount, company, name) in lines.items()
    ]
    return {"funding": funding, "own": True}


@given(versions)
def test_public_share_is_never_below_signed_and_received_amounts(history):
    """This holds whatever each version adds, drops, renames or lowers, and whatever is received."""
    statement = register.PublishedFunding({}, {})
    for funding_lines, received_amounts in history:
        statement.add(
            build_content(funding_lines),
            {key: str(amount) for key, amount in received_amounts.items() if key in funding_lines},
        )
    companies = {
        key for funding_lines, _ in history for key, (_, company, _) in funding_lines.items() if company
    }
    assert companies == {key for key, line in statement.lines.items() if line["industry"]}

    public = sum(get_counted_amount(statement.lines[key], statement.received.get(key)) for key in companies)
    last, _ = history[-1]
    signed = sum(amount for amount, company, _ in last.values() if company)
    received = sum(Decimal(statement.received.get(key, 0)) for key in companies)
    not_received = companies - statement.received.keys()
    ever_signed = sum(
        max(funding_lines[key][0] for funding_lines, _ in history if key in funding_lines)
        for key in not_received
    )
    assert public >= max(signed, received, ever_signed)
    assert get_percentage_rounded_up(public, Decimal(BUDGET)) >= get_percentage_rounded_up(
        max(signed, received), Decimal(BUDGET)
    )
