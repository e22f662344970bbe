"""Tests of the brute-force protection of shared page and collection passwords."""

import pytest
from django.urls import reverse
from wagtail.models import Collection, CollectionViewRestriction, PageViewRestriction

from cms.backoffice.roles import Role
from tests.shared_fixtures import shared_fixture

WORD = "sésame"


@shared_fixture
def addresses(site):
    """Protect a page and a collection with a password, and return the URLs of their password forms."""
    fields = {"restriction_type": "password", "password": WORD}
    page_restriction = PageViewRestriction.objects.create(page=site.missions, **fields)
    collection_restriction = CollectionViewRestriction.objects.create(
        collection=Collection.get_first_root_node(), **fields
    )
    return {
        "page": f"/_util/authenticate_with_password/{page_restriction.pk}/{site.missions.pk}/",
        "documents": f"/documents/authenticate_with_password/{collection_restriction.pk}/",
    }


@pytest.mark.parametrize("shut", ["page", "documents"])
def test_correct_password_is_throttled_after_failed_attempts(client, addresses, set_rate_limit, shut):
    set_rate_limit("shared_password_failed", "2/h/key")
    data = {"return_url": "/"}
    assert client.post(addresses[shut], data | {"password": WORD}).status_code == 302
    for _ in range(2):
        assert client.post(addresses[shut], data | {"password": "essai"}).status_code == 200
    assert client.post(addresses[shut], data | {"password": WORD}).status_code == 429
    assert client.get(addresses[shut]).status_code == 200


def test_password_change_revokes_existing_access(client, site, addresses):
    def is_asked():
        return 'name="password"' in client.get(site.missions.url).text

    client.post(addresses["page"], {"return_url": "/", "password": WORD})
    assert not is_asked()
    PageViewRestriction.objects.update(password="autre")
    assert is_asked()


@pytest.mark.parametrize(("password", "is_taken"), [("onco", False), ("un mot pour les amis", True)])
def test_short_password_is_rejected(site, staff_client, password, is_taken):
    url = reverse("wagtailadmin_pages:set_privacy", args=[site.missions.pk])
    staff_client(Role.EDITOR_IN_CHIEF).post(url, {"restriction_type": "password", "password": password})
    assert PageViewRestriction.objects.exists() is is_taken
