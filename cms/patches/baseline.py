"""The operation of a baseline migration (docs/releasing.md).

After each operation, Django rebuilds the classes of all the models that are related to the changed one, which
here is nearly all. It only does so for a state whose classes are cached, and no public API drops that cache.
"""

from collections.abc import Sequence
from importlib import import_module

from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations import Migration
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.operations.base import Operation
from django.db.migrations.state import ProjectState


def load_migration(app_label: str, name: str) -> Migration:
    package, _ = MigrationLoader.migrations_module(app_label)
    return import_module(f"{package}.{name}").Migration(name, app_label)


class CreateFinalTables(Operation):
    """Create the tables of some migrations as the last of them leaves them, without the steps in between.

    It runs none of their Python or SQL, and changes no table that exists already.

    Args:
        migrations: The app label and the name of each migration, in an order in which they can be applied.
    """

    reversible = False

    def __init__(self, migrations: Sequence[tuple[str, str]]) -> None:
        self.migrations = migrations

    def describe(self) -> str:
        return f"Create the tables of {len(self.migrations)} migrations"

    def state_forwards(self, app_label: str, state: ProjectState) -> None:
        vars(state).pop("apps", None)
        state.is_delayed = False  # No class is out of date, so a RunPython need not rebuild them.
        for key in self.migrations:
            load_migration(*key).mutate_state(state, preserve=False)

    def database_forwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        for key in sorted(to_state.models.keys() - from_state.models.keys()):
            model = to_state.apps.get_model(*key)
            if self.allow_migrate_model(schema_editor.connection.alias, model):
                schema_editor.create_model(model)
        # With statements left for the end, Django would record the migration outside its transaction.
        for statement in schema_editor.deferred_sql:
            schema_editor.execute(statement, None)
        schema_editor.deferred_sql.clear()
