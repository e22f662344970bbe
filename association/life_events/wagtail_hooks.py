"""Wagtail hooks that add the screens of life events to the back office."""

from django.urls import URLResolver, include, path
from wagtail import hooks

from association.involvements.registry import ORGANISATION, PERSON
from association.life_events.backoffice import panels  # noqa: F401
from association.life_events.backoffice.entry import CorrectionView, EntryView
from association.life_events.backoffice.event_page import CancelView, EventView

urlpatterns = [
    path("personne/<int:pk>/", EntryView.as_view(model_label=PERSON), name="life_event_person"),
    path(
        "organisation/<int:pk>/", EntryView.as_view(model_label=ORGANISATION), name="life_event_organisation"
    ),
    path("<int:pk>/", EventView.as_view(), name="life_event"),
    path("<int:pk>/corriger/", CorrectionView.as_view(), name="life_event_correct"),
    path("<int:pk>/annuler/", CancelView.as_view(), name="life_event_cancel"),
]


@hooks.register("register_admin_urls")
def get_life_event_urls() -> list[URLResolver]:
    return [path("changements/", include(urlpatterns))]
