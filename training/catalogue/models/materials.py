"""The slides and other files that are shared after a session."""

from pathlib import PurePath

from django.db import models

from cms.storage.private_storage import private_storage
from training.catalogue.models.sessions import CourseSession


class SessionMaterial(models.Model):
    """A file for those who had a seat or, if it is public, for every reader of the course page."""

    session = models.ForeignKey(
        CourseSession, models.PROTECT, related_name="materials", verbose_name="session"
    )
    title = models.CharField("titre", max_length=200)
    file = models.FileField("fichier", upload_to="catalogue/materials/", storage=private_storage)
    size = models.PositiveIntegerField("taille en octets", editable=False)
    is_public = models.BooleanField("public", default=False)

    class Meta:
        verbose_name = "support d’une session"
        verbose_name_plural = "supports des sessions"
        ordering = ["title", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.title

    @property
    def format(self) -> str:
        """The type of the file, as in « PDF »."""
        return PurePath(self.file.name or "").suffix.lstrip(".").upper()
