"""Models for the local copy of the RPPS, the national register of health professionals.

The copy covers the network's departments. It pre-fills records and is never used to contact people.
"""

from django.conf import settings
from django.db import models

from association.people.querysets import RppsEntryQuerySet
from cms.storage.private_storage import private_storage


class RppsEntry(models.Model):
    """A professional from the latest RPPS file who works in one of the network's departments."""

    number = models.CharField("n° RPPS", max_length=11, unique=True)
    title = models.CharField("civilité d’exercice", max_length=20, blank=True)
    last_name = models.CharField("nom d’exercice", max_length=80)
    first_name = models.CharField("prénom d’exercice", max_length=80)
    profession_code = models.CharField("profession", max_length=10)
    specialty_codes = models.JSONField("savoir-faire", default=list)
    #: A list of dicts with the keys name, finess, finess_legal, siret, postcode, city and mode.
    workplaces = models.JSONField("lieux d’exercice", default=list)
    file_date = models.DateField("date du fichier")
    search_text = models.CharField(max_length=250, editable=False, db_index=True)

    objects = RppsEntryQuerySet.as_manager()

    class Meta:
        verbose_name = "fiche RPPS"
        verbose_name_plural = "fiches RPPS"
        ordering = ["search_text", "id"]
        default_permissions = ("view",)
        permissions = [("load_rppsentry", "Charger fichier RPPS")]

    def __str__(self):
        return f"{self.first_name} {self.last_name}"


class RppsLoad(models.Model):
    """The progress and result of loading one RPPS file. The file is deleted afterwards."""

    class Status(models.TextChoices):
        WAITING = "waiting", "En attente"
        READING = "reading", "Import en cours"
        DONE = "done", "Importé"
        FAILED = "failed", "Refusé"

    file = models.FileField("fichier", upload_to="rpps/", storage=private_storage, blank=True)
    file_name = models.CharField("nom du fichier", max_length=200)
    file_date = models.DateField("date du fichier")
    status = models.CharField("statut", max_length=10, choices=Status, default=Status.WAITING)
    line_count = models.PositiveIntegerField("lignes lues", default=0)
    professional_count = models.PositiveIntegerField("professionnels importés", default=0)
    unreadable_count = models.PositiveIntegerField("lignes illisibles", default=0)
    error = models.TextField("erreur", blank=True)
    created_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+", verbose_name="importé par"
    )
    created_at = models.DateTimeField("demandé le", auto_now_add=True)
    finished_at = models.DateTimeField("terminé le", null=True)

    class Meta:
        verbose_name = "import du fichier RPPS"
        verbose_name_plural = "imports du fichier RPPS"
        ordering = ["-created_at", "-id"]
        default_permissions = ()

    def __str__(self):
        return self.file_name

    @property
    def is_running(self) -> bool:
        return self.status in (self.Status.WAITING, self.Status.READING)
