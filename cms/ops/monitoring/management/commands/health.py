"""The command that prints the state of the site, and what somebody must do about it."""

import sys
from contextlib import suppress

from django.core.management.base import BaseCommand, CommandParser
from django.db import DatabaseError

from cms.core.french import format_count
from cms.ops.jobs.health import describe_problem, run_health_checks
from cms.ops.monitoring.certificate import record_certificate_expiry
from cms.ops.monitoring.site_state import Level, StateLine, get_state_lines, get_update_note, get_worst_level

EXIT_CODES = {Level.FAILURE: 1, Level.TO_DO: 2}


class Command(BaseCommand):
    help = "Affiche l’état du site. Le code de sortie est 1 en cas de panne, 2 s’il reste des choses à faire."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        for option in ("--failure", "--to-do"):
            parser.add_argument(
                option, action="append", default=[], metavar="TEXTE", help="une ligne de « maillage status »"
            )

    def handle(self, *, failure: list[str], to_do: list[str], **options: object) -> None:
        lines = self.get_lines()
        lines += [StateLine(text, Level.FAILURE) for text in failure]
        lines += [StateLine(text, Level.TO_DO) for text in to_do]
        for line in lines:
            self.write_line(line)
        level = get_worst_level(lines)
        if level == Level.OK:
            self.stdout.write("Tout est en ordre.")
            return
        count = sum(1 for line in lines if not line.is_ok)
        self.stdout.write(f"Bilan : {format_count(count, 'point')} à traiter.")
        sys.exit(EXIT_CODES[level])

    def get_lines(self) -> list[StateLine]:
        checks = run_health_checks()["checks"]
        if checks["database"]["ok"] and checks["migrations"]["ok"]:
            # A new server, or a certificate that was just replaced, does not wait for the hourly job.
            with suppress(DatabaseError):  # A full disk refuses the write, and must still be reported.
                record_certificate_expiry()
            if note := get_update_note():
                self.stdout.write(note)
            return get_state_lines(checks)
        # The other checks fail because of this one, except that a full disk may be its cause.
        blocking = "migrations" if checks["database"]["ok"] else "database"
        names = [name for name in (blocking, "disk") if not checks[name]["ok"]]
        return [StateLine(describe_problem(name, checks[name]), Level.FAILURE) for name in names]

    def write_line(self, line: StateLine) -> None:
        label = line.level.label if line.is_ok else line.level.label.upper()
        text = f"{line.title} : {line.status}" if line.status else line.title
        self.stdout.write(f"{label:<12}{text}")
        notes = () if line.is_ok else (line.error, line.instructions)
        for note in filter(None, notes):
            self.stdout.write(f"{'':<12}{note}")
