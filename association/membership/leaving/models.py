"""The model for resignations."""

from django.db import models
from django.db.models import Q

from association.membership.joining.models.texts import private_storage
from association.membership.models.memberships import Membership
from cms.core.french import elide


class Resignation(models.Model):
    """The letter by which a member resigns."""

    membership = models.OneToOneField(
        Membership, models.CASCADE, related_name="resignation", verbose_name="adhésion"
    )
    letter_date = models.DateField("lettre du", null=True, blank=True)
    received_on = models.DateField("reçue le")
    effective_on = models.DateField("date d’effet")
    signatory = models.CharField("signataire", max_length=120, blank=True)
    capacity = models.CharField("qualité", max_length=120, blank=True)
    letter = models.FileField("lettre", upload_to="resignations/", storage=private_storage, blank=True)
    created_at = models.DateTimeField("saisie le", auto_now_add=True)

    class Meta:
        verbose_name = "démission"
        verbose_name_plural = "démissions"
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=Q(letter_date__lte=models.F("received_on")),
                name="resignation_written_before_received",
                violation_error_message="La date de réception ne peut pas précéder la date de la lettre.",
            )
        ]

    def __str__(self) -> str:
        return f"Démission {elide('de', self.membership)}"
