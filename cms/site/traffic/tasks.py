"""The periodic job that counts visits and downloads every five minutes."""

from cms.ops.jobs.registry import periodic
from cms.site.traffic import buffer_reading, link_clicks, monthly_visitors


@periodic("traffic.fold", label="Comptage des visites et des téléchargements", cron="*/5 * * * *")
def load_traffic_counts() -> None:
    """Load this machine's buffer into the database. It is safe to interrupt, repeat or run concurrently."""
    link_clicks.sort_pending_clicks()
    buffer_reading.read_buffer()
    buffer_reading.delete_orphan_buffer_rows()
    monthly_visitors.merge_estimates()
    monthly_visitors.share_current_salt()
