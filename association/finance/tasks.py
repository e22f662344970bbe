"""Periodic jobs of the ledger."""

from association.finance.card.services import get_checkouts_to_read, read_checkouts
from cms.ops.jobs.registry import periodic


@periodic("finance.checkouts", label="Paiements par carte à vérifier", cron="*/5 * * * *")
def read_open_checkouts() -> None:
    """Record what a lost notification would have announced. The job fails while HelloAsso is unavailable."""
    read_checkouts(get_checkouts_to_read())
