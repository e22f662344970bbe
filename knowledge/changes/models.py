"""The public record of a new version or of a minor correction."""

from django.db import models

MAX_SUMMARY_LENGTH = 300


class ChangeNote(models.Model):
    """What readers were told when a guideline or a drug sheet changed. A first version has none."""

    page = models.ForeignKey("wagtailcore.Page", models.CASCADE, related_name="+", verbose_name="page")
    version = models.CharField("version", max_length=20, blank=True)
    published_on = models.DateField("publié le")
    is_minor = models.BooleanField("correction mineure", default=False)
    sentence = models.CharField("ce qui change", max_length=MAX_SUMMARY_LENGTH, blank=True)
    #: Each `ChangedPassage`, as a dictionary.
    passages = models.JSONField("passages modifiés", default=list)
    #: Every anchor that a section has lost since the first note, with the anchor that now stands for it.
    moved_anchors = models.JSONField("anciennes adresses des sections", default=dict)

    class Meta:
        verbose_name = "modification publiée"
        verbose_name_plural = "modifications publiées"
        ordering = ["-id"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"Modification du {self.published_on:%d/%m/%Y}"
