"""What a network decides for its observatory."""

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from wagtail.admin.panels import MultiFieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting


def number(name, default, least, most, help_text=""):
    limits = [MinValueValidator(least), MaxValueValidator(most)]
    return models.PositiveSmallIntegerField(name, default=default, validators=limits, help_text=help_text)


@register_setting(icon="crosshairs")
class ObservatorySettings(BaseGenericSetting):
    class Cadence(models.TextChoices):
        ASLEEP = "asleep", "En sommeil"
        MONTHLY = "monthly", "Chaque mois"
        FORTNIGHTLY = "fortnightly", "Tous les 15 jours"

    delivery_days = number("dépôts attendus, en jours après la quinzaine", 7, 1, 28)
    publishing_days = number("publication, en jours après la quinzaine", 10, 1, 42)
    settling_days = number(
        "chiffres provisoires pendant, en jours", 28, 0, 56,
        "Le temps que les dernières fiches soient saisies. Aucune alerte n’est levée avant.",
    )  # fmt: skip
    watch_percent = number("vigilance\u00a0: baisse d’au moins, en %", 10, 1, 90)
    alert_percent = number("alerte\u00a0: baisse d’au moins, en %", 20, 1, 90)
    cadence = models.CharField(
        "hors crise, les sentinelles sont interrogées",
        max_length=12,
        choices=Cadence,
        default=Cadence.ASLEEP,
        help_text="Pendant une crise\u00a0: dès son annonce, puis tous les 15 jours.",
    )
    coordinator_email = models.EmailField(
        "adresse du médecin coordonnateur",
        blank=True,
        help_text="Prévenu aussitôt d’une difficulté grave, comme l’équipe de l’observatoire.",
    )

    panels = [
        MultiFieldPanel(
            ["delivery_days", "publishing_days", "settling_days", "watch_percent", "alert_percent"],
            heading="Activité des RCP",
        ),
        MultiFieldPanel(["cadence", "coordinator_email"], heading="Sentinelles"),
    ]

    class Meta:
        verbose_name = "observatoire"

    @classmethod
    def current(cls):
        """The settings, or the usual ones where none was saved. Writes nothing."""
        return cls.objects.first() or cls()

    @classmethod
    def locked(cls):
        """The settings, locked to the end of the transaction: deposits and cycles are written in turn."""
        if not cls.objects.exists():
            cls.objects.get_or_create(pk=1)
        return cls.objects.select_for_update(of=("self",)).first()
