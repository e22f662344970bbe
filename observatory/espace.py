"""The « Données et rapports » page of Mon espace: the submissions and reports of a user's organisations."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import QuerySet
from django.views.generic import TemplateView

from association.organisations.models import Organisation
from association.people.espace.pages import PersonalAreaMixin
from care.boards.querysets import get_managed_organisation_ids
from observatory.models import Edition, EditionDelivery, ObservatoryPage, Submission
from observatory.reports.services.deliveries import MemberReportLink
from observatory.submissions.services import SubmissionLink

if TYPE_CHECKING:
    from association.people.models import User


def get_user_submissions(user: User) -> QuerySet[Submission]:
    """Return the submissions of the organisations that a user manages or represents, and of their sites."""
    organisations = get_managed_organisation_ids(user)
    submissions = Submission.objects.filter(organisation__in=organisations) | Submission.objects.filter(
        organisation__parent__in=organisations
    )
    return (
        submissions.select_related("collection", "organisation")
        .defer("cells", "comment")
        .order_by("-collection__year", "pk")
    )


def get_user_report_deliveries(user: User) -> QuerySet[EditionDelivery]:
    """Return the deliveries of published reports to the organisations that a user represents."""
    deliveries = EditionDelivery.objects.filter(
        organisation__in=Organisation.objects.represented_by(user).values("pk"),
        edition__kind=Edition.Kind.REPORT,
        edition__published_on__isnull=False,
    )
    return (
        deliveries.select_related("edition", "organisation")
        .defer("page", "edition__content")
        .order_by("-edition__year", "pk")
    )


class DataAndReportsView(PersonalAreaMixin, TemplateView):
    title = "Données et rapports"
    template_name = "observatory/espace/data.html"

    def get_context_data(self, **kwargs):
        user = self.request.user
        latest = {(row.edition.year, row.organisation_id): row for row in get_user_report_deliveries(user)}
        return super().get_context_data(**kwargs) | {
            "returns": [(row, SubmissionLink(row, user.person).path) for row in get_user_submissions(user)],
            "observatory": ObservatoryPage.address(),
            "pages": [(row, MemberReportLink(row, user.person).path) for row in latest.values()],
        }
