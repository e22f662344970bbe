"""The command to which `maillage check-updates` gives what it has read in the repository."""

import sys
from argparse import ArgumentParser

from django.core.management.base import BaseCommand

from cms.ops.monitoring import updates


class Command(BaseCommand):
    help = (
        "Note la dernière version, lue sur l’entrée standard avant son CHANGELOG.md (maillage check-updates)."
    )
    requires_system_checks = ()

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--failure", choices=updates.FAILURES, help="pourquoi rien n’a été lu")

    def handle(self, *, failure: str | None, **options: object) -> None:
        if failure:
            updates.record_failure(failure)
        else:
            version, _, changelog = sys.stdin.buffer.read().decode(errors="replace").partition("\n")
            updates.record_latest_version(version=version, changelog=changelog)
        status = updates.get_update_status()
        if status.error and status.latest:
            self.stderr.write(f"Aujourd’hui, {status.error}.")
        self.stdout.write(f"{status}.")
