"""The one address of the app that is no page of the site, nor of the back office."""

from django.urls import path

from steering.readings.link_page import ReadingPage

urlpatterns = [path("lecture/<str:token>/", ReadingPage.as_view(), name="reading")]
