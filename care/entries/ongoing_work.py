"""What stops if the care directories are switched off."""

from django.db.models import QuerySet

from care.entries.models.changes import ValidationBatch
from cms.backoffice import module_effects


@module_effects.register("Validations demandées à l’autorité, qui ne pourra plus répondre")
def get_sent_batches() -> QuerySet[ValidationBatch]:
    return ValidationBatch.objects.filter(sent_at__isnull=False, answered_at=None)
