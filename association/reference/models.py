"""Abstract models of the reference data that ships with the product and that staff can edit."""

from django.db import models


class ShippedDataModel(models.Model):
    """A row of reference data that stores its last shipped values, so that edits by staff can be detected."""

    shipped = models.JSONField(default=dict, editable=False)

    class Meta:
        abstract = True


class ReferenceEntry(ShippedDataModel):
    """A coded value of a list that ships with the product. Staff can add, rename and retire values."""

    code = models.SlugField("code", max_length=30, unique=True)
    label = models.CharField("libellé", max_length=200)
    order = models.PositiveSmallIntegerField("ordre", default=0)
    in_use = models.BooleanField(
        "actif",
        default=True,
        help_text="Décochez pour ne plus proposer cette valeur. Elle reste dans l’historique.",
    )
    source = models.CharField("source", max_length=200, blank=True)

    class Meta:
        abstract = True
        ordering = ["order", "label"]

    def __str__(self) -> str:
        return self.label
