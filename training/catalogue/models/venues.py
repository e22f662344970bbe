"""The venue fields shared by sessions and their half-days."""

from collections.abc import Callable

from django.db import models

from association.organisations.models import Department
from cms.core.cleaners import MAX_URL_LENGTH


class Venue(models.Model):
    class Modality(models.TextChoices):
        ON_SITE = "on_site", "Sur place"
        REMOTE = "remote", "À distance"
        HYBRID = "hybrid", "Sur place et à distance"

    # Each subclass declares this field, with choices of its own.
    modality: models.CharField[str, str]
    get_modality_display: Callable[..., str]

    place = models.CharField("salle ou établissement", max_length=160, blank=True)
    address = models.TextField("adresse", max_length=300, blank=True)
    city = models.CharField("commune", max_length=100, blank=True)
    department = models.ForeignKey(
        Department,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="%(class)ss",
        verbose_name="département",
    )
    remote_link = models.URLField(
        "lien de la visioconférence",
        max_length=MAX_URL_LENGTH,
        blank=True,
        help_text="Communiqué uniquement aux personnes inscrites, jamais affiché sur le site public.",
    )

    class Meta:
        abstract = True

    @property
    def is_remote(self) -> bool:
        """Whether somebody may attend from elsewhere."""
        return self.modality in (self.Modality.REMOTE, self.Modality.HYBRID)

    @property
    def location_display(self) -> str:
        """The venue in French: « Salle Garonne, Albi », « Albi, ou à distance » or « À distance »."""
        return self.describe_location()

    def describe_location(self, attends_remotely: bool | None = None) -> str:
        """Return the venue in French. A hybrid one is narrowed to the way in which somebody attends."""
        is_hybrid = self.modality == self.Modality.HYBRID
        if self.modality == self.Modality.REMOTE or (is_hybrid and attends_remotely):
            return self.Modality.REMOTE.label
        parts = (self.place, " ".join(self.address.split()), self.city)
        location = ", ".join(part for part in parts if part)
        if is_hybrid and attends_remotely is None:
            return f"{location}, ou à distance" if location else self.Modality.HYBRID.label
        return location or self.Modality.ON_SITE.label
