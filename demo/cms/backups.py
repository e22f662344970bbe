"""The demonstration's last verified restore, which is invented like the rest."""

from cms.ops.backup.verification import get_settings_digest
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import record_result


def record_verified_restore() -> None:
    summary = (
        "Exemple inventé pour la démonstration : 117 729 lignes et 399 fichiers restaurés à l’identique."
    )
    record_result(Operation.RESTORE, summary=summary, settings_digest=get_settings_digest())
