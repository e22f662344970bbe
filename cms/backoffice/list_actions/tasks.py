"""The job that deletes the old runs of list actions."""

from cms.backoffice.list_actions.runs import purge_old_runs
from cms.ops.jobs.registry import periodic

periodic("purge_list_actions", label="Suppression des anciens résultats d’actions", cron="10 5 * * *")(
    purge_old_runs
)
