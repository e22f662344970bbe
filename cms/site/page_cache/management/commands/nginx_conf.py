"""The command that prints the nginx configuration for this installation."""

from urllib.parse import urlsplit

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from cms.site.page_cache.nginx import render_nginx_config


class Command(BaseCommand):
    help = "Print the configuration of nginx for this installation."

    def add_arguments(self, parser):
        host = urlsplit(settings.SITE_URL).hostname
        parser.add_argument(
            "--upstream",
            default=get_upstream_address(settings.BIND),
            help="where gunicorn listens (default: BIND, PORT)",
        )
        parser.add_argument(
            "--certificates",
            default=f"/etc/letsencrypt/live/{host}",
            help="folder of fullchain.pem and privkey.pem",
        )
        parser.add_argument(
            "--plain", metavar="ADDRESS", help="listen there without HTTPS, behind what ends it (--front)"
        )
        parser.add_argument(
            "--front", metavar="ADDRESS", help="address or network of what ends HTTPS and says who visits"
        )
        parser.add_argument(
            "--logs", metavar="FOLDER", default="/var/log/nginx", help="where nginx writes its logs"
        )
        parser.add_argument(
            "--shared", action="store_true", help="nginx has other sites: never be its default one"
        )

    def handle(self, *, upstream, certificates, plain, front, logs, shared, **options):
        if plain and not front and settings.SITE_URL.startswith("https:"):
            raise CommandError(
                "--plain needs --front, the address of what ends HTTPS: else every visitor would have that "
                "address, and they would all share its rate limits."
            )
        self.stdout.write(
            render_nginx_config(
                upstream=upstream,
                certificates=certificates,
                plain=plain,
                front=front,
                logs=logs,
                shared=shared,
            )
        )


def get_upstream_address(bind: str) -> str:
    """Return the address at which nginx, on the same machine, reaches a gunicorn bound to `bind`."""
    host, _, port = bind.rpartition(":")
    return f"127.0.0.1:{port}" if host in ("", "0.0.0.0", "[::]") else bind  # noqa: S104 compared, not listened to
