"""The « Données et rapports » page of Mon espace: a user's submissions, and a link to the reports."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet
from django.views.generic import TemplateView

from association.people.espace.pages import PersonalAreaMixin
from care.boards.querysets import get_managed_organisation_ids
from observatory.models import ObservatoryPage, Submission
from observatory.submissions.request_kinds import SubmissionLink

if TYPE_CHECKING:
    from association.people.models import User


def get_user_submissions(user: User) -> QuerySet[Submission]:
    """Return the submissions of the organisations that a user manages or represents, and of their sites."""
    organisations = get_managed_organisation_ids(user)
    submissions = Submission.objects.filter(organisation__in=organisations) | Submission.objects.filter(
        organisation__parent__in=organisations
    )
    return (
        submissions.filter(withdrawn_on=None)
        .select_related("collection", "organisation")
        .defer("cells", "comment")
        .order_by("-collection__year", "pk")
    )


class DataAndReportsView(PersonalAreaMixin, TemplateView):
    title = "Données et rapports"
    template_name = "observatory/espace/data.html"

    def get_context_data(self, **kwargs):
        user = self.request.user
        return super().get_context_data(**kwargs) | {
            "submissions": [
                (row, SubmissionLink(row, user.person).path) for row in get_user_submissions(user)
            ],
            "observatory": ObservatoryPage.address(),
        }
