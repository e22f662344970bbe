"""Wagtail's root page, which the breadcrumbs of the back office show above the home page."""

from django.apps import apps as global_apps
from django.apps.registry import Apps

ROOT_TITLE = "Racine"


def name_root_page(using: str, apps: Apps = global_apps, **kwargs: object) -> None:
    """Replace, after `migrate`, the English title that Wagtail's own migration gives to the root page."""
    try:
        page_model = apps.get_model("wagtailcore", "Page")
    except LookupError:  # Only some other app was migrated.
        return
    root = page_model.objects.using(using).filter(depth=1, title="Root")
    root.update(title=ROOT_TITLE, draft_title=ROOT_TITLE)
