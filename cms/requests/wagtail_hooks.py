"""The Wagtail hook that adds the screens of requests to the back office."""

from django.urls import URLResolver, include, path
from wagtail import hooks


@hooks.register("register_admin_urls")
def register_admin_urls() -> list[URLResolver]:
    return [path("demandes/", include("cms.requests.backoffice.urls"))]
