"""Memberships, their events, and the periods that they spend in each college."""

from datetime import date

from django.db import models
from django.db.models import F, Q
from django.urls import reverse

from association.membership.models.colleges import College
from association.membership.querysets import MembershipQuerySet
from association.membership.rules.lifecycle import EventKind, Status
from association.organisations.models.organisations import Organisation
from cms.core.account_field import account_field
from cms.core.dated import DatedQuerySet, ExclusiveEndMixin


class Membership(ExclusiveEndMixin, models.Model):
    """An organisation's membership of the network, from its application to its end.

    `status`, `active_from` and `ended_on` are derived from the events and the signatures (see
    rules/lifecycle.py). Only the services write them.
    """

    Status = Status

    organisation = models.ForeignKey(
        Organisation, models.PROTECT, related_name="memberships", verbose_name="organisation"
    )
    status = models.CharField(
        "statut", max_length=10, choices=Status, default=Status.CANDIDATE, editable=False
    )
    active_from = models.DateField("membre depuis le", null=True, blank=True, editable=False)
    ended_on = models.DateField("jusqu’au", null=True, blank=True, editable=False)
    merged_into = models.ForeignKey(
        Organisation,
        models.PROTECT,
        null=True,
        blank=True,
        editable=False,
        related_name="absorbed_memberships",
        verbose_name="fusionné dans",
    )
    #: The territorial network through which the member joined. Empty if it joined directly.
    territorial_network = models.CharField("entrée par le réseau", max_length=200, blank=True, editable=False)
    #: True for an organisation that an import brought in as already admitted: it is a member from its
    #: admission, whatever texts the rules require of new members.
    signatures_waived = models.BooleanField(
        "membre sans condition de signature", default=False, editable=False
    )
    created_at = models.DateTimeField("saisie le", auto_now_add=True)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    # An annotation of annotate_missing_signatures().
    has_texts: bool

    exclusive_end_field = "ended_on"
    objects = MembershipQuerySet.as_manager()

    class Meta:
        verbose_name = "adhésion"
        verbose_name_plural = "adhésions"
        ordering = ["organisation__search_text", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["organisation"],
                condition=Q(ended_on__isnull=True),
                name="membership_one_open_per_organisation",
                violation_error_message="Cette organisation a déjà une adhésion en cours.",
            ),
        ]
        indexes = [models.Index(fields=["status"]), models.Index(fields=["active_from", "ended_on"])]
        permissions = [
            ("decide_membership", "Décider adhésion"),
            ("sign_membership", "Enregistrer signature d’adhésion"),
        ]

    def __str__(self) -> str:
        return str(self.organisation)

    def get_backoffice_url(self) -> str:
        return reverse("organisation:inspect", args=[self.organisation_id])

    def get_restore_error(self) -> str:
        """Return why this membership cannot be restored from the trash, or "".

        An organisation has at most one membership on any day.
        """
        first_event_on = self.events.values_list("on", flat=True).first() or date.min
        others = self.organisation.memberships.exclude(pk=self.pk).exclude(ended_on__lte=first_event_on)
        if others.filter(events__on__lt=self.ended_on or date.max).exists():
            return "Une autre adhésion de cette organisation couvre déjà les mêmes jours."
        return ""


class CollegePeriod(ExclusiveEndMixin, models.Model):
    """The college of a membership from `start_on` (inclusive) to `end_on` (exclusive).

    A change of college closes the current period and adds a new one.
    """

    membership = models.ForeignKey(
        Membership, models.CASCADE, related_name="college_periods", verbose_name="adhésion"
    )
    college = models.ForeignKey(College, models.PROTECT, related_name="periods", verbose_name="collège")
    start_on = models.DateField("à partir du")
    end_on = models.DateField("jusqu’au", null=True, blank=True)
    decision = models.CharField("décision", max_length=200, blank=True)

    objects = DatedQuerySet.as_manager()

    class Meta:
        verbose_name = "appartenance à un collège"
        verbose_name_plural = "appartenances à un collège"
        ordering = ["start_on", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["membership"],
                condition=Q(end_on__isnull=True),
                name="college_period_one_open_per_membership",
            ),
            models.CheckConstraint(
                condition=Q(end_on__isnull=True) | Q(end_on__gt=F("start_on")),
                name="college_period_ends_after_it_starts",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.college}, depuis le {self.start_on:%d/%m/%Y}"


class MembershipEvent(models.Model):
    """An event in the history of a membership, with its decision or its reason. It is never edited."""

    Kind = EventKind

    membership = models.ForeignKey(Membership, models.CASCADE, related_name="events", verbose_name="adhésion")
    kind = models.CharField("événement", max_length=12, choices=EventKind)
    on = models.DateField("le")
    decision = models.CharField("décision", max_length=200, blank=True, help_text="Instance, date et numéro.")
    reason = models.TextField("motif", blank=True)
    recorded_by = account_field("saisi par", editable=True)
    recorded_at = models.DateTimeField("saisi le", auto_now_add=True)

    class Meta:
        verbose_name = "événement d’adhésion"
        verbose_name_plural = "événements d’adhésion"
        ordering = ["on", "id"]
        indexes = [models.Index(fields=["membership", "kind", "on"])]

    def __str__(self) -> str:
        return f"{self.get_kind_display()} le {self.on:%d/%m/%Y}"
