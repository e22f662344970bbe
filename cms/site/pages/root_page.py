"""Wagtail's root page, which the breadcrumbs of the back office show above the home page."""

from django.apps import apps as global_apps
from django.apps.registry import Apps
from django.core.exceptions import FieldDoesNotExist

ROOT_TITLE = "Racine"


def name_root_page(using: str, apps: Apps = global_apps, **kwargs: object) -> None:
    """Replace, after `migrate`, the English title that Wagtail's own migration gives to the root page."""
    try:
        page_model = apps.get_model("wagtailcore", "Page")
        page_model._meta.get_field("draft_title")
    except LookupError, FieldDoesNotExist:  # Only some other app was migrated, with what it depends on.
        return
    root = page_model.objects.using(using).filter(depth=1, title="Root")
    root.update(title=ROOT_TITLE, draft_title=ROOT_TITLE)
