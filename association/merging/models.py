"""Models for possible duplicates and completed merges."""

from typing import cast

from django.apps import apps
from django.conf import settings
from django.contrib.contenttypes.models import ContentType
from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from django.db.models import F, Q

from cms.core.account_field import account_field
from cms.core.removed_models import get_field_names


class PossibleDuplicate(models.Model):
    """A pair of records that may be duplicates, with the staff's decision. first_id is the smaller id."""

    class State(models.TextChoices):
        WAITING = "waiting", "À examiner"
        DISMISSED = "dismissed", "Ignoré"
        MERGED = "merged", "Fusionné"

    content_type = models.ForeignKey(ContentType, models.CASCADE, related_name="+", verbose_name="genre")
    first_id = models.BigIntegerField("premier")
    second_id = models.BigIntegerField("second")
    #: Reason codes, strongest first. They never contain personal data.
    reasons = models.JSONField("raisons", default=list)
    #: Similarity from 0 to 100. Pairs are reviewed from the highest score down.
    score = models.PositiveSmallIntegerField("ressemblance")
    state = models.CharField("statut", max_length=10, choices=State, default=State.WAITING)
    found_at = models.DateTimeField("repéré le", auto_now_add=True)
    decided_by = account_field("décidé par", editable=True)
    decided_at = models.DateTimeField("décidé le", null=True, blank=True)

    class Meta:
        verbose_name = "doublon possible"
        verbose_name_plural = "doublons possibles"
        ordering = ["-score", "id"]
        default_permissions = ("view",)
        constraints = [
            models.UniqueConstraint(
                fields=["content_type", "first_id", "second_id"], name="possible_duplicate_pair_once"
            ),
            models.CheckConstraint(
                condition=Q(first_id__lt=F("second_id")), name="possible_duplicate_pair_ordered"
            ),
        ]
        indexes = [models.Index(fields=["content_type", "state", "-score"])]

    def __str__(self) -> str:
        return f"{self.content_type.name} n° {self.first_id} et n° {self.second_id}"


class Merge(models.Model):
    """The merge of one record into another. The journal holds the undo data and is cleared by an undo."""

    content_type = models.ForeignKey(ContentType, models.CASCADE, related_name="+", verbose_name="genre")
    survivor_id = models.BigIntegerField("fiche conservée", db_index=True)
    absorbed_id = models.BigIntegerField("fiche absorbée", db_index=True)
    journal = models.JSONField(null=True, encoder=DjangoJSONEncoder, editable=False)
    merged_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+", verbose_name="fusionnés par"
    )
    merged_at = models.DateTimeField("fusionnés le", auto_now_add=True)
    undone_by = account_field("séparés par", editable=True)
    undone_at = models.DateTimeField("séparés le", null=True, blank=True)

    class Meta:
        verbose_name = "fusion"
        verbose_name_plural = "fusions"
        ordering = ["-merged_at", "-id"]
        default_permissions = ("view",)
        # Merging people has its own permission, people.merge_person.
        permissions = [("merge_organisation", "Fusionner organisations")]

    def __str__(self) -> str:
        return f"{self.content_type.name} n° {self.absorbed_id} → n° {self.survivor_id}"

    @property
    def record_model(self) -> type[models.Model]:
        """The model of the two records."""
        return apps.get_model(self.content_type.app_label, self.content_type.model)

    @property
    def undo_data(self) -> dict:
        """The journal, which is complete only if has_details is true, without the tables removed since."""
        if not self.has_details:
            return self.journal or {}
        journal = cast(dict, self.journal)
        return (
            {"services": [], "message_ids": []}
            | journal
            | {
                "entries": [entry for entry in journal["entries"] if get_field_names(entry["model"])],
                "row_hashes": [hashes for hashes in journal["row_hashes"] if get_field_names(hashes[0])],
            }
        )

    @property
    def has_details(self) -> bool:
        """Return whether the journal still allows an undo. A GDPR erasure or the one-year purge clears it."""
        if not self.journal:
            return False
        return "erased" not in self.journal
