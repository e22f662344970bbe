"""Tests of Wagtail's root page, which is above the home page."""

from django.db import models
from django.db.migrations.state import ModelState, ProjectState
from django.urls import reverse

from cms.site.pages.root_page import name_root_page
from tests.factories import UserFactory


def test_breadcrumbs_of_a_page_history_name_the_root_in_french(client, site):
    client.force_login(UserFactory(is_superuser=True))
    response = client.get(reverse("wagtailadmin_pages:history", args=[site.legal.pk]))
    assert response.context["breadcrumbs_items"][0]["label"] == "Racine"


def test_migrating_another_app_leaves_alone_a_table_of_pages_that_is_incomplete():
    """`migrate wagtaildocs` on an empty database stops before pages have a draft title. No query is made."""
    fields = [("title", models.CharField(max_length=255)), ("depth", models.PositiveIntegerField())]
    state = ProjectState({("wagtailcore", "page"): ModelState("wagtailcore", "Page", fields)})
    name_root_page(using="default", apps=state.apps)
