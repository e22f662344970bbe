"""Creation of the tables, and of the rows without which a site does not work."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.apps import AppConfig, apps
from django.contrib.auth.management import create_permissions
from django.core.management import call_command
from django.db import DEFAULT_DB_ALIAS, connection
from django.db.migrations.executor import MigrationExecutor
from django.db.models.signals import post_migrate

from cms.ops.installation.quiet import suppress_info_logs
from cms.ops.jobs.data_time_zone import adopt_time_zone


def has_unapplied_migrations() -> bool:
    executor = MigrationExecutor(connection)
    return bool(executor.migration_plan(executor.loader.graph.leaf_nodes()))


def create_tables() -> None:
    """Apply the missing migrations, and add no role and no page."""
    if has_unapplied_migrations():
        with without_site_setup():
            call_command("migrate", verbosity=0)


def set_up_site_after_migrate(app_config: AppConfig, using: str, **kwargs: object) -> None:
    """Add the cache table, the roles, the reference data and the first pages at the end of `migrate`.

    They follow the current code and settings, so no migration can create them. Neither can it index the site.
    """
    # Django sends the signal for each app that has models, and the roles need the permissions of all.
    apps_with_models = [config for config in apps.get_app_configs() if config.models_module]
    if app_config is not apps_with_models[-1] or using != DEFAULT_DB_ALIAS:
        return
    # `flush` sends the signal too, without a plan, after deleting Wagtail's root page.
    if "plan" not in kwargs or has_unapplied_migrations():
        return
    create_permissions(app_config, verbosity=0)  # Django's own receiver may come after this one.
    adopt_time_zone()
    with suppress_info_logs():
        for command in ("createcachetable", "sync_roles", "load_reference"):
            call_command(command, verbosity=0)
        call_command("init_site", if_new=True, verbosity=0)
        call_command("rebuild_search", if_outdated=True, verbosity=0)


@contextmanager
def without_site_setup() -> Iterator[None]:
    """Make `migrate` create only what the migrations hold, for a caller that fills the tables itself."""
    was_connected = post_migrate.disconnect(set_up_site_after_migrate)
    try:
        yield
    finally:
        if was_connected:
            post_migrate.connect(set_up_site_after_migrate)
