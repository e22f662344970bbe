"""Periodic jobs of the directories."""

from django.tasks import task

from care.boards.services.centres import update_board_centres
from care.boards.services.sessions import plan_all_sessions
from care.boards.services.week_53 import ask_about_week_53
from care.care_services.services.service_contacts import purge_old_listing_requests
from care.entries.services import confirmations, error_reports
from care.models import CareService, TumorBoard
from care.trials.services import refresh, sites
from cms.ops.jobs.recovery import resumable
from cms.ops.jobs.registry import periodic

periodic("care.follow_attachments", label="Rattacher les RCP à leur nouveau 3C", cron="5 0 * * *")(
    update_board_centres
)
periodic("care.plan_sessions", label="Planifier un an de séances de RCP", cron="10 0 * * *")(
    plan_all_sessions
)
periodic("care.ask_about_week_53", label="Signaler la semaine 53 aux secrétariats de RCP", cron="0 8 * * *")(
    ask_about_week_53
)
periodic("care.forget_reports", label="Effacer les anciens signalements d’erreur", cron="0 5 * * *")(
    error_reports.delete_old_error_reports
)
periodic("care.forget_requests", label="Effacer les demandes d’annuaire sans suite", cron="0 5 * * *")(
    purge_old_listing_requests
)
periodic(
    "care.show_confirmations", label="Actualiser les dates de confirmation des annuaires", cron="*/15 * * * *"
)(confirmations.publish_confirmations)


@periodic("care.remind_contacts", label="Rappeler les fiches d’annuaire à confirmer", cron="0 8 * * *")
def remind_directory_contacts() -> None:
    confirmations.send_confirmation_reminders(TumorBoard.objects.outside_yearly_form())
    confirmations.send_confirmation_reminders(CareService.objects.all())


periodic("care.read_trials", label="Lire le registre des essais, s’il a une semaine", cron="30 4 * * *")(
    refresh.read_register_if_due
)
periodic("care.close_trial_sites", label="Fermer les centres d’essais à la date prévue", cron="5 0 * * *")(
    sites.close_due_sites
)


@resumable
@task(backend="background")
def read_trial_register_now() -> None:
    refresh.read_register()
