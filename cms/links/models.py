from django.db import models
from django.utils import timezone


class Revocation(models.Model):
    """A record that invalidates the links issued for a target before a given time."""

    purpose = models.CharField("usage", max_length=60)
    target_id = models.PositiveBigIntegerField("objet")
    #: Null for every recipient. It is not a foreign key, because it must outlast a merge and its undoing.
    recipient_id = models.PositiveBigIntegerField("destinataire", null=True)
    revoked_at = models.DateTimeField("révoqué le", default=timezone.now)

    class Meta:
        verbose_name = "révocation de liens"
        verbose_name_plural = "révocations de liens"
        default_permissions = ()
        indexes = [models.Index(fields=["purpose", "target_id"], name="links_revocation_target")]

    def __str__(self) -> str:
        return f"{self.purpose} {self.target_id}"
