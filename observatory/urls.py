"""Observatory URLs outside the Wagtail page tree and the back office."""

from django.urls import include, path

from observatory.espace import DataAndReportsView
from observatory.reports.public_views import ReportRequestSentView, ReportRequestView
from observatory.submissions.views import SubmissionLinkView

urlpatterns = [
    path("espace/activite/", include("observatory.uploads.espace")),
    path("espace/rapports/", DataAndReportsView.as_view(), name="espace_reports"),
    path("sentinelle/", include("observatory.sentinels.link_views")),
    path("donnees-a-rendre/<str:token>/", SubmissionLinkView.as_view(), name="submission_form"),
    path("demander-le-rapport/<int:pk>/", ReportRequestView.as_view(), name="report_request"),
    path("demander-le-rapport/<int:pk>/merci/", ReportRequestSentView.as_view(), name="report_request_sent"),
]
