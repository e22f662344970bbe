"""The earlier files of a document, archived in private storage when they are replaced."""

from django.db import models
from wagtail.documents import get_document_model

from cms.core.account_field import account_field
from cms.storage.private_storage import private_storage


class DocumentVersion(models.Model):
    """A file that was served at a document's URL until it was replaced."""

    document = models.ForeignKey(
        get_document_model(), models.CASCADE, related_name="versions", verbose_name="document"
    )
    number = models.PositiveIntegerField("version")
    file = models.FileField("fichier", upload_to="documents/versions/", storage=private_storage)
    filename = models.CharField("nom du fichier", max_length=255)
    size = models.PositiveBigIntegerField("taille en octets")
    sha1 = models.CharField("empreinte", max_length=40)
    replaced_at = models.DateTimeField("remplacé le", auto_now_add=True)
    replaced_by = account_field("remplacé par", editable=True)
    note = models.CharField("motif", max_length=200, blank=True)

    #: An earlier version must not make Wagtail count the document as used.
    wagtail_reference_index_ignore = True

    class Meta:
        verbose_name = "version de document"
        verbose_name_plural = "versions de documents"
        ordering = ["-replaced_at", "-id"]
        default_permissions = ()
        permissions = [
            ("view_documentversion", "Peut lire les versions remplacées d’un document"),
            ("restore_documentversion", "Peut restaurer une version d’un document"),
        ]
        constraints = [
            models.UniqueConstraint(fields=["document", "number"], name="knowledge_version_number_once")
        ]

    def __str__(self) -> str:
        return f"{self.document.title}, version {self.number}"
