"""Periodic jobs of the observatory."""

from datetime import timedelta

from cms.jobs.registry import periodic
from observatory.activity.services import alerts, bulletins, reminders
from observatory.lessons.services import remind_of_lessons
from observatory.models import Extract, Sentinel
from observatory.sentinels.services.cycles import keep_going


@periodic("observatory.activity", label="Juger et publier l’activité des RCP", every=timedelta(hours=6))
def follow_activity():
    if Extract.objects.exists():
        alerts.raise_alerts()
        bulletins.publish_when_due()
        reminders.remind_of_deliveries()


@periodic("observatory.sentinels", label="Interroger et relancer les sentinelles", every=timedelta(hours=6))
def follow_sentinels():
    if Sentinel.objects.exists():
        keep_going()


periodic("observatory.lessons", label="Rappeler les suites de crise en retard", every=timedelta(days=1))(
    remind_of_lessons
)
