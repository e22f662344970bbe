"""The periodic job of working groups."""

from association.groups.services.digest import send_digests
from cms.ops.jobs.registry import periodic


@periodic("groups.digest", label="Annonce des nouveaux documents des groupes", cron="0 8,14,18 * * *")
def digest() -> None:
    """Announce yesterday's documents and minutes. The later runs catch up if the worker was down."""
    send_digests()
