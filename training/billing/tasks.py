"""Periodic jobs of billing."""

from cms.ops.jobs.registry import periodic
from training.billing.services import card


@periodic("billing.unpaid_seats", label="Places non payées par carte à libérer", cron="*/5 * * * *")
def release_unpaid_seats() -> None:
    card.release_unpaid_seats()
