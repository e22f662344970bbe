"""Models for visit and download counts. They hold numbers only, and nothing about the visitors."""

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from wagtail.models import Page


class PageVisits(models.Model):
    """The number of visits to a page on one day. They still count in totals after the page is deleted."""

    page = models.ForeignKey(Page, models.SET_NULL, null=True, related_name="+", verbose_name="page")
    day = models.DateField("jour")
    count = models.PositiveIntegerField("visites")

    wagtail_reference_index_ignore = True

    class Meta:
        verbose_name = "visites d’une page"
        verbose_name_plural = "visites des pages"
        default_permissions = ("view",)
        constraints = [
            models.UniqueConstraint("page", "day", name="traffic_page_day"),
        ]
        indexes = [models.Index(fields=["day"], name="traffic_visits_day")]

    def __str__(self) -> str:
        return f"{self.page_id} {self.day} : {self.count}"


class Downloads(models.Model):
    """The number of downloads of a file in one month, which is stored as its first day.

    kind is the code of a downloads.DownloadKind. There is no foreign key, because any app's objects can be
    counted and the counts must outlive them.
    """

    kind = models.CharField("nature", max_length=20)
    object_id = models.PositiveBigIntegerField("objet")
    month = models.DateField("mois")
    count = models.PositiveIntegerField("téléchargements")

    class Meta:
        verbose_name = "téléchargements"
        verbose_name_plural = "téléchargements"
        default_permissions = ()
        constraints = [
            models.UniqueConstraint("kind", "object_id", "month", name="traffic_kind_object_month"),
        ]
        indexes = [models.Index(fields=["month"], name="traffic_downloads_month")]

    def __str__(self) -> str:
        return f"{self.kind} {self.object_id} {self.month} : {self.count}"


class MonthlyVisitors(models.Model):
    """The estimated number of unique visitors in a month (HyperLogLog, see rules.py).

    The sketch is emptied once the month is over, and only the estimate remains.
    """

    month = models.DateField("mois", primary_key=True)
    sketch = models.BinaryField("croquis", default=bytes)
    estimate = models.PositiveIntegerField("visiteurs différents (estimation)", default=0)
    is_closed = models.BooleanField("mois clos", default=False)

    class Meta:
        verbose_name = "visiteurs d’un mois"
        verbose_name_plural = "visiteurs par mois"
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.month} : {self.estimate}"


class BufferFile(models.Model):
    """The read offset of a buffer file, saved in the same transaction as the counts."""

    name = models.CharField("fichier", max_length=80, primary_key=True)
    read_offset = models.PositiveBigIntegerField("octets comptés", default=0)

    class Meta:
        verbose_name = "fichier de comptage"
        verbose_name_plural = "fichiers de comptage"
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.name} : {self.read_offset}"


class HistoricalFigure(models.Model):
    """A historical figure from before this site counted, or from another site, entered or imported."""

    class Measure(models.TextChoices):
        VISITORS = "visitors", "Visiteurs uniques par mois"
        VISITS = "visits", "Visites"
        DOWNLOADS = "downloads", "Téléchargements"
        DOCUMENTS = "documents", "Documents proposés"
        NEWS = "news", "Actualités diffusées"

    class Month(models.IntegerChoices):
        WHOLE_YEAR = 0, "Année entière"
        JANUARY = 1, "Janvier"
        FEBRUARY = 2, "Février"
        MARCH = 3, "Mars"
        APRIL = 4, "Avril"
        MAY = 5, "Mai"
        JUNE = 6, "Juin"
        JULY = 7, "Juillet"
        AUGUST = 8, "Août"
        SEPTEMBER = 9, "Septembre"
        OCTOBER = 10, "Octobre"
        NOVEMBER = 11, "Novembre"
        DECEMBER = 12, "Décembre"

    measure = models.CharField("mesure", max_length=20, choices=Measure)
    year = models.PositiveSmallIntegerField(
        "année", validators=[MinValueValidator(1990), MaxValueValidator(2100)]
    )
    month = models.PositiveSmallIntegerField(
        "mois",
        choices=Month,
        default=Month.WHOLE_YEAR,
        help_text="Pour l’année entière, les visiteurs uniques sont la moyenne des mois.",
    )
    value = models.PositiveIntegerField("valeur")
    source = models.CharField(
        "source", max_length=250, help_text="Origine du chiffre : un rapport, un ancien outil de mesure."
    )
    created_at = models.DateTimeField("saisi le", auto_now_add=True)
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    class Meta:
        verbose_name = "chiffre antérieur"
        verbose_name_plural = "chiffres antérieurs"
        ordering = ["measure", "-year", "-month"]
        constraints = [
            models.UniqueConstraint(
                "measure",
                "year",
                "month",
                name="traffic_one_historical_figure",
                violation_error_message="Ce chiffre est déjà saisi pour cette période : modifiez-le.",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.get_measure_display()}, {self.period}"

    @property
    def period(self) -> str:
        """Return the period for display, such as « 2015 » or « mars 2015 »."""
        return str(self.year) if not self.month else f"{self.get_month_display().lower()} {self.year}"

    def clean(self) -> None:
        if self.month and self.measure == self.Measure.DOCUMENTS:
            raise ValidationError({"month": "Les documents proposés se comptent par année."})
