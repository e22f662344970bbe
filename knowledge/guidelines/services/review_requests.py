"""Services that resend or withdraw a review request, or record the answer given through its link."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction
from django.utils import timezone

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from knowledge.guidelines.services.review_links import ReviewLink, is_review_open, send_review_link
from knowledge.guidelines.services.reviews import record_review_answer
from knowledge.guidelines.services.states import (
    check_in_preparation,
    check_review_in_progress,
    lock_guideline,
)
from knowledge.models import GuidelineReview

if TYPE_CHECKING:
    from association.people.models import User
    from knowledge.guidelines.models.versions import GuidelineLifecycle


def _lock_pending_review(lifecycle: GuidelineLifecycle, review: GuidelineReview) -> GuidelineReview:
    """Reload a review request with a row lock, or raise BusinessRuleError if it is no longer pending."""
    check_in_preparation(lifecycle)
    rows = lifecycle.page.reviews.select_for_update(of=("self",)).select_related("person")
    locked = rows.filter(pk=review.pk, version=lifecycle.next_number).first()
    if locked is None or locked.answered_on or locked.withdrawn_on:
        raise BusinessRuleError("Cette demande n’est plus en attente de réponse.")
    return locked


@transaction.atomic
def resend_review_link(
    *, lifecycle: GuidelineLifecycle, review: GuidelineReview, user: User | None = None
) -> GuidelineReview:
    """E-mail the link to a reviewer, again or for the first time.

    Raises:
        BusinessRuleError: The request is no longer pending, its review stage is not open, the reviewer has no
            e-mail address, or the link was already sent to that address today.
    """
    lifecycle = lock_guideline(lifecycle)
    review = _lock_pending_review(lifecycle, review)
    check_review_in_progress(lifecycle)
    if not is_review_open(lifecycle, review):
        raise BusinessRuleError("Cette relecture n’a pas commencé : l’e-mail sera envoyé à son ouverture.")
    same_email = review.address == (review.person.preferred_email or "").lower()
    if review.expires_on and same_email and timezone.localdate(review.sent_at) == today():
        raise BusinessRuleError("Un e-mail lui a déjà été envoyé aujourd’hui.")
    send_review_link(review, lifecycle)
    data = {"person": review.person_id, "review": review.pk}
    audit.record(lifecycle, "knowledge.write_to_reviewer", user=user, data=data)
    return review


@transaction.atomic
def withdraw_request(
    *, lifecycle: GuidelineLifecycle, review: GuidelineReview, user: User | None = None
) -> GuidelineReview:
    """Withdraw a review request and revoke its link.

    Raises:
        BusinessRuleError: The request is no longer pending.
    """
    lifecycle = lock_guideline(lifecycle)
    review = _lock_pending_review(lifecycle, review)
    ReviewLink.revoke(review)
    review.withdrawn_on = today()
    review.expires_on = None
    review.save()
    data = {"person": review.person_id, "review": review.pk}
    audit.record(lifecycle, "knowledge.withdraw_review_request", user=user, data=data)
    return review


@transaction.atomic
def answer_by_link(*, review: GuidelineReview, answer: str, comment: str = "") -> GuidelineReview:
    """Record the answer that a reviewer submits through their link.

    Raises:
        BusinessRuleError: The link is no longer valid, or the reviewer has already answered.
    """
    lifecycle = lock_guideline(review.page.lifecycle)
    link = ReviewLink.load(ReviewLink(review).token)
    if link is None or link.target.address != review.address:
        raise BusinessRuleError(
            "Ce lien n’est plus valide : la relecture est close, ou la demande a été retirée."
        )
    review = record_review_answer(lifecycle=lifecycle, review=link.target, answer=answer, comment=comment)
    GuidelineReview.objects.filter(pk=review.pk).update(answered_online=True)
    review.answered_online = True
    audit.record(lifecycle, "knowledge.answer_by_link", data={"review": review.pk})
    return review
