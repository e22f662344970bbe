"""Tests of Wagtail's root page, which is above the home page."""

from django.urls import reverse

from tests.factories import UserFactory


def test_breadcrumbs_of_a_page_history_name_the_root_in_french(client, site):
    client.force_login(UserFactory(is_superuser=True))
    response = client.get(reverse("wagtailadmin_pages:history", args=[site.legal.pk]))
    assert response.context["breadcrumbs_items"][0]["label"] == "Racine"
