"""Requested changes to directory entries, and the batches in which the health authority validates them."""

from django.db import models
from django.db.models import Q

from care.entries.models.entries import Entry
from cms.core.account_field import account_field
from cms.core.dated import today
from cms.core.detail_pages import DetailPageMixin
from cms.core.french import french_date
from cms.imports.models import private_storage
from cms.requests.models import DatedRequest


class ValidationBatch(DetailPageMixin, DatedRequest):
    """A dated list of changes submitted to the health authority, with its answer.

    Only one batch awaits an answer at a time.
    """

    created_by = account_field("préparé par")
    signatory = models.CharField("réponse signée par", max_length=200, blank=True)
    file = models.FileField("lettre de l’autorité", storage=private_storage, upload_to="care/", blank=True)

    class Meta:
        verbose_name = "lot de validation"
        verbose_name_plural = "lots de validation"
        ordering = ["-pk"]
        default_permissions = ("add", "view")
        permissions = [("manage_validationbatch", "Gérer les lots de validation")]

    def __str__(self) -> str:
        return f"Validation du {french_date(self.asked_on)}"


class Change(models.Model):
    """A request to change one field of an entry or, if `field` is empty, to publish it (its opening).

    Attributes:
        value: The requested value, serialized as in entries/values.py.
        before: The old value, as displayed to the person who decides.
        after: The requested value, as displayed to the person who decides.
    """

    class State(models.TextChoices):
        PROPOSED = "proposed", "À vérifier par le réseau"
        CHECKED = "checked", "En attente du prochain lot"
        SENT = "sent", "Soumise à l’autorité"
        ACCEPTED = "accepted", "Acceptée"
        REFUSED = "refused", "Refusée"

    OPENING = ""
    #: The states in which a change is not with the authority yet. A newer request for the same field replaces
    #: it.
    UNSENT_STATES = (State.PROPOSED, State.CHECKED)
    PENDING_STATES = (*UNSENT_STATES, State.SENT)

    entry = models.ForeignKey(Entry, models.CASCADE, related_name="changes", verbose_name="fiche")
    field = models.CharField(max_length=40, blank=True)
    label = models.CharField("objet", max_length=80)
    value = models.JSONField(null=True)
    before = models.TextField("avant", blank=True)
    after = models.TextField("après", blank=True)
    state = models.CharField("statut", max_length=10, choices=State)
    proposed_on = models.DateField("demandée le", default=today)
    proposed_by = account_field("demandée par")
    batch = models.ForeignKey(
        ValidationBatch, models.PROTECT, null=True, blank=True, related_name="lines", verbose_name="lot"
    )
    decided_on = models.DateField("décidée le", null=True, blank=True)
    reason = models.CharField("motif du refus", max_length=300, blank=True)

    #: A warning about the facility, for the person who answers a batch. It is not stored: see
    #: batch_documents.get_batch_lines().
    warning = ""

    class Meta:
        verbose_name = "modification d’annuaire"
        verbose_name_plural = "modifications d’annuaire"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["entry", "field"],
                condition=Q(state__in=("proposed", "checked")),
                name="change_one_unsent_per_field",
            ),
            models.CheckConstraint(
                condition=~Q(state="refused") | ~Q(reason=""), name="change_refused_with_a_reason"
            ),
            models.CheckConstraint(
                condition=~Q(state="sent") | Q(batch__isnull=False), name="change_sent_in_a_batch"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.entry} : {self.label}"

    @property
    def can_be_cancelled(self) -> bool:
        return bool(self.field) and self.state in self.UNSENT_STATES and not self.is_decided_by_staff

    @property
    def is_decided_by_staff(self) -> bool:
        """Whether a staff member requested this change and it is waiting for the next batch."""
        if self.state != self.State.CHECKED or self.proposed_by is None:
            return False
        return self.proposed_by.has_perm("wagtailadmin.access_admin")
