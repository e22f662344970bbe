"""The author and licence of an image, shown wherever the image has a caption."""

from django.db import models


class ImageCredit(models.Model):
    class Licence(models.TextChoices):
        CC_BY = "cc-by", "CC BY 4.0"
        CC_BY_SA = "cc-by-sa", "CC BY-SA 4.0"
        CC0 = "cc0", "CC0, domaine public"
        ETALAB = "etalab", "Licence Ouverte 2.0"
        RESERVED = "reserved", "Tous droits réservés"

    image = models.OneToOneField("wagtailimages.Image", models.CASCADE, related_name="credit")
    author = models.CharField(
        "crédit", max_length=120, blank=True, help_text="Auteur de l’image, affiché sous celle-ci."
    )
    licence = models.CharField("licence", max_length=20, blank=True, choices=Licence.choices)

    class Meta:
        verbose_name = "crédit d’une image"
        verbose_name_plural = "crédits des images"
        default_permissions = ()

    def __str__(self) -> str:
        return ", ".join(part for part in (self.author, self.get_licence_display()) if part)

    @property
    def is_required(self) -> bool:
        """Return whether the credit is shown even where the image has no caption."""
        return self.licence != self.Licence.CC0
