"""The back-office URLs of messages, letters and notes, and their search."""

from django.urls import URLPattern, path
from wagtail import hooks

from association.correspondence.backoffice import CorrespondenceFileView, CorrespondenceView
from association.correspondence.note_views import CorrectNoteView, DeleteNoteView
from association.correspondence.people import CorrespondentViewSet
from association.correspondence.search_source import CorrespondenceSource
from cms.backoffice.views.base import AuthenticatedRequest


@hooks.register("register_admin_urls")
def register_urls() -> list[URLPattern]:
    return [
        path("correspondance/<int:pk>/", CorrespondenceView.as_view(), name="correspondence_detail"),
        path("correspondance/<int:pk>/corriger/", CorrectNoteView.as_view(), name="correspondence_correct"),
        path("correspondance/<int:pk>/supprimer/", DeleteNoteView.as_view(), name="correspondence_delete"),
        path(
            "correspondance/<int:pk>/fichiers/<int:file>/",
            CorrespondenceFileView.as_view(),
            name="correspondence_file",
        ),
    ]


@hooks.register("register_admin_viewset")
def register_people_viewset() -> CorrespondentViewSet:
    return CorrespondentViewSet()


@hooks.register("register_global_search_source")
def build_search_source(request: AuthenticatedRequest) -> CorrespondenceSource:
    return CorrespondenceSource("notes", "Notes et messages", "comment", 45, request.user)
