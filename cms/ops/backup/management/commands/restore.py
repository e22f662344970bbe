"""The command that verifies an archive, then restores the installation from it."""

from datetime import datetime
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError, CommandParser

from cms.core.demonstration import is_demonstration_data
from cms.core.french import french_date
from cms.ops.backup import id_gap, replaced_data, safety_copy
from cms.ops.backup.errors import BackupError
from cms.ops.backup.services import BackupSummary, check_archive, get_code_migrations, restore
from cms.ops.jobs.data_time_zone import describe_mismatch, set_data_time_zone


class Command(BaseCommand):
    help = "Restaure une archive de « backup ». Les services doivent être arrêtés."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("archive", type=Path)
        parser.add_argument(
            "--force", action="store_true", help="remplace une base et des fichiers qui ne sont pas vides"
        )
        parser.add_argument(
            "--check",
            action="store_true",
            help="vérifie seulement l’archive ; le site peut rester en service",
        )
        parser.add_argument(
            "--key", type=Path, metavar="FICHIER", help="la clé privée, pour une archive chiffrée"
        )

    def handle(self, *, archive: Path, force: bool, check: bool, key: Path | None, **options: Any) -> None:
        try:
            if check:
                check_archive(archive=archive, key=key)
                self.stdout.write("L’archive est intacte et convient à cette installation.")
                return
            outcome = restore(archive=archive, force=force, key=key)
        except BackupError as backup_error:
            raise CommandError(str(backup_error)) from None
        except OSError as error:
            raise CommandError(
                f"La restauration a échoué, aucune donnée n’a été modifiée : {error.strerror or error}."
            ) from None
        made_at = french_date(datetime.fromisoformat(outcome.made_at), "j F Y à H:i")
        self.stdout.write(f"Restauré : l’état du {made_at}")
        self.stdout.write(str(outcome))
        losses = self.bring_up_to_date(outcome)
        self.write_warnings(outcome)
        self.write_next_steps(outcome, losses)

    def write_warnings(self, outcome: BackupSummary) -> None:
        # The manifest does not always say so: a server can restore its own backups, whatever they hold.
        if is_demonstration_data() and not settings.DEMO:
            self.stderr.write("Attention : ces données viennent de la démonstration, et sont inventées.")
        if not outcome.has_data_key:
            self.stderr.write(
                "Attention : il manque la clé DATA_KEY du site d’origine (pour un essai, son fichier "
                "secret_key). Ajoutez-la à la fin de DATA_KEY_FALLBACKS avant de relancer le site : sans "
                "elle, les seconds facteurs et les adresses bloquées ne sont pas reconnus."
            )
        for warning in outcome.warnings:
            self.stderr.write(warning)
        if mismatch := describe_mismatch():
            self.stderr.write(mismatch)

    def write_next_steps(self, outcome: BackupSummary, losses: list[str]) -> None:
        if losses:
            self.stdout.write("Ce qui manque depuis la sauvegarde :")
        for sentence in losses:
            self.stdout.write(f"- {sentence}")
        if outcome.is_trial:
            self.stdout.write("L’essai est repris, avec ses comptes : n’y saisissez plus rien.")
            return
        self.stdout.write(
            "Chacun devra se reconnecter. Les e-mails et les newsletters en attente ont peut-être été "
            "envoyés depuis la sauvegarde : ils ne seront pas renvoyés automatiquement. Une fois le site "
            "rouvert, traitez-les depuis l’accueil du back-office."
        )
        self.stdout.write(
            "Les comptes, les rôles, les mots de passe et les seconds facteurs sont ceux de ce jour-là : "
            "dans « Équipe », refermez aussitôt ceux qui ont été fermés depuis."
        )
        self.stdout.write(
            "Les contenus dépubliés, réservés ou supprimés depuis sont rétablis : "
            "refaites ces changements dès la réouverture du site."
        )

    def bring_up_to_date(self, outcome: BackupSummary) -> list[str]:
        """Migrate the restored data, add what the replaced database knew, and return what is lost."""
        made_at = datetime.fromisoformat(outcome.made_at)
        last_ids = replaced_data.plan_last_ids(made_at)
        id_gap.skip_ids(last_ids)
        if outcome.migrations != get_code_migrations():
            self.stdout.write("Cette archive vient d’une version antérieure. Ses données sont mises à jour.")
            with safety_copy.skipped():
                call_command("prepare")
            id_gap.skip_ids(last_ids)  # SQLite forgets the gap of a table that a migration rebuilds.
        set_data_time_zone(outcome.time_zone)
        return replaced_data.carry_over(made_at)
