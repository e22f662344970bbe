"""The sign-up form of a guest, or an order for several people, kept until its e-mail address is confirmed."""

from datetime import datetime

from django.db import models
from django.db.models import Q

from training.catalogue.models import CourseSession, TicketType
from training.registration.models.registrations import Registration


class SignUpRequest(models.Model):
    """A submitted guest form. It refers to no person, because anybody may have typed the address.

    Confirming it creates the registration and empties `form_data`. The row then remains so that the e-mailed
    link leads to that registration.

    With `ordered_by`, it is an order for several people. It holds no seat, `email` is that of whoever orders,
    and confirming it creates `registrations` instead of `registration`. They have one payer, whose
    details `form_data` keeps once one is corrected: see `get_order_payer()`.
    """

    session = models.ForeignKey(
        CourseSession, models.CASCADE, related_name="sign_up_requests", verbose_name="session"
    )
    email = models.EmailField("adresse e-mail", db_index=True)
    ordered_by = models.CharField("commandé par", max_length=160, blank=True)
    #: {field name: list of submitted values}. The form is validated again on confirmation.
    form_data = models.JSONField("réponses", default=dict)
    #: A keyed hash of the visitor's IP address, until they confirm.
    ip_key = models.CharField(max_length=64, blank=True, db_index=True)
    created_at = models.DateTimeField("demandée le", auto_now_add=True)
    #: Only an order has this date. A guest's form is confirmed when it has a `registration`.
    confirmed_at = models.DateTimeField("confirmée le", null=True)
    #: The result of `get_session_details()` as the author of a confirmed order last read it.
    announced_session = models.JSONField("session annoncée", default=dict, editable=False)
    held_until = models.DateTimeField("place retenue jusqu’à", null=True)
    #: The kind of ticket of the seat that is held.
    ticket_type = models.ForeignKey(
        TicketType, models.SET_NULL, null=True, related_name="+", verbose_name="billet"
    )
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

    def __str__(self) -> str:
        return f"{'Commande' if self.ordered_by else 'Inscription sans compte'} n° {self.pk}"

    def holds_seat(self, now: datetime) -> bool:
        return self.held_until is not None and now < self.held_until
