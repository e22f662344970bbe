"""Decisions, actions and deliverables of a working group."""

from django.db import models
from django.db.models import Q

from association.groups.models.groups import WorkingGroup
from association.groups.models.meetings import GroupMeeting
from association.people.models import Person
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.dated import today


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
    """An action item: a task assigned to a member of the group, with a due date."""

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
        Person, models.PROTECT, related_name="group_actions", verbose_name="responsable"
    )
    due_on = models.DateField("échéance")
    done_on = models.DateField("terminée le", null=True, blank=True, editable=False)
    dropped_on = models.DateField("abandonnée le", null=True, blank=True, editable=False)
    created_at = models.DateTimeField("créée le", auto_now_add=True)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    class Meta:
        verbose_name = "action"
        verbose_name_plural = "actions"
        ordering = ["due_on", "id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(done_on__isnull=True) | Q(dropped_on__isnull=True),
                name="action_done_or_dropped",
            )
        ]
        indexes = [models.Index(fields=["group", "due_on"])]

    def __str__(self) -> str:
        return self.text


class Deliverable(models.Model):
    """A planned output of a group, such as a guideline, a leaflet or a survey."""

    class Kind(models.TextChoices):
        GUIDELINE = "guideline", "Référentiel"
        TOOL = "tool", "Outil pratique"
        SURVEY = "survey", "Enquête"
        TRAINING = "training", "Formation"
        PUBLICATION = "publication", "Publication"
        OTHER = "other", "Autre"

    group = models.ForeignKey(
        WorkingGroup, models.PROTECT, related_name="deliverables", verbose_name="groupe"
    )
    title = models.CharField("livrable", max_length=200)
    kind = models.CharField("nature", max_length=12, choices=Kind, default=Kind.GUIDELINE)
    due_on = models.DateField("prévu le", null=True, blank=True)
    delivered_on = models.DateField("livré le", null=True, blank=True)
    link = models.URLField(
        "adresse",
        max_length=MAX_URL_LENGTH,
        blank=True,
        help_text="Adresse web du livrable, une fois publié.",
    )
    is_public = models.BooleanField("visible sur le site", default=False)
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    class Meta:
        verbose_name = "livrable"
        verbose_name_plural = "livrables"
        ordering = ["delivered_on", "due_on", "id"]

    def __str__(self) -> str:
        return self.title

    @property
    def is_overdue(self) -> bool:
        if self.delivered_on or self.due_on is None:
            return False
        return self.due_on < today()
