"""Withdrawal of the pending guideline review requests of a person who has died or left."""

from association.people.departure_handlers import DepartureHandler, register_departure_handler
from knowledge.guidelines.services.review_requests import withdraw_request
from knowledge.models import GuidelineReview


class PendingReviewsDepartureHandler(DepartureHandler):
    code = "reviews"

    def held_by(self, person):
        """Return the unanswered requests on versions in preparation. No answer is expected for others."""
        rows = GuidelineReview.objects.filter(person=person, answered_on=None, withdrawn_on=None)
        rows = rows.select_related("page__lifecycle")
        return [row for row in rows if row.version == row.page.lifecycle.next_number]

    def describe_vacancies(self, person):
        return [f"{row.get_stage_display()}, « {row.page.title} »" for row in self.held_by(person)]

    def end(self, person, on, user):
        for review in self.held_by(person):
            withdraw_request(lifecycle=review.page.lifecycle, review=review, user=user)


register_departure_handler(PendingReviewsDepartureHandler())
