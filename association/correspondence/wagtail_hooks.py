"""The back-office URLs of messages and letters."""

from django.urls import URLPattern, path
from wagtail import hooks

from association.correspondence.backoffice import CorrespondenceFileView, CorrespondenceView
from association.correspondence.people import CorrespondentViewSet


@hooks.register("register_admin_urls")
def register_urls() -> list[URLPattern]:
    return [
        path("correspondance/<int:pk>/", CorrespondenceView.as_view(), name="correspondence_detail"),
        path(
            "correspondance/<int:pk>/fichiers/<int:file>/",
            CorrespondenceFileView.as_view(),
            name="correspondence_file",
        ),
    ]


@hooks.register("register_admin_viewset")
def register_people_viewset() -> CorrespondentViewSet:
    return CorrespondentViewSet()
