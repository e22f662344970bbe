"""DEBUG=False with the hashed files of production: a missing one is a 500 that DEBUG hides.

Run by `make test-manifest`, after collectstatic.
"""

import os
import re

import pytest
from django.conf import settings
from django.test import Client
from django.urls import resolve

from cms.backoffice.roles import Role
from tests.project import world
from tests.project.addresses import address
from tests.project.crawl import menu_made_once
from tests.project.routes import page_routes, routes
from tests.project.visitors import recognised_once

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.skipif(
        not os.environ.get("TEST_STATIC_MANIFEST"), reason="needs the collected files: make test-manifest"
    ),
]


def kind_of(route):
    """What tells the screen of a route from those that need other files."""
    view = resolve(address(route).partition("?")[0]).func
    is_common = re.search("/(history|history-results|usage|results)/", route.pattern)
    return getattr(view, "view_class", view) if is_common else route.pattern


def test_every_screen_finds_its_files(client, staff):
    world.build()
    assert not settings.DEBUG
    assert "Manifest" in settings.STORAGES["staticfiles"]["BACKEND"]
    user = staff(Role.NETWORK_ADMINISTRATOR)
    user.is_superuser = True
    user.save()
    client.force_login(user)
    # Signing out would end the visit, the fail whale fails on purpose, and no worker beats here.
    aside = ("logout", "failwhale", "health")
    tried = [route for route in routes() if not any(word in route.pattern for word in aside)]
    # Every kind of record has these screens, drawn by one template: one of each view is enough.
    alike = {kind_of(route): route for route in tried}
    urls = [address(route) for route in alike.values()]
    urls += [page.url for _, _, page in page_routes()]
    visitor = Client()
    seen = 0
    with menu_made_once(), recognised_once():
        for url in urls:
            response = client.get(url)
            if response.streaming:
                response.getvalue()
            assert response.status_code < 500, url
            seen += response.status_code == 200
    for _, _, page in page_routes():
        assert visitor.get(page.url).status_code == 200
    assert visitor.get("/nulle-part/").status_code == 404
    assert seen > 100
