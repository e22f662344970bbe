"""The back office viewsets and URLs for people."""

from django.urls import include, path
from wagtail import hooks

from association.people.accounts import wagtail_hooks as staff_hooks  # noqa: F401 (joins by being imported)
from association.people.backoffice import dashboard as dashboard
from association.people.backoffice import declarations
from association.people.backoffice.choosers import person_chooser


@hooks.register("register_admin_viewset")
def register_viewsets():
    """Register the chooser. The correspondence app extends and registers the « Personnes » viewset."""
    return [person_chooser]


@hooks.register("register_admin_urls")
def register_people_urls():
    return [path("declarations/", include(declarations.urlpatterns))]
