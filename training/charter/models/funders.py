"""Funders, and the versions of the charter text that they have signed."""

from typing import Any

from django.db import models
from django.db.models import Q

from association.records.names import normalize_for_search
from cms.core.account_field import account_field
from cms.core.cleaners import clean_siren
from cms.core.fields import CleanedField
from cms.storage.private_storage import private_storage
from training.charter.models.texts import CharterText
from training.charter.querysets import FunderQuerySet


class Funder(models.Model):
    """An organisation that funds courses. It never sees who attends them.

    Once a signed charter lists it, changing its kind takes two users (services/funders.py).
    """

    class Kind(models.TextChoices):
        """The kind of funder. The network must prove its independence from INDUSTRY funders.

        Source: Code de la santé publique, L1453-1 and L1453-3.
        """

        INDUSTRY = "industry", "Entreprise de produits de santé"
        PUBLIC = "public", "Organisme public"
        FOUNDATION = "foundation", "Fondation ou association"
        EMPLOYER = "employer", "Employeur ou organisme collecteur (OPCO, ANDPC)"
        OTHER = "other", "Autre"

    name = models.CharField("raison sociale", max_length=200, unique=True)
    kind = models.CharField("nature", max_length=12, choices=Kind)
    siren = CleanedField("n° SIREN", cleaner=clean_siren, max_length=9, blank=True, null=True, unique=True)
    address = models.TextField("siège", max_length=300, blank=True)
    products = models.CharField(
        "domaines de ses produits",
        max_length=300,
        blank=True,
        help_text="Localisations et classes de produits, pour repérer un lien avec le sujet d’une formation.",
    )
    notes = models.TextField("notes internes", blank=True)
    #: These fields hold a requested change of kind until a second user confirms or rejects it.
    requested_kind = models.CharField(
        "nature demandée", max_length=12, choices=Kind, blank=True, editable=False
    )
    requested_siren = models.CharField("n° SIREN demandé", max_length=9, blank=True, editable=False)
    request_reason = models.CharField("motif de la demande", max_length=300, blank=True, editable=False)
    asked_by = account_field("demandée par")
    search_text = models.CharField(max_length=250, editable=False, default="")
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    objects = FunderQuerySet.as_manager()

    class Meta:
        verbose_name = "financeur"
        verbose_name_plural = "financeurs"
        ordering = ["search_text", "id"]
        permissions = [("review_funder", "Relire financeurs")]

    def __str__(self) -> str:
        return self.name

    def save(self, *args: Any, **kwargs: Any) -> None:
        self.search_text = normalize_for_search(f"{self.name} {self.siren or ''}")[:250]
        super().save(*args, **kwargs)

    @property
    def must_sign(self) -> bool:
        """Whether the funder must sign the charter before funding a course.

        Public bodies are exempt because they have their own rules.
        """
        return self.kind != self.Kind.PUBLIC


class FunderSignature(models.Model):
    """A funder's signature of one version of the charter text. It is never edited."""

    funder = models.ForeignKey(Funder, models.PROTECT, related_name="signatures", verbose_name="financeur")
    text = models.ForeignKey(
        CharterText, models.PROTECT, related_name="signatures", verbose_name="version signée"
    )
    signed_on = models.DateField("signée le")
    signatory = models.CharField("signataire", max_length=150)
    capacity = models.CharField("qualité", max_length=150)
    scan = models.FileField(
        "exemplaire signé", upload_to="charter/signatures/", storage=private_storage, blank=True
    )
    recorded_at = models.DateTimeField("enregistrée le", auto_now_add=True)

    class Meta:
        verbose_name = "signature de la charte"
        verbose_name_plural = "signatures de la charte"
        ordering = ["-signed_on", "-id"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["funder", "text"],
                name="funder_signs_a_text_once",
                violation_error_message="Ce financeur a déjà signé cette version.",
            ),
            models.CheckConstraint(condition=~Q(signatory=""), name="funder_signature_by_somebody"),
        ]

    def __str__(self) -> str:
        return f"{self.funder}, version {self.text.version}"
