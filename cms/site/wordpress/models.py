"""The models of a WordPress import, and of each record that it created."""

from django.conf import settings
from django.contrib.contenttypes.fields import GenericForeignKey
from django.contrib.contenttypes.models import ContentType
from django.db import models

#: The folder of the uploaded exports and archives, in the private storage.
UPLOADS_FOLDER = "wordpress"
#: The key of the imported menu.
MENU_KEY = "menu:main"


class WordPressImport(models.Model):
    """One uploaded export. `counts` and `notes` hold its preview, then its report, then that of its undo."""

    class Status(models.TextChoices):
        READY = "ready", "À confirmer"
        RUNNING = "running", "Import en cours"
        DONE = "done", "Importé"
        FAILED = "failed", "Interrompu"
        UNDOING = "undoing", "Annulation en cours"
        UNDONE = "undone", "Annulé"

    site = models.CharField("site d’origine", max_length=255)
    status = models.CharField("statut", max_length=10, choices=Status, default=Status.READY)
    steps_done = models.PositiveIntegerField("étapes terminées", default=0)
    steps_total = models.PositiveIntegerField("étapes", default=0)
    counts = models.JSONField("bilan", default=list)
    notes = models.JSONField("points à vérifier", default=list)
    created_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+", verbose_name="déposé par"
    )
    created_at = models.DateTimeField("déposé le", auto_now_add=True)

    class Meta:
        verbose_name = "import WordPress"
        verbose_name_plural = "imports WordPress"
        ordering = ["-pk"]
        default_permissions = ("add",)

    def __str__(self) -> str:
        return self.site

    @property
    def is_processing(self) -> bool:
        return self.status in (self.Status.RUNNING, self.Status.UNDOING)

    @property
    def can_be_undone(self) -> bool:
        return self.status in (self.Status.DONE, self.Status.FAILED)

    @property
    def file_names(self) -> tuple[str, str]:
        """The names of the export and of the archive in the private storage."""
        return f"{UPLOADS_FOLDER}/{self.pk}.xml", f"{UPLOADS_FOLDER}/{self.pk}.zip"


class ImportedItem(models.Model):
    """A page, a file, a category, a menu or a redirect that an import created.

    The row outlives a record that an editor deletes, so that a later import does not bring it back.
    """

    batch = models.ForeignKey(WordPressImport, models.CASCADE, related_name="items")
    #: "post:12", "file:2024/03/guide.pdf", "category:rcp", "menu:main" or "redirect:/2024/03/un-article".
    key = models.CharField("identifiant", max_length=500, db_index=True)
    post_id = models.BigIntegerField("numéro dans WordPress", null=True, db_index=True)
    post_modified_at = models.DateTimeField("modifié dans WordPress le", null=True)
    content_type = models.ForeignKey(ContentType, models.CASCADE, related_name="+")
    object_id = models.BigIntegerField()
    record = GenericForeignKey()
    #: The revision that the import gave to a page. It is None until the page has its text.
    revision_id = models.BigIntegerField("version importée", null=True)

    class Meta:
        verbose_name = "élément importé"
        verbose_name_plural = "éléments importés"
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["batch", "key"], name="wordpress_item_once_per_batch")]

    def __str__(self) -> str:
        return self.key
