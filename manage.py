#!/usr/bin/env python
"""Django's command line. Settings default to production, which refuses to start half configured."""

import atexit
import gc
import os
import sys

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.core.management import execute_from_command_line

if __name__ == "__main__":
    # Loading the apps creates a million lasting objects. Scanning them again and again, and once more at the
    # exit, took a third of a short command.
    gc.set_threshold(20_000)
    atexit.register(gc.freeze)
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cms.settings.production")
    try:
        execute_from_command_line(sys.argv)
    except ImproperlyConfigured as error:
        if settings.configured:
            raise
        sys.exit(str(error))  # The settings name what to correct: a traceback would bury it.
