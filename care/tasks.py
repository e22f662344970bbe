"""Periodic jobs of the directories."""

from datetime import timedelta

from care.boards.services.centres import follow_attachments
from care.boards.services.sessions import plan_all_sessions
from care.entries.services import confirmations, error_reports
from care.models import TumorBoard
from cms.jobs.registry import periodic

DAY = timedelta(days=1)

periodic("care.follow_attachments", label="Donner les RCP à leur nouveau 3C", every=DAY)(follow_attachments)
periodic("care.plan_sessions", label="Prévoir un an de séances de RCP", every=DAY)(plan_all_sessions)
periodic("care.forget_reports", label="Effacer les anciens signalements d’erreur", every=DAY)(
    error_reports.forget_old_reports
)
periodic(
    "care.show_confirmations", label="Montrer les confirmations des annuaires", every=timedelta(minutes=15)
)(confirmations.show_confirmations)


@periodic("care.remind_keepers", label="Rappeler les RCP à confirmer", every=DAY)
def remind_keepers():
    confirmations.remind_keepers(TumorBoard.objects.all())
