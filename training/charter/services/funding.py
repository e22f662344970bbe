"""Declaring a course's funding: commitments, budget, funding lines, or the absence of industry funding."""

from __future__ import annotations

from collections.abc import Collection
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from django.db import transaction

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, check_length
from cms.core.french import elide
from training.charter.models import Funder, FundingCharter, FundingLine
from training.charter.services.content import get_commitment_sentences, get_expected_text, get_year_funding
from training.charter.services.transitions import (
    lock_charter,
    lock_unsigned_charter,
    reset_checks,
)
from training.charter.services.versions import open_version

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import Course


@transaction.atomic
def declare_budget(
    *,
    charter: FundingCharter,
    budget: Decimal | None,
    nothing_received: bool,
    commitments: Collection[str] = (),
    reason: str = "",
    user: User | None = None,
) -> FundingCharter:
    """Save the budget, the ticked commitments and the "no industry funding" declaration.

    Args:
        budget: Euros including tax, or None if it is not known yet.
        commitments: The ticked sentences of the text in force. Each keeps the date and user of its first
            tick.
        reason: The reason for changing a declared budget. It is required, signed and public, because the
            industry share depends on the budget.

    Raises:
        BusinessRuleError: The charter is signed, the budget changes without a reason, or `nothing_received`
            is set although a company funds the course or did earlier in the year.
    """
    charter = lock_unsigned_charter(charter)
    industry_lines = [
        line for line in get_year_funding(charter) if line["industry"] and Decimal(line["counted"])
    ]
    if nothing_received and industry_lines:
        raise BusinessRuleError(_describe_industry_funding_conflict(industry_lines[0], charter.course))
    corrected = charter.budget is not None and budget != charter.budget
    if corrected and (budget is None or not reason.strip()):
        raise BusinessRuleError(
            "Un budget a déjà été déclaré : indiquez le nouveau montant et le motif de la modification."
        )
    name = str(user) if user else ""
    sentences = get_commitment_sentences(get_expected_text(charter))
    ticked = {
        sentence: charter.commitments.get(sentence, [today().isoformat(), name])
        for sentence in sentences
        if sentence in commitments
    }
    if (charter.budget, charter.nothing_received, charter.commitments) == (budget, nothing_received, ticked):
        return charter
    changes: dict[str, list] = {
        "budget": [charter.budget, budget],
        "nothing_received": [charter.nothing_received, nothing_received],
    }
    if corrected:
        correction = [
            f"{charter.budget:.2f}",
            f"{budget:.2f}",
            check_length(reason, 300),
            today().isoformat(),
        ]
        charter.budget_changes = [*charter.budget_changes, correction]
    charter.budget = budget
    charter.nothing_received = nothing_received
    charter.commitments = ticked
    reset_checks(charter)
    audit.record(charter, "charter.change_funding", user=user, changes=changes)
    return charter


def _describe_industry_funding_conflict(line: dict, course: Course) -> str:
    if not line["withdrawn"]:
        return f"Une entreprise finance {course.demonstrative_name} : retirez d’abord son financement."
    return (
        f"{line['payer']} a financé {course.demonstrative_name} en cours d’année. Si rien n’a été versé, "
        "indiquez-le d’abord dans « Saisir les montants reçus »."
    )


@transaction.atomic
def add_line(*, course: Course, user: User | None = None, **values: Any) -> FundingLine:
    """Add a funding line to the course's charter.

    If the charter is signed, the line goes into a new amendment, and enters the register once that is signed.

    Args:
        values: Field values of the FundingLine.
    """
    funder = values["funder"]
    charter = open_version(course=course, reason=f"Nouveau financement : {funder}.", user=user)
    line = FundingLine.objects.create(charter=charter, **values)
    _reset_after_funding_change(charter, funder)
    audit.record(
        charter,
        "charter.add_line",
        user=user,
        data={"line": line.pk},
        changes={"amount": [None, line.amount]},
    )
    return line


#: These follow-up fields are not signed, so they can be edited at any time without an amendment.
FOLLOW_UP_FIELDS = frozenset({"status", "given_on", "filed_on", "filing"})


@transaction.atomic
def change_line(*, line: FundingLine, user: User | None = None, **values: Any) -> FundingLine:
    """Update a funding line and return it. If signed data changes, update its copy in an amendment instead.

    Raises:
        BusinessRuleError: The funder of a line that was signed changes. The public register lists the line
            under the original funder.
    """
    charter = lock_charter(line.charter)
    line = charter.lines.select_related("funder", "charter").get(pk=line.pk)
    changes = {
        name: [getattr(line, name), value] for name, value in values.items() if getattr(line, name) != value
    }
    if not changes:
        return line
    if changes.keys() <= FOLLOW_UP_FIELDS:
        FundingLine.objects.filter(pk=line.pk).update(**{name: new for name, (_, new) in changes.items()})
        audit.record(charter, "charter.follow_line", user=user, data={"line": line.pk}, changes=changes)
        return FundingLine.objects.get(pk=line.pk)
    if "funder" in changes and (charter.is_signed or line.origin_id):
        raise BusinessRuleError(
            f"Ce financement est signé au nom {elide('de', line.funder)} : retirez-le, puis ajoutez celui "
            f"{elide('de', values['funder'])}."
        )
    line = _get_editable_line(line, user)
    for name, value in values.items():
        setattr(line, name, value)
    line.save()
    _reset_after_funding_change(line.charter, line.funder)
    audit.record(line.charter, "charter.change_line", user=user, data={"line": line.pk}, changes=changes)
    return line


@transaction.atomic
def remove_line(*, line: FundingLine, user: User | None = None) -> FundingCharter:
    """Remove a funding line and return the charter it was removed from: an amendment if it was signed."""
    line = _get_editable_line(line, user)
    charter = line.charter
    changes = {"amount": [line.amount, None]}
    line.delete()
    _reset_after_funding_change(charter)
    audit.record(charter, "charter.remove_line", user=user, changes=changes)
    return charter


def _get_editable_line(line: FundingLine, user: User | None) -> FundingLine:
    """Return the line itself or, if its charter is signed, its copy in an amendment opened if necessary."""
    charter = lock_charter(line.charter)
    if not charter.is_signed:
        return charter.lines.select_related("funder", "charter").get(pk=line.pk)
    reason = f"Changement du financement {elide('de', line.funder)}."
    amendment = open_version(course=charter.course, reason=reason, user=user)
    copy = (
        amendment.lines.filter(origin=line.origin_id or line.pk).select_related("funder", "charter").first()
    )
    if copy is None:
        raise BusinessRuleError("Cette ligne n’est plus dans la version en préparation.")
    return copy


def _reset_after_funding_change(charter: FundingCharter, funder: Funder | None = None) -> None:
    """Return the charter to draft, and clear "no industry funding" if the funder is a company."""
    if funder is not None and funder.kind == Funder.Kind.INDUSTRY:
        charter.nothing_received = False
    reset_checks(charter)
