"""Django's `collectstatic`, with a umask that lets the web server read the static files.

Every other file that the site writes is readable only by its own system account.
On a server, this is the last step of a release's build, so it also refuses a release that could not start.
"""

import os
from pathlib import Path

from django.conf import settings
from django.contrib.staticfiles.management.commands import collectstatic
from django.core.management import CommandError

RELEASES_DIR = Path("/opt/maillage/releases")
#: The build writes this file (deploy/common.sh), and the services do not start without it.
RELEASE_SETTINGS = "deploy/release.env"
OUTDATED_COMMAND_MESSAGE = (
    "La commande « maillage » de ce serveur est trop ancienne pour installer cette version. Le site n’a pas "
    "été modifié. Mettez votre clone à jour (git pull), puis lancez sa propre commande :\n"
    "/root/maillage/deploy/maillage upgrade /root/maillage"
)


class Command(collectstatic.Command):
    def handle(self, **options):
        is_release = settings.BASE_DIR.parent == RELEASES_DIR
        if is_release and not (settings.BASE_DIR / RELEASE_SETTINGS).exists():
            raise CommandError(OUTDATED_COMMAND_MESSAGE)
        os.umask(0o022)
        return super().handle(**options)
