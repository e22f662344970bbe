"""The declarations made to the préfecture, and the personal details that they require."""

from django.contrib.contenttypes.fields import GenericRelation
from django.db import models
from django.urls import reverse

from association.people.models import Person
from cms.core.french import elide, french_date
from cms.storage.private_storage import private_storage


class PrefectureDeclaration(models.Model):
    """A declaration that was sent to the préfecture, with its receipt once it has arrived."""

    declared_on = models.DateField("date de la déclaration", unique=True)
    subject = models.CharField("objet", max_length=200)
    #: The keys of the changes that it covers (see changes.py).
    change_keys = models.JSONField("changements déclarés", default=list, editable=False)
    file = models.FileField(
        "récépissé", upload_to="governance/receipts/", storage=private_storage, blank=True
    )

    class Meta:
        verbose_name = "déclaration en préfecture"
        verbose_name_plural = "déclarations en préfecture"
        ordering = ["-declared_on"]

    def __str__(self) -> str:
        return f"Déclaration du {french_date(self.declared_on)}"

    def get_backoffice_url(self) -> str:
        return reverse("prefecturedeclaration:inspect", args=[self.pk])


class DeclarationFile(models.Model):
    """The file that was downloaded for some changes. It exists before the declaration that will keep it."""

    declaration = models.ForeignKey(
        PrefectureDeclaration,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="declared_files",
        verbose_name="déclaration",
    )
    #: The keys of the changes that it states, sorted.
    change_keys = models.JSONField("changements", default=list, editable=False)
    issued_documents = GenericRelation("documents.IssuedDocument")

    class Meta:
        verbose_name = "dossier pour la préfecture"
        verbose_name_plural = "dossiers pour la préfecture"
        ordering = ["id"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"Dossier n° {self.pk}"


class OfficerDetails(models.Model):
    """What the préfecture asks about an officer. It is kept apart from the address book, as it is private."""

    person = models.OneToOneField(
        Person, models.CASCADE, related_name="officer_details", verbose_name="personne"
    )
    profession = models.CharField("profession", max_length=120, blank=True)
    nationality = models.CharField("nationalité", max_length=60, blank=True)
    home_address = models.CharField("domicile", max_length=250, blank=True)

    class Meta:
        verbose_name = "coordonnées d’un dirigeant"
        verbose_name_plural = "coordonnées des dirigeants"
        default_permissions = ()

    def __str__(self) -> str:
        return f"Coordonnées {elide('de', self.person)}"
