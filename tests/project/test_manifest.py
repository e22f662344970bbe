"""Tests that static files can be collected as in production, and that pages use the hashed names.

In every other test, `tests.guards.CheckedStaticFilesStorage` checks that the referenced files exist.
"""

import re

import pytest
from django.core.management import call_command
from django.test import Client

from cms.settings import base

pytestmark = pytest.mark.slow


def test_pages_use_the_collected_static_files(site, officer_client, settings, tmp_path):
    settings.STATIC_ROOT = tmp_path
    settings.STORAGES = settings.STORAGES | {"staticfiles": base.STORAGES["staticfiles"]}
    settings.WHITENOISE_SKIP_COMPRESS_EXTENSIONS = ["css", "js", "map", "svg", "woff2"]
    call_command("collectstatic", interactive=False, verbosity=0)
    for path in ("/", site.members.url, "/nulle-part/"):
        names = re.findall(r'(?:src|href)="/static/([^"?#]+)', Client().get(path).text)
        assert names, path
        for name in names:
            assert re.search(r"\.[0-9a-f]{12}\.\w+$", name) and (tmp_path / name).is_file(), (path, name)
    assert officer_client.get("/admin/").status_code == 200
