"""Models for data collections and for the submission (Submission) of each organisation expected to answer."""

from typing import Self

from django.db import models
from django.urls import reverse
from django.utils.functional import cached_property

from association.organisations.models import Organisation
from cms.core.account_field import account_field
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.dated import today
from cms.requests.models import Campaign, Request
from observatory.indicators.models import year_field


class Collection(Campaign):
    title = models.CharField("nom", max_length=120)
    year = year_field("données de l’année")
    opened_on = models.DateField("ouverte le", default=today)

    class Meta:
        verbose_name = "collecte"
        verbose_name_plural = "collectes"
        ordering = ["-year", "-pk"]
        default_permissions = ("add", "change", "view")
        constraints = [models.UniqueConstraint(fields=["title", "year"], name="collection_opened_once")]

    def __str__(self) -> str:
        return f"{self.title} {self.year}"

    def get_backoffice_url(self) -> str:
        return reverse("collection:inspect", args=[self.pk])

    @cached_property
    def sent(self) -> int:
        """The number of organisations that have answered at least once. Lists set it by an annotation."""
        return self.submissions.exclude(submitted_on=None).count()


class SubmissionQuerySet(models.QuerySet):
    def pending(self) -> Self:
        """Filter to the submissions of open collections that are still to be sent, or sent again."""
        return self.filter(collection__closed_on=None, answered_at=None, withdrawn_on=None)


class Submission(Request):
    """One organisation's submission for a collection. It is created empty when the collection opens.

    It has no `answered_at` while it is to fill or sent back, even if it was submitted before.
    """

    class State(models.TextChoices):
        TO_FILL = "to_fill", "À remplir"
        SENT_BACK = "sent_back", "Renvoyé pour correction"
        SUBMITTED = "submitted", "À valider"
        VALIDATED = "validated", "Validé"

    collection = models.ForeignKey(
        Collection, models.CASCADE, related_name="submissions", verbose_name="collecte"
    )
    organisation = models.ForeignKey(Organisation, models.PROTECT, related_name="+", verbose_name="structure")
    #: The primary keys of the requested indicators.
    indicator_ids = models.JSONField("demandé", default=list)
    #: The primary keys of the tumour boards to confirm and review in the same form.
    board_ids = models.JSONField("RCP à confirmer", default=list)
    #: The number of cases that its tumour boards reviewed the year before, or None if unknown.
    weight = models.PositiveIntegerField("poids", null=True)
    state = models.CharField("statut", max_length=10, choices=State, default=State.TO_FILL)
    #: The entered values as strings, by indicator code: {code: {"first", "second", "reason", "why"}}.
    #: The answers about tumour boards are under the keys that reviews.py describes.
    cells = models.JSONField("réponses", default=dict)
    comment = models.TextField("commentaire sur l’année", max_length=6000, blank=True)
    #: A link, because an uploaded report could not be checked for patient data.
    report_url = models.URLField("rapport d’activité", max_length=MAX_URL_LENGTH, blank=True)
    #: Incremented on each save, so that two people editing at once do not silently overwrite each other.
    revision = models.PositiveIntegerField(default=0)
    #: The day of its first submission.
    submitted_on = models.DateField("transmis le", null=True)
    requested_corrections = models.TextField("à corriger", max_length=1000, blank=True)
    decided_by = account_field("relu par")

    objects = SubmissionQuerySet.as_manager()

    class Meta:
        verbose_name = "données transmises"
        verbose_name_plural = "données transmises"
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["collection", "organisation"], name="submission_one_per_collection"
            )
        ]

    def __str__(self) -> str:
        return f"{self.organisation}, {self.collection.year}"

    @property
    def is_open(self) -> bool:
        return not (self.answered_at or self.withdrawn_on or self.collection.closed_on)

    @property
    def is_on_time(self) -> bool:
        """Whether it was first submitted by the due date. Later corrections do not count."""
        return self.submitted_on is not None and self.submitted_on <= self.collection.due_on

    def get_backoffice_url(self) -> str:
        return reverse("collection:submission", args=[self.pk])
