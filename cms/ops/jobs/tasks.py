"""Periodic jobs of every installation: scheduled publishing, task recovery, old results and sessions."""

from django.core.management import call_command
from django.db import connection
from django.utils import timezone

from cms.ops.jobs.recovery import TASK_BACKEND_ALIAS, recover_lost_tasks
from cms.ops.jobs.registry import periodic


@periodic("publish_scheduled", label="Publication programmée des pages", cron="* * * * *")
def publish_scheduled() -> None:
    call_command("publish_scheduled")


@periodic("recover_lost_tasks", label="Reprise des tâches interrompues", cron="* * * * *")
def recover() -> None:
    recover_lost_tasks()


@periodic("prune_task_results", label="Effacement des anciens comptes rendus de tâches", cron="0 5 * * *")
def prune_task_results() -> None:
    # The options are passed as command-line strings, because call_command does not convert keyword arguments.
    options = (f"--backend={TASK_BACKEND_ALIAS}", "--queue-name=*", "--min-age-days=14", "--verbosity=0")
    call_command("prune_db_task_results", *options)


@periodic("clear_sessions", label="Effacement des sessions expirées", cron="0 * * * *")
def clear_sessions() -> None:
    """Also delete the expired entries of the default cache, which Django keeps until they are read again."""
    call_command("clearsessions")
    with connection.cursor() as cursor:
        now = connection.ops.adapt_datetimefield_value(timezone.now())
        cursor.execute("DELETE FROM django_cache WHERE expires < %s", [now])
