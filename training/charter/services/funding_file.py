"""Saving the whole of a funding file at once, complete or not."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from django.db import transaction

from association.records.names import normalize_for_search
from cms.core import audit
from cms.core.errors import BusinessRuleError
from training.charter.models import CharterText, Funder, FundingCharter, ProgrammeInterest
from training.charter.services import approval, funders, funding, interests, texts
from training.charter.services.content import get_charter_interests, get_charter_lines, get_year_funding
from training.charter.services.transitions import lock_charter
from training.charter.services.versions import open_version

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import Course


@dataclass(frozen=True)
class FundingRow:
    """What was typed about one contribution.

    Attributes:
        reference: The reference of its line, or "" for a new one.
        name: The name of the funder, who is created with `kind` if unknown.
        values: Field values of the FundingLine.
        acceptance: The details that funders.sign_text() takes, if the funder has just accepted the charter.
    """

    reference: str
    name: str
    kind: str
    values: dict[str, Any]
    acceptance: dict[str, Any] | None = None
    is_removed: bool = False


@dataclass(frozen=True)
class Examination:
    """The judgement of one declaration of interests."""

    declaration_id: int
    relevance: str
    mitigation: str = ""
    note: str = ""


@transaction.atomic
def save_funding_file(
    *,
    course: Course,
    adoption: dict[str, Any] | None = None,
    rows: Sequence[FundingRow] = (),
    budget: Decimal | None = None,
    budget_reason: str = "",
    nothing_received: bool = False,
    commitments: Collection[str] = (),
    examinations: Sequence[Examination] = (),
    signer: approval.Signer | None = None,
    user: User,
) -> FundingCharter:
    """Save the unsigned version of a course's charter, or an amendment of the signed one, and return it.

    Nothing is e-mailed. Saving the same thing twice changes nothing.

    Args:
        adoption: The date (`on`) and the `decision` by which the network adopted its first charter text.
        nothing_received: No company contributes. It is ignored while one does.
    """
    if adoption and CharterText.objects.in_force() is None:
        texts.adopt(text=texts.prepare(user=user), user=user, **adoption)
    charter = open_version(course=course, reason="Changement du financement.", user=user)
    for row in rows:
        _save_row(charter, row, user)
    has_company = any(line["industry"] and Decimal(line["counted"]) for line in get_year_funding(charter))
    funding.declare_budget(
        charter=charter,
        budget=budget,
        nothing_received=nothing_received and not has_company,
        commitments=commitments,
        reason=budget_reason,
        user=user,
    )
    by_declaration = {interest.declaration_id: interest for interest in get_charter_interests(charter)}
    for examination in examinations:
        if interest := by_declaration.get(examination.declaration_id):
            _save_examination(interest, examination, user)
    if signer:
        approval.name_signer(charter=charter, signer=signer, user=user)
    return lock_charter(charter)


def find_funder(name: str, known: Iterable[Funder]) -> Funder | None:
    """Return the funder that has this name, whatever its case and accents."""
    wanted = normalize_for_search(name)
    return next((funder for funder in known if normalize_for_search(funder.name) == wanted), None)


def _save_row(charter: FundingCharter, row: FundingRow, user: User) -> None:
    lines = get_charter_lines(charter)
    line = next((line for line in lines if line.reference == row.reference), None)
    if row.is_removed:
        if line:
            funding.remove_line(line=line, user=user)
        return
    funder = _get_or_create_funder(row, user)
    text = CharterText.objects.in_force()
    if row.acceptance and not funder.signatures.filter(text=text).exists():
        funders.sign_text(funder=funder, text=text, user=user, **row.acceptance)
    if line:
        funding.change_line(line=line, funder=funder, user=user, **row.values)
    elif not charter.lines.filter(funder=funder, **row.values).exists():
        funding.add_line(course=charter.course, funder=funder, user=user, **row.values)


def _get_or_create_funder(row: FundingRow, user: User) -> Funder:
    if funder := find_funder(row.name, Funder.objects.all()):
        return funder
    if not user.has_perm("charter.add_funder"):
        raise BusinessRuleError(
            f"Votre rôle ne permet pas de créer « {row.name} » : choisissez un financeur connu."
        )
    funder = Funder.objects.create(name=row.name, kind=row.kind)
    audit.record(funder, "wagtail.create", user=user)
    return funder


def _save_examination(interest: ProgrammeInterest, examination: Examination, user: User) -> None:
    saved = Examination(examination.declaration_id, interest.relevance, interest.mitigation, interest.note)
    if examination != saved:
        interests.examine(
            interest=interest,
            relevance=examination.relevance,
            mitigation=examination.mitigation,
            note=examination.note,
            seen=examination.declaration_id,
            user=user,
        )
