"""An event in the life of a person or an organisation, and what it did to each row."""

from typing import Any

from django.db import models
from django.db.models import Q
from django.urls import reverse

from association.involvements.events import PERSON_EVENTS, EventKind
from association.involvements.registry import ORGANISATION, PERSON
from cms.core.account_field import account_field

#: The key of `LifeEvent.details` behind `is_unconfirmed`.
UNCONFIRMED = "unconfirmed"


def _party(model: str, label: str) -> models.ForeignKey:
    return models.ForeignKey(
        model, models.CASCADE, null=True, blank=True, related_name="+", verbose_name=label
    )


class LifeEvent(models.Model):
    """An event. The kind says whether it is that of `person` or of `organisation`, and what the other is."""

    class State(models.TextChoices):
        PLANNED = "planned", "Prévu"
        DONE = "done", "Appliqué"
        CANCELLED = "cancelled", "Annulé"

    #: These do not keep an import from being undone (`cms.imports.attached_records`).
    IS_VOID = Q(state=State.CANCELLED)

    kind = models.CharField("changement", max_length=12, choices=EventKind)
    #: The first day of the new situation.
    on = models.DateField("à partir du")
    person = _party(PERSON, "personne")
    organisation = _party(ORGANISATION, "organisation")
    new_organisation = _party(ORGANISATION, "nouvelle organisation")
    successor = _party(PERSON, "successeur")
    details = models.JSONField("précisions", default=dict, blank=True)
    state = models.CharField("statut", max_length=10, choices=State, default=State.PLANNED)
    #: Why a planned event could not be applied on its day.
    refusal = models.TextField("obstacle", blank=True)
    created_by = account_field("enregistré par")
    created_at = models.DateTimeField("enregistré le", auto_now_add=True)
    cancelled_by = account_field("annulé par")
    cancelled_at = models.DateTimeField("annulé le", null=True, blank=True)

    class Meta:
        verbose_name = "changement de situation"
        verbose_name_plural = "changements de situation"
        ordering = ["-on", "-id"]
        default_permissions = ()
        indexes = [models.Index(fields=["on"], condition=Q(state="planned"), name="life_event_planned")]

    def __str__(self) -> str:
        return self.get_kind_display()

    @property
    def record(self) -> Any:
        """The person or the organisation to whom it happens."""
        return self.person if self.kind in PERSON_EVENTS else self.organisation

    @property
    def is_decided_per_part(self) -> bool:
        """Whether each of its changes has its own outcome for a row, as a move with a new address has.

        A row that several records of an organisation's event share has one outcome: that of the first.
        """
        return self.kind in PERSON_EVENTS

    @property
    def is_unconfirmed(self) -> bool:
        """Whether it came by a door that does not show its consequences, which are then left to staff."""
        return bool(self.details.get(UNCONFIRMED))

    def get_backoffice_url(self) -> str:
        return reverse("life_event", args=[self.pk])


class Step(models.Model):
    """What an event does to one row, or one of the event's own actions, which have no involvement."""

    class State(models.TextChoices):
        TO_DECIDE = "to_decide", "À décider"
        WAITING = "waiting", "Prévu"
        DONE = "done", "Fait"
        UNDONE = "undone", "Annulé"
        #: The event was taken back, but this could not be. `refusal` names the correcting step.
        REMAINS = "remains", "À corriger"

    IS_VOID = Q(state=State.UNDONE)

    event = models.ForeignKey(LifeEvent, models.CASCADE, related_name="steps", verbose_name="changement")
    #: The rank of the change among those of the event (`EventType.get_changes()`).
    part = models.PositiveSmallIntegerField("partie", default=0)
    involvement = models.CharField("participation", max_length=60, blank=True)
    row_id = models.BigIntegerField("ligne")
    outcome = models.CharField("suite donnée", max_length=40)
    successor = models.ForeignKey(
        PERSON, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name="passe à"
    )
    state = models.CharField("statut", max_length=10, choices=State)
    #: The permission of those who may decide, while the step is a task.
    permission = models.CharField("droit requis", max_length=100, blank=True)
    refusal = models.TextField("obstacle", blank=True)
    #: What an undo needs: the changed rows (journal.py), the result of the outcome, and the e-mails sent.
    journal = models.JSONField(null=True, editable=False)
    result = models.JSONField(null=True, editable=False)
    message_ids = models.JSONField(default=list, editable=False)
    applied_at = models.DateTimeField("fait le", null=True, blank=True)

    class Meta:
        verbose_name = "suite d’un changement"
        verbose_name_plural = "suites d’un changement"
        ordering = ["id"]
        default_permissions = ()
        indexes = [
            models.Index(fields=["permission"], condition=Q(state="to_decide"), name="life_event_tasks")
        ]

    def __str__(self) -> str:
        return self.key

    @property
    def key(self) -> str:
        """The key of the item of the plan that this step answers."""
        is_per_part = bool(self.part) and self.event.is_decided_per_part
        return make_key(self.part, self.involvement, self.row_id, self.outcome, is_per_part=is_per_part)


def make_key(part: int, involvement: str, row_id: int, outcome: str, *, is_per_part: bool) -> str:
    """Return the name of a held row, or of an action, within one event."""
    if not involvement:
        return f"action-{part}-{outcome}"
    return f"{involvement}-{row_id}-{part}" if part and is_per_part else f"{involvement}-{row_id}"
