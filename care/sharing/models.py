"""The record of the leaflets that staff have printed."""

from django.db import models

from cms.core.dated import today
from cms.core.detail_pages import DetailPageMixin


class LeafletPrint(DetailPageMixin, models.Model):
    """The latest print run of a leaflet.

    Attributes:
        content_hashes: The result of Leaflet.content_hashes() on the day of printing.
    """

    name = models.CharField(max_length=250, unique=True, editable=False)
    title = models.CharField("dépliant", max_length=300, editable=False)
    printed_on = models.DateField("imprimé le", default=today)
    distribution_note = models.CharField(
        "nombre d’exemplaires et lieux de diffusion", max_length=200, blank=True
    )
    content_hashes = models.JSONField(default=dict, editable=False)
    changes = models.CharField(
        "modifications depuis l’impression", max_length=200, blank=True, editable=False
    )

    class Meta:
        verbose_name = "dépliant imprimé"
        verbose_name_plural = "dépliants imprimés"
        ordering = ["title", "pk"]

    def __str__(self):
        return self.title
