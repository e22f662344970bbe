"""The URL that monitoring polls."""

from django.urls import path

from cms.ops.jobs.views import health

urlpatterns = [
    path("health/", health, name="health"),
]
