"""The periodic jobs of the catalogue."""

from cms.ops.jobs.registry import periodic
from training.catalogue import services


@periodic("catalogue.alerts", label="Alertes d’ouverture des inscriptions", cron="*/15 * * * *")
def send_session_alerts() -> None:
    services.send_alerts()
