"""Periodic jobs of the observatory."""

from association.people.services.follow_up_tasks import send_overdue_reminders
from cms.ops.jobs.registry import periodic
from observatory.activity import services
from observatory.indicators.services import snapshot_year_end_values, store_yearly_values
from observatory.models import Extract, Lesson, Sentinel
from observatory.reports.services.deliveries import update_edition_deliveries
from observatory.reports.services.reports import remind_chapter_owners
from observatory.sentinels.services import run_survey_schedule


@periodic("observatory.activity", label="Analyser et publier l’activité des RCP", cron="0 */6 * * *")
def monitor_activity() -> None:
    if Extract.objects.exists():
        services.raise_alerts()
        services.publish_when_due()
        services.send_submission_reminders()


@periodic("observatory.sentinels", label="Interroger les sentinelles", cron="0 8,14 * * *")
def run_sentinel_surveys() -> None:
    if Sentinel.objects.exists():
        run_survey_schedule()


@periodic("observatory.lessons", label="Rappeler les actions en retard", cron="0 8 * * *")
def send_lesson_reminders() -> None:
    send_overdue_reminders(Lesson.objects.all())


periodic("observatory.chapters", label="Rappeler les chapitres à écrire", cron="0 8 * * *")(
    remind_chapter_owners
)
periodic("observatory.edition_deliveries", label="Enregistrer la remise des rapports", cron="0 * * * *")(
    update_edition_deliveries
)
periodic("observatory.year_end", label="Archiver les chiffres de fin d’année", cron="10 0 * * *")(
    snapshot_year_end_values
)
periodic("observatory.curves", label="Recalculer les courbes des indicateurs", cron="20 * * * *")(
    store_yearly_values
)
