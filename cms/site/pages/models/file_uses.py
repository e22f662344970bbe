"""The uses of documents and images, which decide who may read them (see cms.site.pages.files)."""

from typing import ClassVar, cast

from django.db import models
from django.urls import reverse
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.images.shortcuts import get_rendition_or_not_found

from cms.core.absolute_urls import absolute_url

#: The size of an image that has an address of its own. Original files are never served.
LINKED_IMAGE_SPEC = "max-1920x1920"


class FileUse(models.Model):
    """The use of one document or one image by a record, whether or not that record is public."""

    document = models.ForeignKey(
        Document, models.CASCADE, null=True, related_name="uses", verbose_name="document"
    )
    image = models.ForeignKey(Image, models.CASCADE, null=True, related_name="uses", verbose_name="image")
    #: The label of the record's model, or the origin of a public link.
    source = models.CharField("origine", max_length=100)
    #: A public link has no record.
    record_id = models.PositiveBigIntegerField("numéro de la fiche", null=True)
    #: The page whose readers see the record.
    page = models.ForeignKey(
        "wagtailcore.Page", models.CASCADE, null=True, related_name="+", verbose_name="page"
    )

    class Meta:
        verbose_name = "utilisation d’un fichier"
        verbose_name_plural = "utilisations des fichiers"
        default_permissions = ()
        indexes = [models.Index(fields=["source", "record_id"], name="file_use_by_record")]
        constraints = [
            models.UniqueConstraint(
                fields=["document"], condition=models.Q(record_id=None), name="one_public_link_per_document"
            ),
            models.UniqueConstraint(
                fields=["image"], condition=models.Q(record_id=None), name="one_public_link_per_image"
            ),
        ]

    def __str__(self) -> str:
        return str(self.file)

    @property
    def file(self) -> Document | Image:
        return cast(Document | Image, self.document or self.image)


class PublicLinkManager(models.Manager["PublicLink"]):
    def get_queryset(self) -> models.QuerySet[PublicLink]:
        return super().get_queryset().filter(record_id=None)


class PublicLink(FileUse):
    """A use outside the site, such as on a poster: the file is served to anybody, but is not listed."""

    class Origin(models.TextChoices):
        STAFF = "staff", "Choisi par l’équipe"
        #: Nobody chose such a link, so it does not keep the document of a withdrawn text public.
        UPGRADE = "upgrade", "Créé automatiquement"

    objects: ClassVar[PublicLinkManager] = PublicLinkManager()

    class Meta:
        proxy = True
        verbose_name = "lien public"
        verbose_name_plural = "liens publics"
        default_permissions = ("change", "view")

    @property
    def url(self) -> str:
        """The absolute URL of the file."""
        file = self.file
        if isinstance(file, Image):
            return absolute_url(get_rendition_or_not_found(file, LINKED_IMAGE_SPEC).url)
        return absolute_url(file.url)

    def get_source_display(self) -> str:
        return self.Origin(self.source).label

    def get_backoffice_url(self) -> str:
        return reverse("public_links:inspect", args=[self.pk])
