"""The personal link with which a reviewer reads a draft guideline and answers.

The link stops working when the request is withdrawn, the reviewer's e-mail address changes or the review
stage closes.
"""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from django.db.models import QuerySet
from django.utils import timezone

from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.links.tokens import RevocableLink
from cms.mail.services import queue_email
from knowledge.guidelines.models.reviews import Stage
from knowledge.guidelines.rules import State
from knowledge.models import GuidelineReview

if TYPE_CHECKING:
    from association.people.models import Person
    from knowledge.guidelines.models.versions import GuidelineLifecycle


#: The lifetime is counted from the last e-mail sent to the reviewer.
REVIEW_LINK_LIFETIME = timedelta(days=60)
STAGE_BY_STATE: dict[str, Stage] = {
    State.INTERNAL_REVIEW: Stage.INTERNAL,
    State.EXTERNAL_REVIEW: Stage.EXTERNAL,
}


class ReviewLink(RevocableLink):
    """A reviewer's link, which still shows the draft after they answer, until the review stage closes."""

    target: GuidelineReview
    purpose = "knowledge.review"
    url_name = "guideline_review"

    @classmethod
    def get_queryset(cls) -> QuerySet[GuidelineReview]:
        reviews = GuidelineReview.objects.filter(withdrawn_on=None, expires_on__gte=today())
        return reviews.select_related(
            "person", "page__lifecycle__current_version", "page__lifecycle__submitted_revision"
        )

    def get_recipient(self) -> Person:
        return self.target.person

    def get_required_email(self) -> str:
        """Require the address that was e-mailed, even a verified one, because the draft is confidential."""
        return self.target.address

    def is_valid(self) -> bool:
        review = self.target
        return (
            bool(review.address)
            and is_review_open(review.page.lifecycle, review)
            and not review.person.has_departed()
        )


def is_review_open(lifecycle: GuidelineLifecycle, review: GuidelineReview) -> bool:
    """Return whether a request is for the version and stage currently under review, and not yet closed."""
    return (
        review.version == lifecycle.next_number
        and STAGE_BY_STATE.get(lifecycle.state) == review.stage
        and lifecycle.reviews_closed_on is None
        and lifecycle.submitted_revision_id is not None
    )


def send_review_link(review: GuidelineReview, lifecycle: GuidelineLifecycle) -> GuidelineReview:
    """E-mail the link to a reviewer. The caller must hold the row lock on `lifecycle`.

    If the reviewer's address has changed since the last e-mail, the old link is revoked and a new one is
    sent.

    Raises:
        BusinessRuleError: The reviewer has no e-mail address.
    """
    address = review.person.preferred_email
    if not address:
        raise BusinessRuleError(f"{review.person} n’a pas d’adresse e-mail : ajoutez-en une sur sa fiche.")
    if review.emails_sent and review.address != address.lower():
        ReviewLink.revoke(review)
    review.address = address.lower()
    review.is_requested_by_email = True
    review.emails_sent = review.emails_sent + 1
    review.sent_at = timezone.now()
    review.expires_on = today() + REVIEW_LINK_LIFETIME
    review.save()
    queue_email(
        kind="knowledge.review_request",
        to=address,
        template="knowledge/guidelines/emails/review_request.html",
        context={
            "person": review.person,
            "review": review,
            "page": lifecycle.page,
            "token": ReviewLink(review).token,
            "again": review.emails_sent > 1,
        },
        recipient=review.person,
        key=f"knowledge.review_request:{review.pk}:{review.emails_sent}",
    )
    return review


def send_pending_review_links(lifecycle: GuidelineLifecycle) -> None:
    """E-mail the link to each pending reviewer, asked by e-mail, of the review stage that has just started.

    Reviewers who no longer have an e-mail address are skipped. The coordinator sees on the detail page that
    nothing was sent to them.
    """
    rows = lifecycle.page.reviews.filter(is_requested_by_email=True, answered_on=None, withdrawn_on=None)
    for review in rows.select_for_update(of=("self",)).select_related("person"):
        if is_review_open(lifecycle, review) and review.person.preferred_email:
            send_review_link(review, lifecycle)
