"""The periodic jobs and background tasks for people and staff."""

from django_tasks import task

from association.people.services import declarations, profile_reminders, rpps_loads, staff
from cms.ops.jobs.recovery import on_recovery, resumable
from cms.ops.jobs.registry import periodic


@periodic("staff_roles", label="Rôles de l’équipe qui commencent ou finissent", cron="* * * * *")
def staff_roles():
    staff.sync_all_groups()


@periodic("declaration_reminders", label="Rappels des déclarations d’intérêts", cron="0 8,14 * * *")
def declaration_reminders():
    declarations.send_declaration_reminders()


@periodic("profile_reminders", label="Rappels annuels des profils à confirmer", cron="0 8 * * *")
def yearly_profile_reminders():
    profile_reminders.send_profile_reminders()


@resumable
@task(backend="background")
def read_rpps_file(load_id: int) -> None:
    """Load an uploaded RPPS file. After a crash, the task restarts from the beginning of the file."""
    try:
        rpps_loads.process_load(load_id)
    except Exception:
        rpps_loads.mark_load_failed(
            load_id, "L’import a été interrompu par une erreur imprévue : prévenez l’administration."
        )
        raise


@on_recovery(read_rpps_file)
def _fail_load_unless_resumed(recovery, load_id):
    if not recovery.resumed:
        rpps_loads.mark_load_failed(load_id, f"L’import n’a pas pu se terminer. {recovery.message}")
