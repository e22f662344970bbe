"""Training providers: the network itself, and the accredited organisations whose courses it lists."""

from datetime import date

from django.db import models
from django.db.models import Q
from django.db.models.signals import post_save
from django.dispatch import receiver

from association.organisations.models import Organisation
from cms.core.cleaners import MAX_URL_LENGTH
from cms.site.pages.models import NetworkSettings
from cms.storage.private_storage import private_storage


class TrainingProvider(models.Model):
    """An organisation that gives courses.

    Attributes:
        nda_number: The number of its « déclaration d’activité » (Code du travail, L6351-1).
    """

    name = models.CharField("nom", max_length=200, unique=True)
    is_network = models.BooleanField(
        "cet organisme est le réseau", default=False, help_text="À cocher pour un seul organisme."
    )
    organisation = models.ForeignKey(
        Organisation,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="training_providers",
        verbose_name="organisation",
        help_text="Sa fiche dans l’annuaire du réseau, s’il en a une.",
    )
    nda_number = models.CharField(
        "n° de déclaration d’activité",
        max_length=20,
        blank=True,
        help_text="Attribué par la préfecture de région ; imprimé sur les conventions et les attestations.",
    )
    qualiopi_until = models.DateField(
        "certifié Qualiopi jusqu’au",
        null=True,
        blank=True,
        help_text="Laissez vide si l’organisme n’est pas certifié.",
    )
    dpc_number = models.CharField("n° d’organisme de DPC", max_length=20, blank=True)
    website = models.URLField("site internet", max_length=MAX_URL_LENGTH, blank=True)
    signatory = models.CharField(
        "signataire",
        max_length=160,
        blank=True,
        help_text="Nom et qualité du représentant légal. Exemple : « Dr Anne Martin, présidente ».",
    )
    signing_city = models.CharField("fait à", max_length=80, blank=True, help_text="La commune du siège.")
    stamp = models.FileField(
        "cachet et signature",
        upload_to="catalogue/stamps/",
        storage=private_storage,
        blank=True,
        help_text="Une image PNG ou JPEG, sur fond blanc. Elle n’apparaît que sur les certificats.",
    )
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    class Meta:
        verbose_name = "organisme de formation"
        verbose_name_plural = "organismes de formation"
        ordering = ["-is_network", "name"]
        constraints = [
            models.UniqueConstraint(
                fields=["is_network"],
                condition=Q(is_network=True),
                name="provider_one_is_the_network",
                violation_error_message="Un autre organisme est déjà déclaré comme étant le réseau.",
            )
        ]

    def __str__(self) -> str:
        return self.name

    def is_certified(self, on: date) -> bool:
        """Return whether the provider holds the Qualiopi certification on a date."""
        return self.qualiopi_until is not None and on <= self.qualiopi_until


@receiver(post_save, sender=NetworkSettings)
def name_network_provider(instance: NetworkSettings, **kwargs: object) -> None:
    """Name the provider that a first course created while the network still had its default name."""
    default_name = NetworkSettings._meta.get_field("name").get_default()
    if not TrainingProvider.objects.filter(name=instance.name).exists():
        TrainingProvider.objects.filter(is_network=True, name=default_name).update(name=instance.name)
