"""Django's `migrate`, which fills an empty database from the schema snapshot and refuses an obsolete one."""

from django.core.management import CommandError
from django.core.management.commands import migrate
from django.db import connection
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.recorder import MigrationRecorder

from cms.ops.installation import snapshot

#: The options that ask for something other than migrating the whole database.
NON_DEFAULT_MODE_OPTIONS = (
    "app_label",
    "migration_name",
    "fake",
    "fake_initial",
    "plan",
    "check_unapplied",
    "prune",
)
#: The migrations that only the databases created before a reset have applied: versions 0.2 to 0.4.
OBSOLETE_MIGRATIONS = {
    ("people", name) for name in ("0001_user", "0003_trigram_indexes", "0003_name_indexes")
}
OBSOLETE_DATABASE_MESSAGE = (
    "Cette base de données a été créée par Maillage 0.4 ou une version antérieure, et ne peut pas être mise "
    "à jour. Elle n’a pas été modifiée.\n"
    "Démonstration : lancez « make demo-reset ».\n"
    "Site réel : suivez « Database from before version 1.0 » dans docs/runbook.md."
)


class Command(migrate.Command):
    def add_arguments(self, parser):
        super().add_arguments(parser)
        parser.add_argument(
            "--one-by-one",
            action="store_true",
            help="Apply every migration, even to an empty database: several minutes.",
        )

    def handle(self, *args, **options):
        if not OBSOLETE_MIGRATIONS.isdisjoint(MigrationRecorder(connection).applied_migrations()):
            raise CommandError(OBSOLETE_DATABASE_MESSAGE)
        is_full_run = options["database"] == connection.alias and not any(
            options[name] for name in NON_DEFAULT_MODE_OPTIONS
        )
        if not is_full_run or options["one_by_one"]:
            super().handle(*args, **options)
            return
        message = (
            f"Tables made from {snapshot.get_path().name}."
            if snapshot.load_if_empty()
            else "No migrations to apply."
        )
        executor = MigrationExecutor(connection)
        if executor.migration_plan(executor.loader.graph.leaf_nodes()):
            super().handle(*args, **options)
        # Django's command is skipped: it would spend seconds rendering the historical models, with nothing to
        # apply.
        elif options["verbosity"]:
            self.stdout.write(message)
