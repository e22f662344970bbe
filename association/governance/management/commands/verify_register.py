"""`verify_register [COPY.zip …]`: check that the site's registers, or copies of them, are unaltered."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import TYPE_CHECKING

from django.core.management.base import BaseCommand, CommandError

from association.governance.models import Body
from association.governance.register import services

if TYPE_CHECKING:
    from association.governance.register.rules import ChainFailure


class Command(BaseCommand):
    help = "Check the registers of deliberations, or copies of them; names the first broken link."

    def add_arguments(self, parser):
        parser.add_argument(
            "copies", nargs="*", type=Path, metavar="COPY.zip", help="copies to check instead"
        )

    def handle(self, *args, copies, **options):
        broken = self.check_copies(copies) if copies else self.check_site()
        if broken:
            raise CommandError(
                f"{broken} registres ne sont pas intacts." if broken > 1 else "1 registre n’est pas intact."
            )

    def check_site(self) -> int:
        """Verify the register of each body, and return the number of broken ones."""
        bodies = Body.objects.filter(register__isnull=False).distinct()
        if not bodies:
            self.stdout.write("Aucun procès-verbal n’est encore au registre.")
        return sum(
            self.report_result(f"{body.name} ({body.register.count()})", services.verify_register(body))
            for body in bodies
        )

    def check_copies(self, copies: Iterable[Path]) -> int:
        """Verify exported copies, and return the number of broken ones."""
        broken = 0
        for path in copies:
            try:
                with path.open("rb") as file:
                    broken += self.report_result(path.name, services.verify_copy(file))
            except (OSError, ValueError) as error:
                raise CommandError(f"{path.name} : ce n’est pas la copie d’un registre.") from error
        return broken

    def report_result(self, name: str, first_break: ChainFailure | None) -> bool:
        """Print the result for one register, and return whether it is broken."""
        self.stdout.write(
            f"{name} : {f'{first_break.name}, {first_break.reason}.' if first_break else 'intact.'}"
        )
        return first_break is not None
