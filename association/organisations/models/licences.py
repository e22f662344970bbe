"""The cancer treatment licences that the regional health agency grants to organisations."""

from django.db import models
from django.db.models import Q

from association.organisations.models.organisations import Organisation
from association.organisations.models.reference import CancerActivity
from cms.core.dated import Dated, end_after_start_constraint


class TreatmentLicence(Dated):
    """A site's licence for one cancer activity, from start_on (inclusive) to end_on (exclusive).

    Rows are imported from the national FINESS+ activities file. `number` is the licence number that the
    agency assigns.
    """

    organisation = models.ForeignKey(
        Organisation, models.CASCADE, related_name="licences", verbose_name="organisation"
    )
    activity = models.ForeignKey(
        CancerActivity, models.PROTECT, related_name="licences", verbose_name="activité"
    )
    number = models.CharField("n° d’autorisation", max_length=60, blank=True)
    source = models.CharField("source", max_length=200, blank=True)
    source_date = models.DateField("date de la source", null=True, blank=True)

    class Meta:
        verbose_name = "autorisation"
        verbose_name_plural = "autorisations"
        ordering = ["activity__order", "number", "start_on", "id"]
        constraints = [
            end_after_start_constraint("treatment_licence_ends_after_it_starts"),
            models.UniqueConstraint(
                fields=["organisation", "activity", "number"],
                condition=Q(end_on__isnull=True),
                name="treatment_licence_one_open_per_number",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.activity} (n° {self.number})" if self.number else str(self.activity)
