"""Tests of the modules imported at startup, which slow down the site, its workers and every command."""

import pytest

from tests.project.test_settings import run_python

pytestmark = pytest.mark.slow

#: These are slow to load and rarely used, so they are imported inside the functions that need them.
LOADED_WHEN_USED = {"dns", "icalendar", "openpyxl", "pypdfium2", "qrcode", "typst"}
LOADED_WHEN_USED |= {"prometheus_client", "sentry_sdk"}

CHECK = """
import sys
from django.core.management import execute_from_command_line
execute_from_command_line(["manage.py", "check"])
print(*sys.modules)
"""


def test_rarely_used_modules_are_not_imported_at_startup(tmp_path):
    result = run_python("-c", CHECK, folder=tmp_path, module="cms.settings.dev")
    assert result.returncode == 0, result.stderr
    loaded = set(result.stdout.splitlines()[-1].split())
    assert "cms.urls" in loaded  # URL patterns and views count as part of startup.
    assert not LOADED_WHEN_USED & loaded
