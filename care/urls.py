"""The public addresses of the directories that are no page of the site, below /annuaires/."""

from django.urls import path

from care.boards.public.calendars import calendar
from care.entries.public.error_page import ErrorSentView, ErrorView
from care.entries.public.validation_page import ValidationView

urlpatterns = [
    path("agendas/<slug:kind>/<slug:slug>.ics", calendar, name="care_calendar"),
    path("erreur/<slug:kind>/<slug:slug>/", ErrorView.as_view(), name="care_error"),
    path("erreur/<slug:kind>/<slug:slug>/merci/", ErrorSentView.as_view(), name="care_error_sent"),
    path("validation/<str:token>/", ValidationView.as_view(), name="care_validation"),
]
