#!/usr/bin/env python
"""Django's command line, which uses the development settings by default."""

import os
import sys

from cms import cli


def set_default_settings() -> None:
    """Choose the development settings, unless the environment is that of a server."""
    if "DJANGO_SETTINGS_MODULE" in os.environ:
        return
    if cli.is_server_environment():
        os.environ["DJANGO_SETTINGS_MODULE"] = cli.PRODUCTION_SETTINGS
    else:
        os.environ["DJANGO_SETTINGS_MODULE"] = cli.DEVELOPMENT_SETTINGS
        os.environ.setdefault("DEBUG", "1")


if __name__ == "__main__":
    set_default_settings()
    cli.execute(sys.argv)
