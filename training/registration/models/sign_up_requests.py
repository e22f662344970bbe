"""The sign-up form of a visitor without an account, kept until they confirm their e-mail address."""

from datetime import datetime

from django.db import models
from django.db.models import Q

from training.catalogue.models import CourseSession
from training.registration.models.registrations import Registration


class SignUpRequest(models.Model):
    """A submitted guest form. It refers to no person, because anybody may have typed the address.

    Confirming it creates the registration and empties `form_data`. The row then remains so that the e-mailed
    link leads to that registration.
    """

    session = models.ForeignKey(
        CourseSession, models.CASCADE, related_name="sign_up_requests", verbose_name="session"
    )
    email = models.EmailField("adresse e-mail", db_index=True)
    #: {field name: list of submitted values}. The form is validated again on confirmation.
    form_data = models.JSONField("réponses", default=dict)
    #: A keyed hash of the visitor's IP address, until they confirm.
    ip_key = models.CharField(max_length=64, blank=True, db_index=True)
    created_at = models.DateTimeField("demandée le", auto_now_add=True)
    held_until = models.DateTimeField("place retenue jusqu’à", null=True)
    registration = models.ForeignKey(
        Registration, models.CASCADE, null=True, related_name="+", verbose_name="inscription"
    )

    class Meta:
        verbose_name = "inscription sans compte"
        verbose_name_plural = "inscriptions sans compte"
        default_permissions = ()
        indexes = [
            models.Index(
                fields=["session", "held_until"], condition=Q(held_until__isnull=False), name="sign_up_holds"
            )
        ]

    def __str__(self):
        return f"Inscription sans compte n° {self.pk}"

    def holds_seat(self, now: datetime) -> bool:
        return self.held_until is not None and now < self.held_until
