#!/usr/bin/env python
"""Django's command line, which uses the development settings by default."""

import os
import sys

# An upgrade is run by the former release's command, and up to 1.2 that one builds with Debian's Python.
# This file is the first that it runs, so an older Python must be able to parse it.
if sys.version_info < (3, 15):  # noqa: UP036
    sys.exit(
        f"Maillage demande Python 3.15 ou plus récent, et non {sys.version.split()[0]}.\n"
        "Pour mettre à jour un serveur, installez-le (« Install Python » dans docs/installation.md), mettez "
        "votre clone à jour (git pull), puis lancez sa propre commande :\n"
        "/root/maillage/deploy/maillage upgrade /root/maillage"
    )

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
