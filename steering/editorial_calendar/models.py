"""Models for the editorial calendar and for news monitoring."""

from datetime import date, datetime
from typing import Self

from dateutil.relativedelta import relativedelta
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import OuterRef, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone
from wagtail.models import Page

from cms.backoffice.fields import validate_plausible_date
from cms.core.account_field import account_field
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.dated import today
from cms.core.detail_pages import DetailPageMixin
from cms.core.fields import validate_indexed_url
from cms.site.pages.models import Theme
from newsletter.issues.models import IssuePage, Newsletter
from observatory.indicators.sources import INDICATOR_SOURCES
from observatory.models import Indicator, IndicatorValue
from steering.fields import optional_foreign_key

INTERVAL_BY_FREQUENCY = {
    "weekly": relativedelta(weeks=1),
    "fortnightly": relativedelta(weeks=2),
    "monthly": relativedelta(months=1),
    "quarterly": relativedelta(months=3),
    "yearly": relativedelta(years=1),
}


def typed_by_hand() -> models.Q:
    """Return a filter for the indicators that are entered by hand rather than computed."""
    return ~models.Q(code__in=list(INDICATOR_SOURCES))


def latest_value_subquery(queryset: models.QuerySet, column: str) -> Subquery:
    return Subquery(queryset.exclude(**{column: None}).order_by(f"-{column}").values(column)[:1])


class PublicationScheduleQuerySet(models.QuerySet["PublicationSchedule"]):
    def with_last(self) -> Self:
        """Annotate `last_at`, the time of the latest publication.

        It is when the page or a descendant was last published, when the newsletter's latest issue was first
        published, or when a value of the indicator was last recorded.
        """
        return self.select_related("page", "newsletter", "indicator", "owner").annotate(
            last_at=Coalesce(
                latest_value_subquery(
                    Page.objects.live().filter(path__startswith=OuterRef("page__path")), "last_published_at"
                ),
                latest_value_subquery(
                    IssuePage.objects.filter(newsletter=OuterRef("newsletter")), "first_published_at"
                ),
                latest_value_subquery(
                    IndicatorValue.objects.filter(indicator=OuterRef("indicator")), "recorded_at"
                ),
            )
        )

    def due(self) -> list[PublicationSchedule]:
        """Return the schedules that are due today or overdue."""
        return [schedule for schedule in self.with_last() if schedule.due_on and schedule.due_on <= today()]


class PublicationSchedule(DetailPageMixin, models.Model):
    """An entry of the editorial calendar: a page, newsletter or indicator to update at regular intervals."""

    class Kind(models.TextChoices):
        PAGE = "page", "Page ou rubrique"
        NEWSLETTER = "lettre", "Newsletter"
        FIGURE = "chiffre", "Indicateur à saisir"

    class Frequency(models.TextChoices):
        WEEKLY = "weekly", "Chaque semaine"
        FORTNIGHTLY = "fortnightly", "Toutes les deux semaines"
        MONTHLY = "monthly", "Chaque mois"
        QUARTERLY = "quarterly", "Chaque trimestre"
        YEARLY = "yearly", "Chaque année"

    KIND_DESCRIPTIONS = {
        Kind.PAGE: "À jour dès que la page, ou une page de sa rubrique, est publiée.",
        Kind.NEWSLETTER: "Selon la fréquence de la newsletter. À jour dès qu’un numéro est publié.",
        Kind.FIGURE: "À jour dès qu’une valeur est saisie.",
    }

    kind = models.CharField("nature", max_length=8, choices=Kind, editable=False)
    page = optional_foreign_key(Page, "page", models.CASCADE)
    newsletter = optional_foreign_key(Newsletter, "lettre", models.CASCADE)
    indicator = optional_foreign_key(Indicator, "indicateur", models.CASCADE, limit_choices_to=typed_by_hand)
    #: Empty for a newsletter, which has its own frequency.
    frequency = models.CharField("fréquence", max_length=12, choices=Frequency, blank=True)
    owner = account_field("responsable", editable=True)
    start_on = models.DateField("depuis le", default=today, editable=False)

    #: It is annotated by `with_last()`.
    last_at: datetime | None

    objects = PublicationScheduleQuerySet.as_manager()

    class Meta:
        verbose_name = "publication récurrente"
        verbose_name_plural = "calendrier éditorial"
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.page or self.newsletter or self.indicator)

    def clean(self) -> None:
        if self.newsletter and self.newsletter.cadence not in INTERVAL_BY_FREQUENCY:
            raise ValidationError(
                {
                    "newsletter": "Cette newsletter n’a pas de fréquence régulière : définissez-la d’abord "
                    "sur sa fiche."
                }
            )

    @property
    def frequency_label(self) -> str:
        return self.newsletter.get_cadence_display() if self.newsletter else self.get_frequency_display()

    @property
    def last_on(self) -> date | None:
        return timezone.localdate(self.last_at) if self.last_at else None

    def get_next_due_dates(self, count: int) -> list[date]:
        """Return the next due dates, assuming each is met. An unused newsletter or indicator has none."""
        period = INTERVAL_BY_FREQUENCY.get(self.newsletter.cadence if self.newsletter else self.frequency)
        if not period or not getattr(self.newsletter or self.indicator, "in_use", True):
            return []
        return [(self.last_on or self.start_on) + period * rank for rank in range(1, count + 1)]

    @property
    def due_on(self) -> date | None:
        return next(iter(self.get_next_due_dates(1)), None)

    @property
    def status_display(self) -> str:
        """The status label, in French."""
        if self.due_on is None:
            return "Inactif"
        return "À publier" if self.due_on <= today() else "À jour"


class WatchItem(models.Model):
    """A publication by a third party that the network may want to relay."""

    title = models.CharField("titre", max_length=250)
    source = models.CharField("source", max_length=160, help_text="« INCa », « Journal officiel ».")
    url = models.URLField(
        "lien",
        max_length=MAX_URL_LENGTH,
        unique=True,
        validators=[validate_indexed_url],
        error_messages={"unique": "Ce lien est déjà dans la veille."},
    )
    theme = optional_foreign_key(Theme, "thème", models.SET_NULL)
    published_on = models.DateField("paru le", default=today, validators=[validate_plausible_date])
    summary = models.TextField("résumé", max_length=300, blank=True)
    news = optional_foreign_key(Page, "actualité", models.SET_NULL, editable=False)

    class Meta:
        verbose_name = "note de veille"
        verbose_name_plural = "notes de veille"
        ordering = ["-published_on", "-pk"]

    def __str__(self) -> str:
        return self.title
