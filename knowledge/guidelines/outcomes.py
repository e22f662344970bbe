"""What a departure does to a pending review, and to the name of an author."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django.db.models import QuerySet

from association.correspondence.requests.outcomes import WithdrawRequest
from association.involvements.events import Change
from association.involvements.outcomes import Keep, check_successor
from knowledge.guidelines.request_kinds import ReviewLink
from knowledge.guidelines.services.reviews import request_review
from knowledge.models import GuidelineAuthor, GuidelineReview

if TYPE_CHECKING:
    from association.people.models import Person, User


class KeepAuthor(Keep):
    label = "Son nom reste sur le texte"

    def get_details(self, row: GuidelineAuthor, change: Change) -> list[str]:
        if row.role == GuidelineAuthor.Role.COORDINATOR:
            return ["La prochaine version aura besoin d’un autre coordonnateur."]
        return []


class WithdrawReview(WithdrawRequest):
    label = "Est retirée, avec son lien"

    def get_watched_rows(self, row: Any, change: Change) -> list[QuerySet]:
        same_stage = GuidelineReview.objects.filter(page=row.page_id, version=row.version, stage=row.stage)
        return [same_stage, ReviewLink.get_revocations(row.pk)]


class PassReview(WithdrawReview):
    code = "pass"
    label = "Est demandée à quelqu’un d’autre"
    permission = "knowledge.submit_guidelinelifecycle"
    needs_successor = True

    def get_told(self, row: Any, change: Change) -> list[Person]:
        is_sent = change.successor and row.is_stage_open
        return [change.successor] if is_sent else []

    def apply(self, row: Any, change: Change, user: User | None) -> None:
        check_successor(change)
        super().apply(row, change, user)
        request_review(
            lifecycle=row.page.lifecycle,
            stage=row.stage,
            person=change.successor,
            is_requested_by_email=bool(change.successor.preferred_email),
            user=user,
        )
