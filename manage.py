#!/usr/bin/env python
"""Django's command line, which uses the development settings by default."""

import os
import sys

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.core.management import execute_from_command_line


def set_default_settings() -> None:
    """Choose the development settings, unless the environment is that of a server."""
    if "DJANGO_SETTINGS_MODULE" in os.environ:
        return
    if "DATA_KEY" in os.environ or os.environ.get("SITE_URL", "").startswith("https://"):
        # The worker and the commands of a server must have the same settings as cms/wsgi.py.
        os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cms.settings.production")
    else:
        os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cms.settings.dev")
        os.environ.setdefault("DEBUG", "1")


if __name__ == "__main__":
    set_default_settings()
    try:
        execute_from_command_line(sys.argv)
    except ImproperlyConfigured as error:
        if settings.configured:
            raise
        sys.exit(str(error))  # The settings name what to correct: a traceback would bury it.
