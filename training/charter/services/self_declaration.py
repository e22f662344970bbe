"""Publication by one person, who declares that no company funds the course."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from dateutil.relativedelta import relativedelta
from django.db import transaction
from django.utils import timezone

from association.people.services.declarations import get_latest_declaration
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list
from cms.core.models import AuditEntry
from training.charter.companies import get_named_companies, get_undeclared_seats
from training.charter.models import FundingCharter, IndependenceThresholds
from training.charter.rules.lifecycle import CharterAction
from training.charter.services import approval, interests
from training.charter.services.content import (
    build_content_to_sign,
    get_charter_interests,
    get_year_funding,
    has_interests,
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
    """Return why an unsigned charter needs a review and a signature, in French, or an empty string.

    A budget needs them too, because it lowers the industry share of the year.
    """
    if charter.budget is not None or get_year_funding(charter):
        return "un budget ou un financement est déclaré"
    if AuditEntry.objects.for_instance(charter).filter(action=ANNOUNCE_FUNDING).exists():
        return "une entreprise y contribue"
    if companies := get_named_companies([charter.course_id])[charter.course_id]:
        return f"la présentation, le titre d’un intervenant ou un lien cite {format_list(companies)}"
    if seats := get_undeclared_seats([charter]):
        return f"{seats[0].company} paie une place"
    for interest in get_charter_interests(charter):
        # A declaration that was not made for publication is not attached, but it counts all the same.
        latest = get_latest_declaration(interest.person)
        if has_interests(interest) or (
            latest and latest.valid_until > today() and not latest.nothing_to_declare
        ):
            return "un intervenant a déclaré des liens d’intérêts"
    return ""


@transaction.atomic
def require_review(*, charter: FundingCharter, has_company: bool, user: User) -> str:
    """Return why a new charter needs a review, or an empty string, and tell those who must complete it.

    Args:
        has_company: The user said that a company contributes. This is recorded, and binds their colleagues.
    """
    if has_company:
        audit.record(charter, ANNOUNCE_FUNDING, user=user)
    reason = get_review_reason(charter)
    if reason and not user.has_perm("charter.change_fundingcharter"):
        notify_preparers(charter, "training/charter/emails/to_complete.html", by=user, reason=reason)
    return reason


@transaction.atomic
def publish_on_declaration(*, charter: FundingCharter, notify: bool = False, user: User) -> FundingCharter:
    """Sign a charter in the user's own name, as having no industry funding, and publish its course.

    The speakers who have no valid declaration of interests are asked for one, which does not delay
    publication. The charter stays valid at least until the course's last session.

    Raises:
        BusinessRuleError: The charter is already signed, or needs a review (see get_review_reason()).
    """
    charter = lock_unsigned_charter(charter)
    if reason := get_review_reason(charter):
        raise BusinessRuleError(f"Le dossier de financement doit être relu et signé, car {reason}.")
    interests.request_missing_declarations(charter=charter, user=user)
    charter.is_self_declared = True
    charter.nothing_received = True
    session_ends = charter.course.sessions.dated().values_list("ends_at", flat=True)
    usual_end = today() + relativedelta(months=IndependenceThresholds.objects.in_force().validity)
    days_after_sessions = [timezone.localdate(end) + timedelta(days=1) for end in session_ends]
    valid_until = max([usual_end, *days_after_sessions])
    # The name is public, so it never falls back on the account's e-mail address.
    author = user.get_full_name() or "un membre de l’équipe"
    content = build_content_to_sign(charter) | {
        "commitments": [[DECLARATION, today().isoformat()]],
        "reviewed_on": "",
        "signature": [author, "pour le réseau", today().isoformat()],
        "valid_until": valid_until.isoformat(),
    }
    charter = approval.seal(charter, CharterAction.SELF_DECLARE, content=content, user=user)
    return approval.publish(charter=charter, notify=notify, user=user)
