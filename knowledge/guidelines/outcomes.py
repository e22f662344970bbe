"""What a departure does to a pending review, and to the name of an author."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet

from association.involvements.events import Change, Outcome
from association.involvements.outcomes import Keep, check_successor
from cms.core.errors import get_refusal
from knowledge.guidelines.services.review_links import ReviewLink, is_review_open
from knowledge.guidelines.services.review_requests import withdraw_request
from knowledge.guidelines.services.reviews import request_review
from knowledge.guidelines.services.states import check_in_preparation
from knowledge.models import GuidelineAuthor, GuidelineReview

if TYPE_CHECKING:
    from association.people.models import Person, User


class KeepAuthor(Keep):
    label = "Son nom reste sur le texte"

    def get_details(self, row: GuidelineAuthor, change: Change) -> list[str]:
        if row.role == GuidelineAuthor.Role.COORDINATOR:
            return ["La prochaine version aura besoin d’un autre coordonnateur."]
        return []


class WithdrawReview(Outcome[GuidelineReview]):
    code = "end"
    label = "Est retirée, avec son lien"

    def is_possible(self, row: GuidelineReview, change: Change) -> bool:
        return not get_refusal(check_in_preparation, row.page.lifecycle)

    def get_watched_rows(self, row: GuidelineReview, change: Change) -> list[QuerySet]:
        same_stage = GuidelineReview.objects.filter(page=row.page_id, version=row.version, stage=row.stage)
        return [same_stage, ReviewLink.get_revocations(row.pk)]

    def apply(self, row: GuidelineReview, change: Change, user: User | None) -> None:
        withdraw_request(lifecycle=row.page.lifecycle, review=row, user=user)


class PassReview(WithdrawReview):
    code = "pass"
    label = "Est demandée à quelqu’un d’autre"
    permission = "knowledge.submit_guidelinelifecycle"
    needs_successor = True

    def get_told(self, row: GuidelineReview, change: Change) -> list[Person]:
        is_sent = change.successor and is_review_open(row.page.lifecycle, row)
        return [change.successor] if is_sent else []

    def apply(self, row: GuidelineReview, change: Change, user: User | None) -> None:
        check_successor(change)
        super().apply(row, change, user)
        request_review(
            lifecycle=row.page.lifecycle,
            stage=row.stage,
            person=change.successor,
            is_requested_by_email=bool(change.successor.preferred_email),
            user=user,
        )
