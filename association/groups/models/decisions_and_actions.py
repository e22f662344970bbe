"""Decisions and actions of a working group."""

from django.db import models
from django.db.models import F, Q

from association.groups.models.groups import WorkingGroup
from association.groups.models.meetings import GroupMeeting
from association.people.models import Person
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.dated import today
from cms.core.french import french_date


class Decision(models.Model):
    """A decision taken at a group meeting. `order` is its position in the minutes."""

    class Method(models.TextChoices):
        CONSENSUS = "consensus", "Consensus"
        MAJORITY = "majority", "À la majorité"
        NOTED = "noted", "Pris acte"

    meeting = models.ForeignKey(
        GroupMeeting, models.CASCADE, related_name="decisions", verbose_name="réunion"
    )
    text = models.TextField("décision")
    method = models.CharField("mode", max_length=10, choices=Method, default=Method.CONSENSUS)
    order = models.PositiveSmallIntegerField("ordre", default=0)

    class Meta:
        verbose_name = "décision"
        verbose_name_plural = "décisions"
        ordering = ["order", "id"]

    def __str__(self) -> str:
        return self.text[:80]


class Action(models.Model):
    """An action item: a task of the group or, if it has a `kind`, something that the group produces."""

    class Kind(models.TextChoices):
        GUIDELINE = "guideline", "Référentiel"
        TOOL = "tool", "Outil pratique"
        SURVEY = "survey", "Enquête"
        TRAINING = "training", "Formation"
        PUBLICATION = "publication", "Publication"
        OTHER = "other", "Autre"

    group = models.ForeignKey(WorkingGroup, models.PROTECT, related_name="actions", verbose_name="groupe")
    meeting = models.ForeignKey(
        GroupMeeting,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="actions",
        verbose_name="décidée à la réunion",
    )
    text = models.CharField("action", max_length=300)
    owner = models.ForeignKey(
        Person,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="group_actions",
        verbose_name="responsable",
    )
    due_on = models.DateField("échéance", null=True, blank=True)
    kind = models.CharField("livrable", max_length=12, choices=Kind, blank=True)
    link = models.URLField("lien", max_length=MAX_URL_LENGTH, blank=True)
    is_public = models.BooleanField("visible sur le site", default=False)
    done_on = models.DateField("terminée le", null=True, blank=True, editable=False)
    dropped_on = models.DateField("abandonnée le", null=True, blank=True, editable=False)
    created_at = models.DateTimeField("créée le", auto_now_add=True)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    class Meta:
        verbose_name = "action"
        verbose_name_plural = "actions"
        ordering = [F("due_on").asc(nulls_last=True), "id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(done_on__isnull=True) | Q(dropped_on__isnull=True),
                name="action_done_or_dropped",
            )
        ]
        indexes = [models.Index(fields=["group", "due_on"])]

    def __str__(self) -> str:
        return self.text

    @property
    def is_open(self) -> bool:
        return self.done_on is None and self.dropped_on is None

    @property
    def is_overdue(self) -> bool:
        if not self.is_open or self.due_on is None:
            return False
        return self.due_on < today()

    @property
    def status_display(self) -> str:
        if self.done_on:
            return f"terminée le {french_date(self.done_on, 'j F Y')}"
        if self.dropped_on:
            return f"abandonnée le {french_date(self.dropped_on, 'j F Y')}"
        if self.due_on:
            return f"pour le {french_date(self.due_on, 'j F Y')}"
        return "sans échéance"
