"""The health check that suppressed addresses can still be matched."""

from cms.ops.jobs import health
from newsletter.audiences.models import Suppression


@health.register("objections", problem="Il manque une clé pour lire la liste des adresses bloquées")
def check_suppression_keys() -> dict[str, bool | int]:
    """Count the suppressions hashed with a key that is no longer in use. The check fails if there are any."""
    obsolete_count = Suppression.objects.with_obsolete_key().count()
    return {"ok": obsolete_count == 0, "unknowable": obsolete_count}
