"""The record of an alert or a difficulty forwarded to an authority."""

from django.db import models
from django.db.models import Q

from cms.core.account_field import account_field
from cms.core.dated import today


class Forwarding(models.Model):
    class Authority(models.TextChoices):
        ARS = "ars", "ARS"
        INCA = "inca", "INCa"

    alert = models.ForeignKey("observatory.Alert", models.PROTECT, null=True, related_name="forwardings")
    difficulty = models.ForeignKey(
        "observatory.Difficulty", models.CASCADE, null=True, related_name="forwardings"
    )
    authority = models.CharField("destinataire", max_length=5, choices=Authority)
    #: Empty when the authority was informed by other means, such as by phone.
    address = models.EmailField("adresse e-mail", blank=True)
    text = models.TextField("message", max_length=2000)
    on = models.DateField("date", default=today)
    by = account_field("par")

    class Meta:
        verbose_name = "transmission"
        verbose_name_plural = "transmissions"
        ordering = ["-pk"]
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=Q(alert=None, difficulty__isnull=False) | Q(alert__isnull=False, difficulty=None),
                name="forwarding_of_one_thing",
            )
        ]

    def __str__(self) -> str:
        return f"{self.get_authority_display()}, le {self.on:%d/%m/%Y}"
