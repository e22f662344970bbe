"""The model for data disclosures."""

from django.core.exceptions import ValidationError
from django.db import models

from cms.backoffice.fields import validate_plausible_date
from cms.core.dated import today
from steering.fields import long_text_field, optional_foreign_key


class Disclosure(models.Model):
    """A record of which data left the network, for whom and why. The data itself is not stored."""

    class Level(models.TextChoices):
        REGION = "region", "Des totaux, sans nom"
        FACILITIES = "structures", "Des chiffres par structure"
        PEOPLE = "personnes", "Des noms ou des coordonnées de professionnels"

    on = models.DateField("transmises le", default=today, validators=[validate_plausible_date])
    recipient = models.CharField("destinataire", max_length=200)
    data_description = long_text_field(
        "données concernées", blank=False, help_text="Leur nature et leur période."
    )
    purpose = long_text_field("finalité", blank=False)
    level = models.CharField("niveau de détail", max_length=10, choices=Level, default=Level.REGION)
    basis = models.CharField(
        "base légale",
        max_length=200,
        blank=True,
        help_text="Une obligation légale, l’accord des intéressés.",
    )
    agreement = optional_foreign_key("steering.Agreement", "convention", limit_choices_to={"kind": "donnees"})
    project = optional_foreign_key("steering.Project", "étude", limit_choices_to={"kind": "etude"})

    class Meta:
        verbose_name = "transmission de données"
        verbose_name_plural = "transmissions de données"
        ordering = ["-on", "-pk"]
        default_permissions = ("add", "change", "view")

    def __str__(self):
        return f"{self.recipient}, le {self.on:%d/%m/%Y}"

    def clean(self):
        if self.level != self.Level.REGION and not (self.basis or self.agreement_id):
            raise ValidationError(
                {
                    "basis": "Ces données sont nominatives : indiquez la base légale ou la convention qui "
                    "autorise leur transmission."
                }
            )
