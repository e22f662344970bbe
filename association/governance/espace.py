"""The URLs of governance in Mon espace, under /espace/instances/: meetings, answers, proxies and votes."""

from django.urls import path

from association.governance.meetings.espace import convocation, my_bodies
from association.governance.votes import espace

urlpatterns = [
    path("voter/", espace.VotingView.as_view(), name="espace_governance_vote"),
    path("", my_bodies.MyBodiesView.as_view(), name="espace_governance"),
    path("<int:participant>/", convocation.ConvocationView.as_view(), name="espace_governance_convocation"),
    path(
        "<int:participant>/documents/",
        convocation.MergedDocumentsView.as_view(),
        name="espace_governance_documents",
    ),
    path(
        "<int:participant>/documents/<int:pk>/",
        convocation.ConvocationDocumentView.as_view(),
        name="espace_governance_document",
    ),
    path(
        "<int:participant>/rendez-vous/",
        convocation.ConvocationCalendarView.as_view(),
        name="espace_governance_calendar",
    ),
    path(
        "<int:participant>/proces-verbal/",
        convocation.MinutesDownloadView.as_view(),
        name="espace_governance_minutes",
    ),
]
