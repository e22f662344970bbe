"""The funding charter of a course, one row per version. A course is public only through its charter."""

from datetime import date
from typing import Any, cast

from django.contrib.contenttypes.fields import GenericRelation
from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import F, Max, Q
from django.db.models.fields.files import FieldFile
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property

from cms.core.account_field import account_field
from training.catalogue.models import Course
from training.charter.models.texts import CharterText
from training.charter.querysets import FundingCharterQuerySet
from training.charter.rules.checksum import compute_checksum
from training.charter.rules.lifecycle import CharterState


class FundingCharter(models.Model):
    """One version of the declaration of a course's funding for a year, and of its trainers' interests.

    Only the functions in services/ change its state. Once it is signed, `content` is what every page shows,
    the public site included, and neither the declared data nor the related rows change. Database constraints
    reject a published charter that was not signed, or that was neither read by a second person nor
    self-declared.
    """

    course = models.ForeignKey(
        Course, models.PROTECT, related_name="charters", verbose_name="formation", editable=False
    )
    version = models.PositiveSmallIntegerField("version", editable=False)
    year = models.PositiveSmallIntegerField(
        "année", validators=[MinValueValidator(2000), MaxValueValidator(2100)]
    )
    text = models.ForeignKey(
        CharterText,
        models.PROTECT,
        null=True,
        related_name="charters",
        verbose_name="texte de la charte",
        editable=False,
        help_text="Texte en vigueur, jusqu’à la signature du dossier.",
    )
    state = models.CharField(
        "statut", max_length=20, choices=CharterState, default=CharterState.DRAFT, editable=False
    )
    reason = models.CharField("objet de cette version", max_length=200, blank=True, editable=False)
    opened_by = account_field("créé par")
    opened_at = models.DateTimeField("créé le", auto_now_add=True)

    #: {commitment sentence: [ISO date, name of the user who ticked it]}
    commitments = models.JSONField("engagements pris", default=dict, editable=False)
    budget = models.DecimalField(
        "budget de la formation, en euros",
        max_digits=10,
        decimal_places=2,
        null=True,
        blank=True,
        validators=[MinValueValidator(0)],
        help_text="Coût total, dons en nature compris.",
    )
    #: One [old amount, new amount, reason, ISO date] per correction of the budget in the year. Amounts are
    #: euros, as strings.
    budget_changes = models.JSONField("corrections du budget", default=list, editable=False)
    nothing_received = models.BooleanField(
        "aucun financement industriel",
        default=False,
        help_text="L’absence de financement industriel doit être déclarée et signée.",
    )

    #: Whether one person published it alone, by declaring that no company funds the course.
    is_self_declared = models.BooleanField("publié sur déclaration", default=False, editable=False)

    #: Only the charters that a second account reviewed, before signers had a link, have these three values.
    reviewed_by = account_field("relu par")
    reviewed_at = models.DateTimeField("relu le", null=True, blank=True, editable=False)
    reviewed_checksum = models.CharField(max_length=64, blank=True, editable=False)

    #: The address of the person named in `signatory` and `capacity`, who signs through a personal link.
    signer_email = models.EmailField("adresse e-mail du signataire", blank=True, editable=False)
    sent_at = models.DateTimeField("envoyé à la signature le", null=True, blank=True, editable=False)
    review_note = models.TextField("remarque du signataire", max_length=1000, blank=True, editable=False)
    notifies_registrants = models.BooleanField(
        "prévenir les inscrits à la signature", default=False, editable=False
    )

    signed_by = account_field("signé par")
    signed_at = models.DateTimeField("signé le", null=True, blank=True, editable=False)
    signatory = models.CharField("signataire", max_length=150, blank=True, editable=False)
    capacity = models.CharField("qualité", max_length=150, blank=True, editable=False)
    valid_until = models.DateField("valable jusqu’au", null=True, blank=True, editable=False)

    content = models.JSONField("contenu signé", null=True, blank=True, editable=False)
    checksum = models.CharField("empreinte", max_length=64, blank=True, editable=False)
    document_checksum = models.CharField("empreinte du PDF", max_length=64, blank=True, editable=False)
    issued_documents = GenericRelation("documents.IssuedDocument")

    published_at = models.DateTimeField("en ligne le", null=True, blank=True, editable=False)
    closed_at = models.DateTimeField("clôturé le", null=True, blank=True, editable=False)
    closing_note = models.CharField("bilan", max_length=300, blank=True, editable=False)
    #: {funding line reference: euros received, as a string}, once a second user has confirmed the amounts.
    received = models.JSONField("montants reçus", default=dict, editable=False)
    #: Same shape as `received`, for amounts that await confirmation.
    received_pending = models.JSONField("montants reçus à relire", default=dict, editable=False)
    received_source = models.CharField(
        "justificatif des montants", max_length=300, blank=True, editable=False
    )
    received_noted_by = account_field("montants reçus saisis par")
    received_confirmed_by = account_field("montants reçus relus par")
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    objects = FundingCharterQuerySet.as_manager()

    class Meta:
        verbose_name = "dossier de financement"
        verbose_name_plural = "dossiers de financement"
        ordering = ["-year", "course__search_text", "-version"]
        default_permissions = ("change", "view")
        permissions = [("review_fundingcharter", "Relire dossiers de financement")]
        constraints = [
            models.UniqueConstraint(fields=["course", "version"], name="charter_version_once"),
            models.UniqueConstraint(
                fields=["course"], condition=Q(state=CharterState.PUBLISHED), name="charter_one_online"
            ),
            models.UniqueConstraint(
                fields=["course"],
                condition=Q(state__in=sorted(CharterState.unpublished_states())),
                name="charter_one_prepared",
            ),
            models.CheckConstraint(
                condition=Q(state__in=sorted(CharterState.unsigned_states()))
                | Q(
                    signed_at__isnull=False,
                    valid_until__isnull=False,
                    content__isnull=False,
                )
                & (
                    Q(reviewed_at__isnull=False, text__isnull=False)
                    | Q(sent_at__isnull=False, text__isnull=False)
                    | Q(is_self_declared=True, nothing_received=True)
                )
                & ~Q(checksum="")
                & ~Q(signatory="")
                & ~Q(document_checksum=""),
                name="charter_sealed_when_signed",
            ),
            models.CheckConstraint(
                condition=~Q(state__in=sorted(CharterState.public_states() - {CharterState.CLOSED}))
                | Q(published_at__isnull=False),
                name="charter_online_since_a_day",
            ),
            models.CheckConstraint(
                condition=Q(reviewed_by=None) | Q(opened_by=None) | ~Q(reviewed_by=F("opened_by")),
                name="charter_read_by_somebody_else",
            ),
            models.CheckConstraint(
                condition=Q(received_noted_by=None)
                | Q(received_confirmed_by=None)
                | ~Q(received_confirmed_by=F("received_noted_by")),
                name="charter_money_read_by_somebody_else",
            ),
        ]
        indexes = [models.Index(fields=["state", "valid_until"])]

    def __str__(self) -> str:
        return f"Dossier de financement {self.year} de « {self.course.title} », version {self.version}"

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Save the charter, or raise ValidationError if its signed content does not match its checksum."""
        if self.is_signed and not self.matches_signature:
            raise ValidationError("Le contenu du dossier a été modifié depuis sa signature.")
        super().save(*args, **kwargs)

    @property
    def is_signed(self) -> bool:
        """Whether the charter has been signed, so that its content can no longer change."""
        return self.state in CharterState.signed_states()

    @property
    def is_changed_since_sent(self) -> bool:
        """Whether a change ended the signer's link, without the signer having asked for corrections."""
        return self.state == CharterState.DRAFT and self.sent_at is not None and not self.review_note

    @property
    def signed_content(self) -> dict:
        """`content`, typed as never None. A database constraint guarantees this for a signed charter."""
        return cast(dict, self.content)

    @property
    def document(self) -> FieldFile:
        """The PDF of a signed charter."""
        return self.issued_documents.get().file

    @property
    def matches_signature(self) -> bool:
        """Whether `content` matches the checksum taken at signing, and `valid_until` is the signed date."""
        if self.valid_until is None or compute_checksum(self.content) != self.checksum:
            return False
        return self.signed_content["valid_until"] == self.valid_until.isoformat()

    @property
    def accepts_declarations(self) -> bool:
        """Whether its team may declare interests: until it is signed or, if self-declared, while online."""
        return not self.is_signed or (self.is_self_declared and self.state == CharterState.PUBLISHED)

    @cached_property
    def last_session_day(self) -> date | None:
        """The day on which the course's last session ends, or None if it has no session."""
        ends_at = self.course.sessions.not_cancelled().aggregate(last=Max("ends_at"))["last"]
        return timezone.localdate(ends_at) if ends_at else None

    def get_backoffice_url(self) -> str:
        return reverse("fundingcharter:inspect", args=[self.pk])
