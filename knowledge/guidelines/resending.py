"""Sending again the link with which a reviewer reads a draft."""

from typing import Any

from django.db.models import QuerySet

from association.involvements.events import Change
from association.involvements.resending import Resend
from association.people.models import Person
from knowledge.guidelines.services.review_links import is_review_open
from knowledge.guidelines.services.review_requests import resend_review_link
from knowledge.models import GuidelineReview


class ResendReviewLink(Resend[GuidelineReview]):
    subject = "son lien de relecture"
    send_permissions = ("knowledge.submit_guidelinelifecycle",)

    def is_awaited(self, row: GuidelineReview) -> bool:
        return row.is_requested_by_email

    def is_due(self, row: GuidelineReview, person: Person) -> bool:
        return is_review_open(row.page.lifecycle, row)

    def get_watched_rows(self, row: GuidelineReview, change: Change) -> list[QuerySet]:
        return [GuidelineReview.objects.filter(pk=row.pk)]

    def send(self, row: GuidelineReview, person: Person, user: Any) -> None:
        resend_review_link(lifecycle=row.page.lifecycle, review=row, user=user)
