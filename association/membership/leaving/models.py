"""Models for resignations and exclusion procedures."""

from django.db import models
from django.db.models import Q
from django.urls import reverse

from association.membership.joining.models.texts import private_storage
from association.membership.leaving.rules import OPEN_STATES, ProcedureState
from association.membership.models.memberships import Membership
from cms.core.account_field import account_field
from cms.core.french import elide


class Resignation(models.Model):
    """The letter by which a member resigns."""

    membership = models.OneToOneField(
        Membership, models.CASCADE, related_name="resignation", verbose_name="adhésion"
    )
    letter_date = models.DateField("lettre du", null=True, blank=True)
    received_on = models.DateField("reçue le")
    effective_on = models.DateField("date d’effet")
    signatory = models.CharField("signataire", max_length=120, blank=True)
    capacity = models.CharField("qualité", max_length=120, blank=True)
    letter = models.FileField("lettre", upload_to="resignations/", storage=private_storage, blank=True)
    created_at = models.DateTimeField("saisie le", auto_now_add=True)

    class Meta:
        verbose_name = "démission"
        verbose_name_plural = "démissions"
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=Q(letter_date__lte=models.F("received_on")),
                name="resignation_written_before_received",
                violation_error_message="La date de réception ne peut pas précéder la date de la lettre.",
            )
        ]

    def __str__(self):
        return f"Démission {elide('de', self.membership)}"


class ExclusionProcedure(models.Model):
    """The procedure that precedes the exclusion of a member: its reason, the hearing and the decision."""

    State = ProcedureState

    membership = models.ForeignKey(
        Membership, models.CASCADE, related_name="exclusions", verbose_name="adhésion"
    )
    state = models.CharField("statut", max_length=10, choices=ProcedureState, default=ProcedureState.OPENED)
    reason = models.TextField("motif")
    opened_on = models.DateField("ouverte le")
    opened_by = account_field("ouverte par", editable=True)
    hearing_at = models.DateTimeField("audition le", null=True, blank=True)
    hearing_place = models.CharField("lieu de l’audition", max_length=200, blank=True)
    #: Incremented at each summons. It gives the iCalendar SEQUENCE, so calendars replace the earlier event.
    summons_count = models.PositiveSmallIntegerField("convocations", default=0)
    summoned_on = models.DateField("convoquée le", null=True, blank=True)
    hearing_report = models.TextField("compte rendu de l’audition", blank=True)
    decision = models.CharField("décision", max_length=200, blank=True)
    decided_on = models.DateField("décidée le", null=True, blank=True)
    closing_reason = models.TextField("motif de l’abandon", blank=True)

    class Meta:
        verbose_name = "procédure de radiation"
        verbose_name_plural = "procédures de radiation"
        ordering = ["-opened_on", "-id"]
        default_permissions = ("view",)
        permissions = [("decide_exclusionprocedure", "Conduire procédure de radiation")]
        constraints = [
            models.UniqueConstraint(
                fields=["membership"],
                condition=Q(state__in=sorted(OPEN_STATES)),
                name="exclusion_one_open_per_membership",
                violation_error_message="Une procédure de radiation est déjà ouverte.",
            ),
            models.CheckConstraint(
                condition=Q(state__in=("opened", "dropped")) | Q(hearing_at__isnull=False),
                name="exclusion_no_outcome_without_hearing",
            ),
        ]

    def __str__(self):
        return str(self.membership)

    @property
    def is_open(self) -> bool:
        return self.state in OPEN_STATES

    def get_backoffice_url(self) -> str:
        return reverse("exclusionprocedure:inspect", args=[self.pk])
