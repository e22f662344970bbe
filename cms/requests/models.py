"""The columns that every request has, and those of a campaign, which asks many at once."""

from datetime import date
from typing import TYPE_CHECKING

from django.db import models
from django.utils import timezone

from cms.core.account_field import account_field
from cms.core.dated import today


class Status(models.TextChoices):
    AWAITED = "awaited", "En attente"
    MISSED = "missed", "Sans réponse"
    ANSWERED = "answered", "Réponse reçue"
    WITHDRAWN = "withdrawn", "Plus attendue"


class Campaign(models.Model):
    """Requests that share a deadline, and that staff close together."""

    due_on = models.DateField("date limite")
    closed_on = models.DateField("close le", null=True, editable=False)

    class Meta:
        abstract = True


class Request(models.Model):
    """What is asked of one person or organisation."""

    asked_on = models.DateField("demandée le", default=today, editable=False)
    #: While it is null, the next e-mail is the request itself. Afterwards it is a reminder.
    sent_at = models.DateTimeField("dernier e-mail le", null=True, editable=False)
    next_email_on = models.DateField("prochain e-mail le", null=True, editable=False)
    #: It replaces the usual recipients.
    address = models.EmailField("autre destinataire", blank=True, editable=False)
    answered_at = models.DateTimeField("répondu le", null=True, editable=False)
    noted_by = account_field("enregistré par")
    withdrawn_on = models.DateField("retirée le", null=True, editable=False)

    if TYPE_CHECKING:  # `RequestKind.get_requests()` annotates them.
        request_status: str
        request_deadline: date | None
        request_is_open: bool

    class Meta:
        abstract = True

    @property
    def answered_on(self) -> date | None:
        return timezone.localdate(self.answered_at) if self.answered_at else None

    @property
    def sent_on(self) -> date | None:
        return timezone.localdate(self.sent_at) if self.sent_at else None


class DatedRequest(Request):
    """A request about a record that is no `Campaign`, such as a guideline, so it has its own deadline."""

    #: Without one, only staff remind.
    due_on = models.DateField("date limite", null=True, editable=False)

    class Meta:
        abstract = True
