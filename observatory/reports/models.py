"""Models for the yearly activity report: its draft, its frozen editions and their deliveries."""

from __future__ import annotations

import hashlib
import json
from typing import Self

from django.conf import settings
from django.contrib.contenttypes.fields import GenericRelation
from django.db import models
from django.db.models.fields.files import FieldFile
from django.urls import reverse
from django.utils import timezone
from modelcluster.fields import ParentalKey
from modelcluster.models import ClusterableModel
from wagtail.fields import RichTextField
from wagtail.models import Orderable

from association.governance.models import Resolution
from association.organisations.models import Organisation
from cms.backoffice.fields import validate_plausible_date
from cms.core.account_field import account_field
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.dated import today
from cms.core.french import euros
from cms.imports.models import private_storage
from cms.mail.models import Message
from cms.site.pages.blocks import BODY_BLOCKS
from cms.site.pages.fields import BodyField
from observatory.indicators.models import amount_field, year_field

LEGAL_BASIS = (
    "Rapport établi selon la circulaire DHOS/CNAMTS/INCA/2007/357 et l’instruction DGOS/R3/INCA/2019/248, "
    "relatives aux réseaux régionaux de cancérologie."
)


class Report(ClusterableModel):
    year = year_field(unique=True, editable=False)
    legal_basis = models.CharField(
        "base légale, en tête du rapport", max_length=300, default=LEGAL_BASIS, blank=True
    )

    class Meta:
        verbose_name = "rapport d’activité"
        verbose_name_plural = "rapports d’activité"
        ordering = ["-year"]
        default_permissions = ("add", "change", "view")

    def __str__(self) -> str:
        return f"Rapport d’activité {self.year}"

    def get_backoffice_url(self) -> str:
        return reverse("report:inspect", args=[self.pk])

    def describe_totals(self) -> list[str]:
        """Return two French sentences, on the budget and on the accounts: income, spending and result."""
        lines = list(FinanceLine.objects.filter(report=self))
        sentences = []
        for name, label in (("budget", "Budget"), ("actual", "Réalisé")):
            income = sum(getattr(line, name) or 0 for line in lines if not line.is_spent)
            spending = sum(getattr(line, name) or 0 for line in lines if line.is_spent)
            sentences.append(
                f"{label} : {euros(income)} de produits, {euros(spending)} de charges, soit un "
                f"résultat de {euros(income - spending)}."
            )
        return sentences


class Chapter(models.Model):
    report = models.ForeignKey(Report, models.CASCADE, related_name="chapters", verbose_name="rapport")
    #: It names the chapter from year to year: a Topic, or a random key for a chapter that an author added.
    topic = models.CharField("clé", max_length=15, editable=False)
    title = models.CharField("titre", max_length=120)
    position = models.PositiveSmallIntegerField("rang", default=0, editable=False)
    #: A chapter that is left out keeps its text and its place.
    is_included = models.BooleanField("figure dans le rapport", default=True)
    #: Figures are placeholders (rules.py). A text without `written_at` is the proposed draft.
    text = RichTextField(
        "texte", blank=True, features=["h3", "bold", "italic", "ol", "ul", "link", "report-figure"]
    )
    illustrations = BodyField(
        [block for block in BODY_BLOCKS if block[0] in ("picture", "table")],
        verbose_name="images et tableaux",
        blank=True,
        max_num=6,
        help_text="Ils sont imprimés après le texte. Une image d’une collection privée ne l’est pas.",
    )
    owner = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="confié à",
    )
    due_on = models.DateField("échéance", null=True, blank=True, validators=[validate_plausible_date])
    written_at = models.DateTimeField("écrit le", null=True, editable=False)
    written_by = account_field("écrit par")

    class Meta:
        verbose_name = "chapitre"
        verbose_name_plural = "chapitres"
        ordering = ["position", "pk"]
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["report", "topic"], name="chapter_once_a_report")]

    def __str__(self) -> str:
        return self.title

    def get_backoffice_url(self) -> str:
        return reverse("report:chapter", args=[self.pk])


class Highlight(models.Model):
    """A notable event listed in the report."""

    year = models.PositiveSmallIntegerField("année", editable=False)
    #: The `topic` of a chapter.
    topic = models.CharField("chapitre", max_length=15)
    title = models.CharField("titre", max_length=300)
    on = models.DateField("date", validators=[validate_plausible_date])
    url = models.URLField("lien", max_length=MAX_URL_LENGTH, blank=True)

    class Meta:
        verbose_name = "fait marquant"
        verbose_name_plural = "faits marquants"
        ordering = ["on", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.title


class FinanceLine(Orderable):
    class Kind(models.TextChoices):
        GRANT = "subvention", "Subventions"
        INCOME = "produit", "Autres produits"
        SPENDING = "charge", "Charges"

    report = ParentalKey(Report, on_delete=models.CASCADE, related_name="finances", verbose_name="rapport")
    kind = models.CharField("nature", max_length=12, choices=Kind)
    label = models.CharField("poste ou financeur", max_length=160)
    budget = amount_field("budget, en euros", null=True, blank=True)
    actual = amount_field("réalisé, en euros", null=True, blank=True)

    class Meta(Orderable.Meta):
        verbose_name = "ligne des comptes"
        verbose_name_plural = "lignes des comptes"
        default_permissions = ()

    def __str__(self) -> str:
        return self.label

    @property
    def is_spent(self) -> bool:
        return self.kind == self.Kind.SPENDING


class Annex(models.Model):
    """A PDF attached to a report. A withdrawn annex stays available in the editions that include it."""

    report = models.ForeignKey(Report, models.CASCADE, related_name="annexes", verbose_name="rapport")
    title = models.CharField("titre", max_length=160)
    file = models.FileField("fichier", storage=private_storage, upload_to="observatory/")
    sha256 = models.CharField(max_length=64)
    withdrawn = models.BooleanField("retirée", default=False)

    class Meta:
        verbose_name = "annexe"
        verbose_name_plural = "annexes"
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.title


def compute_edition_checksum(content: dict, pdf: bytes) -> str:
    """Return the SHA-256 of an edition's content and PDF.

    It also covers the annexes, because the content includes their checksums.
    """
    serialized = json.dumps(content, sort_keys=True, ensure_ascii=False).encode()
    return hashlib.sha256(serialized + hashlib.sha256(pdf).digest()).hexdigest()


class EditionQuerySet(models.QuerySet):
    def published(self) -> Self:
        return self.exclude(published_on=None)

    def with_superseded(self) -> Self:
        """Annotate `superseded`: whether a later edition of the same kind and year is published."""
        same_kind_and_year = {"kind": models.OuterRef("kind"), "year": models.OuterRef("year")}
        later = Edition.objects.published().filter(number__gt=models.OuterRef("number"), **same_kind_and_year)
        return self.annotate(superseded=models.Exists(later))


class Edition(models.Model):
    """A frozen version of a year's activity report or dashboard.

    Its content never changes: a correction is a new edition. Its PDF gains the date of approval if the vote
    is linked before publication.
    """

    class Kind(models.TextChoices):
        REPORT = "rapport", "Rapport d’activité"
        DASHBOARD = "tableau", "Tableau de bord"

    kind = models.CharField("nature", max_length=10, choices=Kind)
    year = year_field()
    number = models.PositiveSmallIntegerField("version")
    reason = models.CharField("corrections apportées", max_length=300, blank=True)
    #: The texts, figures and tables, in the format built by content.py.
    content = models.JSONField("contenu")
    issued_documents = GenericRelation("documents.IssuedDocument")
    sha256 = models.CharField("empreinte (SHA-256)", max_length=64)
    #: The checksum that readers were given, if a migration has since changed the format of `content`.
    published_sha256 = models.CharField("empreinte d’origine", max_length=64, blank=True)
    frozen_on = models.DateField("validée le", default=today)
    frozen_by = account_field("validée par")
    resolution = models.ForeignKey(
        Resolution, models.PROTECT, null=True, related_name="+", verbose_name="approuvée par le vote"
    )
    published_on = models.DateField("publiée le", null=True)

    #: It is annotated by `with_superseded()`.
    superseded: bool

    objects = EditionQuerySet.as_manager()

    class Meta:
        verbose_name = "version de rapport"
        verbose_name_plural = "versions des rapports"
        ordering = ["-year", "kind", "-number"]
        default_permissions = ("add", "change", "view")
        constraints = [
            models.UniqueConstraint(fields=["kind", "year", "number"], name="edition_numbered_once")
        ]

    def __str__(self) -> str:
        title = f"{self.get_kind_display()} {self.year}"
        return f"{title}, version {self.number}" if self.number > 1 else title

    def get_later_editions(self) -> EditionQuerySet:
        """Return the later editions of the same kind and year, published or not."""
        return Edition.objects.filter(kind=self.kind, year=self.year, number__gt=self.number)

    @property
    def file(self) -> FieldFile:
        """The current version of the PDF."""
        return self.issued_documents.latest("version").file

    @property
    def approval(self) -> str:
        """The approving body and date, as in "Assemblée générale, le 19/06/2026", or "" if none."""
        if not self.resolution:
            return ""
        meeting = self.resolution.item.meeting
        return f"{meeting.body}, le {timezone.localtime(meeting.starts_at):%d/%m/%Y}"

    @property
    def reference(self) -> str:
        return f"Version {self.number}" + (f" : {self.reason}" if self.reason else "")

    def get_backoffice_url(self) -> str:
        """Return the page that lists the edition: that of its report, or the dashboard of its year."""
        if self.kind == self.Kind.DASHBOARD:
            return reverse("observatory_dashboard", query={"annee": self.year, "tableau": 1})
        return f"{Report.objects.get(year=self.year).get_backoffice_url()}#onglet-versions"


class EditionDelivery(models.Model):
    """The delivery of an edition to one recipient, kept as proof that it was sent."""

    class RecipientType(models.TextChoices):
        MEMBER = "member", "Membre"
        AUTHORITY = "authority", "ARS ou INCa"
        REQUEST = "request", "Demande"

    edition = models.ForeignKey(Edition, models.PROTECT, related_name="deliveries", verbose_name="version")
    to = models.CharField("destinataire", max_length=10, choices=RecipientType)
    organisation = models.ForeignKey(
        Organisation, models.PROTECT, null=True, related_name="+", verbose_name="membre"
    )
    #: Empty for a member that has no e-mail recipient.
    address = models.EmailField("adresse e-mail", blank=True)
    name = models.CharField("nom, organisme", max_length=160, blank=True)
    asked_on = models.DateField("demandé le", default=today)
    is_queued = models.BooleanField("écrit", default=False)
    message = models.ForeignKey(Message, models.SET_NULL, null=True, related_name="+")
    #: The date is copied from the e-mail, because e-mails are deleted sooner than this record.
    delivered_on = models.DateField("envoyé le", null=True)

    class Meta:
        verbose_name = "envoi d’un rapport"
        verbose_name_plural = "envois des rapports"
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.edition}, {self.organisation or self.get_to_display()}"

    @property
    def status_display(self) -> str:
        if self.delivered_on:
            return f"Remis le {self.delivered_on:%d/%m/%Y}"
        if self.message:
            return self.message.get_state_display()
        if self.is_queued:
            return "Non remis"
        return "En préparation" if self.address else "Sans adresse"
