"""Uploaded extracts, their meeting counts and the history of fortnight totals.

No field stores text from a user's file.
"""

from datetime import date, timedelta
from typing import Self

from django.db import models
from django.db.models import Q
from django.urls import reverse

from care.models import TumorBoard
from cms.core.account_field import account_field
from cms.core.dated import today
from observatory.activity.rules import format_period
from observatory.uploads.rules.counts import Counts
from observatory.uploads.rules.regional import Difference


class ExtractQuerySet(models.QuerySet):
    def regional(self) -> Self:
        """Return the regional exports that are not withdrawn."""
        return self.filter(is_regional=True, withdrawn_on=None)

    def overlapping(self, first: date, last: date) -> Self:
        return self.filter(first_on__lte=last, last_on__gte=first)

    def with_differences(self) -> Self:
        """Return the extracts, not withdrawn, that found a 3C and the regional export in disagreement."""
        return self.filter(withdrawn_on=None, differences__isnull=False)


class Extract(models.Model):
    """One upload. It completes the record of its boards from `first_on` to `last_on` inclusive.

    A regional export is counted instead of a 3C's own counts, whichever comes first. The extract that
    comes second keeps their differences, as `Difference.dump()` writes them.
    """

    received_on = models.DateField("importé le", default=today)
    received_by = account_field("importé par")
    by_directory_contact = models.BooleanField("importé depuis Mon espace", default=False)
    is_regional = models.BooleanField("export régional du DCC", default=False)
    first_on = models.DateField("du")
    last_on = models.DateField("au")
    boards = models.ManyToManyField(TumorBoard, related_name="+", verbose_name="RCP")
    meetings = models.PositiveIntegerField("séances")
    cases = models.PositiveIntegerField("dossiers")
    withdrawn_on = models.DateField("annulé le", null=True)
    differences = models.JSONField("écarts", null=True)
    differences_closed_on = models.DateField("écarts classés le", null=True)

    objects = ExtractQuerySet.as_manager()

    class Meta:
        verbose_name = "import d’activité"
        verbose_name_plural = "imports d’activité"
        ordering = ["-pk"]
        default_permissions = ("add", "view")

    def __str__(self) -> str:
        return f"Activité {format_period(self.first_on, self.last_on)}"

    def get_backoffice_url(self) -> str:
        return reverse("extract:inspect", args=[self.pk])

    def get_differences(self) -> list[Difference]:
        return [Difference.load(item) for item in self.differences or ()]


class CountsQuerySet(models.QuerySet):
    def current(self) -> Self:
        """Return the rows that no later extract has replaced."""
        return self.filter(replaced_by=None)


def count_field(name: str) -> models.PositiveIntegerField[int | None, int | None]:
    return models.PositiveIntegerField(name, null=True)


class CountsBase(models.Model):
    """Abstract base with the fields of `Counts`.

    Counts are never updated: a later extract adds a new row and sets `replaced_by` on the old one.
    """

    board = models.ForeignKey(
        TumorBoard, models.PROTECT, related_name="+", db_index=False, verbose_name="RCP"
    )
    extract = models.ForeignKey(Extract, models.PROTECT, related_name="+", verbose_name="import")
    replaced_by = models.ForeignKey(Extract, models.PROTECT, null=True, related_name="+", db_index=False)
    meetings = count_field("séances tenues")
    cases = count_field("dossiers")
    first_presentations = count_field("premières présentations")
    new_patients = count_field("nouveaux patients")
    recorded = count_field("dossiers enregistrés sans discussion")
    discussed = count_field("dossiers discutés")
    physicians = count_field("présences de médecins")
    quorums = count_field("séances avec quorum")

    class Meta:
        abstract = True

    @property
    def counts(self) -> Counts:
        return Counts(*(getattr(self, name) for name in Counts._fields))


class BoardMeetingQuerySet(CountsQuerySet):
    def overlapping(self, first: date, last: date) -> Self:
        """Return the current rows that have a day in a period. No total is longer than a year."""
        rows = self.current().filter(on__range=(first - timedelta(days=366), last))
        return rows.filter(Q(on__gte=first) | Q(until__gte=first))


class MeetingCount(CountsBase):
    """The counts of one meeting, or the total of the days from `on` to `until`."""

    on = models.DateField("le")
    until = models.DateField("jusqu’au", null=True)
    rank = models.PositiveSmallIntegerField("rang dans la journée", default=0)

    objects = BoardMeetingQuerySet.as_manager()

    class Meta:
        verbose_name = "chiffres d’une séance"
        verbose_name_plural = "chiffres des séances"
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["on", "board", "rank"], condition=Q(replaced_by=None), name="meeting_counted_once"
            )
        ]

    def __str__(self) -> str:
        return f"{self.board}, le {self.on:%d/%m/%Y}"


class TotalQuerySet(CountsQuerySet):
    def delivered(self) -> Self:
        """Return the current totals whose submissions cover every working day of the fortnight."""
        return self.current().filter(is_complete=True)


class FortnightTotal(CountsBase):
    """A snapshot of a board's fortnight total after an extract. Zeros mean that the board did not meet."""

    fortnight = models.SmallIntegerField("quinzaine", db_index=True)
    #: A bitmask of the days that extracts have covered (see activity.rules.get_days_mask).
    days = models.PositiveSmallIntegerField("jours couverts")
    is_complete = models.BooleanField("entière")

    objects = TotalQuerySet.as_manager()

    class Meta:
        verbose_name = "total d’une quinzaine"
        verbose_name_plural = "totaux des quinzaines"
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["fortnight", "board"], condition=Q(replaced_by=None), name="fortnight_totalled_once"
            )
        ]

    def __str__(self) -> str:
        return f"{self.board}, quinzaine {self.fortnight}"
