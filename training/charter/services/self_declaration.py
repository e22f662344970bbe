"""Publication by one person, who declares that no company funds the course."""

from __future__ import annotations

from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list
from cms.core.models import AuditEntry
from training.charter.companies import get_named_companies, get_undeclared_seats
from training.charter.models import FundingCharter
from training.charter.rules.company_names import find_companies
from training.charter.rules.lifecycle import CharterAction
from training.charter.services import approval, interests
from training.charter.services.content import (
    build_content_to_sign,
    get_previous_signed_version,
    get_year_funding,
)
from training.charter.services.transitions import lock_unsigned_charter
from training.charter.services.turns import notify_preparers

if TYPE_CHECKING:
    from association.people.models import User

ANNOUNCE_FUNDING = "charter.announce_funding"
DECLARATION = (
    "Je déclare qu’aucune entreprise de produits de santé ne finance ni n’organise cet événement, et qu’il "
    "ne comporte aucune promotion d’un produit de santé."
)


def get_review_reason(charter: FundingCharter) -> str:
    """Return why an unsigned charter must be read and signed by a second person, in French, or "".

    Only a company's money, or a sign of it, calls for that. What the speakers declare does not.
    """
    for line in get_year_funding(charter):
        is_company = line["industry"] or find_companies(line["payer"], ())
        if is_company and Decimal(line["counted"]):
            return "une entreprise y contribue"
    announcements = AuditEntry.objects.for_instance(charter).filter(action=ANNOUNCE_FUNDING)
    if not charter.nothing_received and announcements.exists():
        return "une entreprise y contribue"
    if companies := get_named_companies([charter.course_id])[charter.course_id]:
        return f"la présentation, le titre d’un intervenant ou un lien cite {format_list(companies)}"
    if seats := get_undeclared_seats([charter]):
        return f"{seats[0].company} paie une place"
    return ""


@transaction.atomic
def require_review(*, charter: FundingCharter, has_company: bool, user: User) -> str:
    """Return why a new charter needs a signature, or an empty string, and tell those who must complete it.

    Args:
        has_company: The user said that a company contributes. Only the funding form can take this back.
    """
    if has_company:
        FundingCharter.objects.filter(pk=charter.pk, signed_at=None).update(nothing_received=False)
        charter.refresh_from_db(fields=["nothing_received"])
        audit.record(charter, ANNOUNCE_FUNDING, user=user)
    reason = get_review_reason(charter)
    if reason and not user.has_perm("charter.change_fundingcharter"):
        notify_preparers(charter, "training/charter/emails/to_complete.html", by=user, reason=reason)
    return reason


@transaction.atomic
def publish_on_declaration(*, charter: FundingCharter, notify: bool = False, user: User) -> FundingCharter:
    """Sign a charter in the user's own name, as having no industry funding, and publish its course.

    The speakers who have no publishable declaration of interests are asked for one, which does not delay
    publication.

    Raises:
        BusinessRuleError: The charter is already signed, or needs a signature (see get_review_reason()).
    """
    # The name is public, so it never falls back on the account's e-mail address.
    author = user.get_full_name() or "un membre de l’équipe"
    declaration = {
        "commitments": [[DECLARATION, today().isoformat()]],
        "signature": [author, "pour le réseau", today().isoformat()],
    }
    return _publish(charter, declaration, notify=notify, user=user)


def carry_declaration_over(
    *, previous: FundingCharter, charter: FundingCharter, notify: bool, user: User | None
) -> FundingCharter:
    """Publish a change of programme under the declaration of the version that is online."""
    declaration = {key: previous.signed_content[key] for key in ("commitments", "signature")}
    return _publish(charter, declaration, notify=notify, user=user)


def _publish(
    charter: FundingCharter, declaration: dict, *, notify: bool, user: User | None
) -> FundingCharter:
    charter = lock_unsigned_charter(charter)
    if reason := get_review_reason(charter):
        raise BusinessRuleError(f"Le dossier de financement doit être signé, car {reason}.")
    interests.request_missing_declarations(charter=charter, again=False, user=user)
    charter.is_self_declared = True
    charter.nothing_received = True
    charter.signer_email = ""
    charter.sent_at = None
    content = build_content_to_sign(charter) | _get_signed_budget(charter) | declaration
    content |= {"reviewed_on": "", "valid_until": approval.get_validity_end(charter).isoformat()}
    charter = approval.seal(charter, CharterAction.SELF_DECLARE, content=content, user=user)
    return approval.publish(charter=charter, notify=notify, user=user)


def _get_signed_budget(charter: FundingCharter) -> dict:
    """Return the budget that was last signed in the year, or none.

    A budget lowers the industry share of the year, so one that nobody else has read is not published.
    """
    previous = get_previous_signed_version(charter)
    if previous is None or previous.year != charter.year:
        return {"budget": "0.00", "budget_changes": []}
    content = previous.signed_content
    return {"budget": content["budget"], "budget_changes": content.get("budget_changes", [])}
