"""The documents that have left the network, stored as they left. See services.py."""

from django.contrib.contenttypes.fields import GenericForeignKey
from django.contrib.contenttypes.models import ContentType
from django.db import models

from cms.core.french import french_date
from cms.documents.archives import read_file
from cms.documents.kinds import issued_kinds
from cms.storage.private_storage import private_storage


class IssuedDocument(models.Model):
    """One version of a document. It never changes, and is deleted with its record."""

    kind = models.CharField("nature", max_length=40)
    content_type = models.ForeignKey(ContentType, models.CASCADE, verbose_name="type de fiche")
    object_id = models.PositiveBigIntegerField("n° de la fiche")
    record = GenericForeignKey()
    #: It tells apart the documents of one kind that a record has, such as the statement of each payer.
    key = models.CharField("clé", max_length=200, blank=True)
    #: The same in words, for staff.
    subject = models.CharField("objet", max_length=200, blank=True)
    version = models.PositiveIntegerField("version")
    issued_on = models.DateField("émis le")
    #: What this version corrects in the one before, or how it came to be stored.
    reason = models.TextField("motif", blank=True)
    file = models.FileField("fichier", upload_to="issued/", storage=private_storage, max_length=255)
    #: The SHA-256 of what a document issued on request says. Other documents have none.
    data_hash = models.CharField("empreinte du contenu", max_length=64, blank=True)

    class Meta:
        verbose_name = "document émis"
        verbose_name_plural = "documents émis"
        ordering = ["kind", "key", "version"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["content_type", "object_id", "kind", "key", "version"],
                name="issued_document_one_per_version",
            )
        ]

    def __str__(self) -> str:
        return f"{self.label}, {self.version_name}"

    @property
    def label(self) -> str:
        label = issued_kinds[self.kind].label
        return f"{label} ({self.subject})" if self.subject else label

    @property
    def version_name(self) -> str:
        """The words by which a later version names this one: « version 1 du 3 mai 2027 »."""
        return f"version {self.version} du {french_date(self.issued_on)}"

    def read(self) -> bytes:
        return read_file(self.file)
