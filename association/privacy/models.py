"""Models for erasure requests, retention periods, purges and the register of processing activities."""

from datetime import datetime, timedelta
from typing import Any

from django.conf import settings
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import Q
from django.utils import timezone

from association.reference.models import ShippedDataModel
from cms.core.account_field import account_field
from cms.core.slugs import make_unique_slug

#: Staff learn this long beforehand that people will be erased, or that a shorter period will apply.
NOTICE_DAYS = 30


class ProcessingActivity(ShippedDataModel):
    """An entry in the register of processing activities (GDPR art. 30), which is shipped pre-filled."""

    class LegalBasis(models.TextChoices):
        """The legal bases of GDPR art. 6.1, points a to f."""

        CONSENT = "consent", "Consentement"
        CONTRACT = "contract", "Contrat"
        LEGAL_OBLIGATION = "legal_obligation", "Obligation légale"
        VITAL_INTERESTS = "vital_interests", "Intérêts vitaux"
        PUBLIC_INTEREST = "public_interest", "Mission d’intérêt public"
        LEGITIMATE_INTERESTS = "legitimate_interests", "Intérêt légitime"

    code = models.SlugField("code", max_length=60, unique=True)
    name = models.CharField("traitement", max_length=150)
    purposes = models.TextField("finalités")
    legal_basis = models.CharField("base légale", max_length=20, choices=LegalBasis)
    data_subjects = models.TextField("personnes concernées")
    data_categories = models.TextField("catégories de données")
    recipients = models.TextField("destinataires")
    transfers = models.TextField("transferts hors de l’Union européenne", blank=True)
    retention = models.TextField("durées de conservation")
    security = models.TextField("mesures de sécurité", blank=True)
    responsible_unit = models.CharField("service chargé de la mise en œuvre", max_length=150, blank=True)
    started_on = models.DateField("mis en œuvre le", null=True, blank=True)
    reviewed_on = models.DateField("revu le", null=True, blank=True)
    in_use = models.BooleanField("en cours", default=True)
    order = models.PositiveSmallIntegerField("ordre", default=0)

    class Meta:
        verbose_name = "traitement de données"
        verbose_name_plural = "registre des traitements"
        ordering = ["order", "name"]
        default_permissions = ("add", "change", "view")

    def __str__(self) -> str:
        return self.name

    def save(self, *args: Any, **kwargs: Any) -> None:
        self.code = self.code or make_unique_slug(ProcessingActivity, self.name, "code")
        super().save(*args, **kwargs)


class ErasureRequest(models.Model):
    """A person's request for erasure, which must be answered within a month (GDPR art. 12.3 and 17).

    After the erasure, the request keeps only counts and dates, and no longer names the person.
    """

    class State(models.TextChoices):
        WAITING = "waiting", "À traiter"
        CANCELLED = "cancelled", "Retirée par la personne"
        REFUSED = "refused", "Refusée"
        DONE = "done", "Effacement fait"

    person = models.ForeignKey(
        "people.Person",
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="erasure_requests",
        verbose_name="personne",
    )
    user = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="erasure_requests",
        verbose_name="compte",
    )
    #: Who asks, if they have neither a record nor an account. Either may be empty.
    name = models.CharField("nom", max_length=255, blank=True)
    email = models.EmailField("adresse e-mail", blank=True)
    state = models.CharField("statut", max_length=10, choices=State, default=State.WAITING)
    requested_at = models.DateTimeField("demandé le", auto_now_add=True)
    due_on = models.DateField("échéance")
    decided_at = models.DateTimeField("traitée le", null=True, blank=True)
    decided_by = account_field("traitée par", editable=True)
    answer = models.TextField("réponse", blank=True)
    #: {model label: [Erasure value, number of rows]}, filled in by the erasure.
    outcome = models.JSONField("résultat de l’effacement", default=dict, blank=True)
    #: The rows that still mentioned the person after the erasure, by primary key only
    #: (services/remaining_mentions.py). None means that no search was run.
    remaining_mentions = models.JSONField("mentions restantes de la personne", null=True, blank=True)

    class Meta:
        verbose_name = "demande d’effacement"
        verbose_name_plural = "demandes d’effacement"
        ordering = ["-requested_at", "-id"]
        default_permissions = ("view",)
        permissions = [
            ("decide_erasurerequest", "Décider demande d’effacement"),
            ("disclose_erasurerequest", "Lire et remettre toutes les données d’une personne"),
        ]
        constraints = [
            models.UniqueConstraint(
                fields=["user"],
                condition=Q(state="waiting"),
                name="erasure_request_one_waiting_per_account",
                violation_error_message="Une demande d’effacement est déjà en attente.",
            )
        ]

    def __str__(self) -> str:
        return f"Demande n° {self.pk}"


class RetentionPeriod(models.Model):
    """The network's override of the default period of one rule in `cms.privacy.retention`."""

    code = models.CharField("règle", max_length=60, unique=True)
    #: The unit is that of the rule: months, or days where a month would be too long.
    length = models.PositiveSmallIntegerField(
        "durée", validators=[MinValueValidator(1), MaxValueValidator(1200)]
    )
    shortened_at = models.DateTimeField("raccourcie le", null=True, editable=False)
    #: The length that was in force at `shortened_at`. The purge keeps to it during the notice.
    former_length = models.PositiveSmallIntegerField("durée précédente", null=True, editable=False)

    class Meta:
        verbose_name = "durée de conservation"
        verbose_name_plural = "durées de conservation"
        ordering = ["code"]
        default_permissions = ("change", "view")

    def __str__(self) -> str:
        return f"{self.code} : {self.length}"

    @property
    def notice_ends_at(self) -> datetime | None:
        """When `length` comes into force, or None if it already is."""
        if self.shortened_at is None or self.former_length is None or self.former_length <= self.length:
            return None
        ends_at = self.shortened_at + timedelta(days=NOTICE_DAYS)
        return ends_at if ends_at > timezone.now() else None

    @property
    def length_in_force(self) -> int:
        if self.former_length and self.notice_ends_at:
            return self.former_length
        return self.length


class Purge(models.Model):
    """One run of the purge, with the number of rows purged by each retention rule."""

    ran_at = models.DateTimeField("effectuée le", auto_now_add=True)
    ran_by = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="lancée par",
        help_text="Vide : passage automatique.",
    )
    counts = models.JSONField("lignes effacées", default=dict)

    class Meta:
        verbose_name = "purge"
        verbose_name_plural = "purges"
        ordering = ["-ran_at", "-id"]
        default_permissions = ("view",)
        permissions = [("run_purge", "Lancer purge")]

    def __str__(self) -> str:
        return f"Purge du {timezone.localdate(self.ran_at):%d/%m/%Y}"
