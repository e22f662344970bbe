"""The kinds of ticket of a course, each with its price and its limit."""

from django.core.validators import MinValueValidator
from django.db import models
from modelcluster.fields import ParentalKey
from wagtail.models import Orderable


class TicketType(Orderable):
    """A kind of ticket, such as on site, remote, student or speaker. Its seats are counted per session.

    A course that has none sells every seat at `Course.price`.
    """

    class Access(models.TextChoices):
        EVERYBODY = "everybody", "Tout le monde"
        MEMBERS = "members", "Les professionnels des établissements adhérents"
        STAFF = "staff", "Sur invitation : vous l’attribuez vous-même"

    course = ParentalKey("catalogue.Course", on_delete=models.CASCADE, related_name="ticket_types")
    label = models.CharField("intitulé", max_length=80)
    price = models.DecimalField(
        "prix en euros", max_digits=7, decimal_places=2, default=0, validators=[MinValueValidator(0)]
    )
    capacity = models.PositiveSmallIntegerField(
        "places", null=True, blank=True, help_text="Vide : sans limite."
    )
    is_remote = models.BooleanField(
        "à distance", default=False, help_text="Donne le lien de connexion, sans badge, atelier ni repas."
    )
    access = models.CharField("pour qui", max_length=10, choices=Access, default=Access.EVERYBODY)

    class Meta(Orderable.Meta):
        verbose_name = "billet"
        verbose_name_plural = "billets"
        default_permissions = ()
        constraints = [models.CheckConstraint(condition=models.Q(price__gte=0), name="ticket_not_negative")]

    def __str__(self) -> str:
        return self.label

    @property
    def is_public(self) -> bool:
        """Whether the public pages and forms offer it."""
        return self.access != self.Access.STAFF

    @property
    def is_for_members(self) -> bool:
        return self.access == self.Access.MEMBERS
