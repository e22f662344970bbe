"""The job that completes the events whose day has come."""

from association.life_events import services
from cms.ops.jobs.registry import periodic


@periodic("life_events.apply", label="Changements de situation prévus", cron="5 * * * *")
def apply_due_events() -> None:
    services.apply_due_events()
