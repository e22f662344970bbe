"""The observatory's settings, which each network edits in the back office."""

from typing import Self

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from modelcluster.models import ClusterableModel
from wagtail.admin.panels import FieldRowPanel, InlinePanel, MultiFieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting


def bounded_integer_field(
    verbose_name: str, default: int, minimum: int, maximum: int, help_text: str = ""
) -> models.PositiveSmallIntegerField:
    limits = [MinValueValidator(minimum), MaxValueValidator(maximum)]
    return models.PositiveSmallIntegerField(
        verbose_name, default=default, validators=limits, help_text=help_text
    )


@register_setting(icon="crosshairs")
class ObservatorySettings(BaseGenericSetting, ClusterableModel):
    class Cadence(models.TextChoices):
        PAUSED = "asleep", "Jamais"
        MONTHLY = "monthly", "Chaque mois"
        FORTNIGHTLY = "fortnightly", "Tous les 15 jours"

    delivery_days = bounded_integer_field("délai de transmission, en jours après la quinzaine", 7, 1, 28)
    publishing_days = bounded_integer_field("délai de publication, en jours après la quinzaine", 10, 1, 42)
    settling_days = bounded_integer_field(
        "durée des chiffres provisoires, en jours", 28, 0, 56,
        "Délai laissé pour saisir les dernières fiches. Aucune alerte n’est déclenchée avant.",
    )  # fmt: skip
    watch_percent = bounded_integer_field("seuil de vigilance, en % de baisse", 10, 1, 90)
    alert_percent = bounded_integer_field("seuil d’alerte, en % de baisse", 20, 1, 90)
    cadence = models.CharField(
        "fréquence de l’enquête sentinelles, hors crise",
        max_length=12,
        choices=Cadence,
        default=Cadence.PAUSED,
        help_text="Pendant une crise : dès son annonce, puis tous les 15 jours.",
    )
    coordinator_email = models.EmailField(
        "adresse e-mail du médecin coordonnateur",
        blank=True,
        help_text="Toute difficulté grave est signalée immédiatement à cette adresse et à l’équipe de "
        "l’observatoire.",
    )

    panels = [
        MultiFieldPanel(
            ["delivery_days", "publishing_days", "settling_days", "watch_percent", "alert_percent"],
            heading="Activité des RCP",
        ),
        InlinePanel(
            "excluded_periods",
            ["reason", FieldRowPanel(["first_on", "last_on"])],
            heading="Périodes exclues des comparaisons",
            label="période",
            help_text="Une période exceptionnelle ne sert pas de référence aux alertes ni aux bulletins : "
            "l’année suivante est comparée à celle qui la précède.",
        ),
        MultiFieldPanel(["cadence", "coordinator_email"], heading="Sentinelles"),
    ]

    class Meta:
        verbose_name = "observatoire"

    @classmethod
    def current(cls) -> Self:
        """Return the saved settings, or an unsaved instance with the defaults."""
        return cls.objects.first() or cls()

    @classmethod
    def locked(cls) -> Self:
        """Lock the settings row until the end of the transaction, to serialize uploads and survey cycles."""
        if not cls.objects.exists():
            cls.objects.get_or_create(pk=1)
        return cls.objects.select_for_update(of=("self",)).first()
