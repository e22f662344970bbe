"""Declaring the budget and the funding lines of a course."""

from decimal import Decimal
from functools import partial

import pytest
from django.core.exceptions import ValidationError

from cms.core.dated import today
from tests.effects import record_effects
from tests.training.factories import (
    add_funding_line,
    create_funder,
    publish_next_charter,
)
from tests.training.rows import refused, reload, update
from training.charter.services import (
    funding,
)
from training.charter.services.content import latest_charter


def test_declared_budget_changes_only_with_a_public_reason_and_ticks_keep_their_author(submitted):
    first, *_ = submitted.commitments
    declare = partial(
        funding.declare_budget,
        charter=submitted,
        budget=Decimal(10_000),
        nothing_received=False,
        commitments=submitted.commitments,
    )
    for values in ({"budget": Decimal(9)}, {"budget": None, "reason": "Salle"}):
        with refused("déjà été déclaré"):
            declare(**values)
    with refused("Une entreprise finance"):
        declare(nothing_received=True)
    with record_effects() as effects:
        assert declare().state == "submitted"
        declare(budget=Decimal(12_000), reason="Salle", commitments=[first, "Inconnu"])
    charter = reload(submitted)
    assert (charter.state, charter.budget, charter.commitments) == (
        "draft",
        12_000,
        {first: submitted.commitments[first]},
    )
    assert charter.budget_changes == [["10000.00", "12000.00", "Salle", today().isoformat()]]
    assert effects.actions == ["charter.change_funding"]


@pytest.mark.parametrize(("kind", "nothing_received"), [("industry", False), ("public", True)])
def test_line_of_a_company_takes_back_the_statement_that_none_pays(draft, kind, nothing_received):
    update(draft, nothing_received=True, state="submitted")
    funder = create_funder(kind=kind, signed=False)
    with record_effects() as effects:
        funding.add_line(course=draft.course, funder=funder, amount=Decimal(10), category="grant")
    assert (reload(draft).nothing_received, reload(draft).state, draft.lines.get().amount) == (
        nothing_received,
        "draft",
        10,
    )
    assert effects.actions == ["charter.add_line"]


def test_unsigned_line_changes_in_place_even_its_funder(submitted):
    line = submitted.lines.get()
    other = create_funder("Bêta")
    with record_effects() as effects:
        funding.change_line(line=line, amount=line.amount)
        funding.change_line(line=line, funder=other)
    assert (reload(line).funder, reload(submitted).state, effects.actions) == (
        other,
        "draft",
        ["charter.change_line"],
    )


def test_signed_line_is_followed_up_in_place_and_otherwise_changed_in_an_amendment(published):
    line = published.lines.get()
    with record_effects() as effects:
        copy = funding.change_line(line=line, amount=Decimal(5), status="agreed")
        funding.change_line(line=line, status="received")
    assert [(row.amount, row.status, row.charter.version) for row in map(reload, (line, copy))] == [
        (1000, "received", 1),
        (5, "agreed", 2),
    ]
    assert effects.actions == ["charter.open", "charter.change_line", "charter.follow_line"]
    other = create_funder("Bêta")
    for row in (line, copy):
        with refused("signé au nom"):
            funding.change_line(line=row, funder=other)
    with pytest.raises(ValidationError, match="créez un avenant"):
        line.save()


def test_removed_company_still_counts_until_it_is_known_to_have_paid_nothing(published):
    line = published.lines.get()
    kept = add_funding_line(published.course, create_funder("Agence", "public", signed=False), 2000)
    with record_effects() as effects:
        amendment = funding.remove_line(line=line)
    assert (amendment.lines.get(), published.lines.get(), effects.actions) == (
        kept,
        line,
        ["charter.remove_line"],
    )
    with refused("n’est plus dans"):
        funding.remove_line(line=line)
    declare = partial(
        funding.declare_budget, charter=amendment, budget=amendment.budget, nothing_received=True
    )
    with refused("en cours d’année"):
        declare()
    update(published, received={line.reference: "0.00"})
    assert declare().nothing_received


def test_line_keeps_its_reference_through_amendments_and_all_its_follow_up_needs_none(published):
    reference = published.lines.get().reference
    second = publish_next_charter(published.course)
    line = second.lines.get()
    funding.change_line(line=line, status="received", given_on=today(), filed_on=today(), filing="D-1")
    assert latest_charter(published.course) == second
    assert funding.change_line(line=line, amount=Decimal(5)).reference == reference
