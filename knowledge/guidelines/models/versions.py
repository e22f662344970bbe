"""The state and the published versions of a guideline. Only the services modify these models."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from django.db.models import Model
from django.urls import reverse
from wagtail.documents import get_document_model_string

from cms.site.pages.fields import optional_foreign_key
from knowledge.guidelines.rules import PublicStatus, State, get_public_status, is_overdue

if TYPE_CHECKING:
    from wagtail.models import Revision

    from knowledge.guidelines.models.guidelines import GuidelinePage


class GuidelineVersion(models.Model):
    """A published version of a guideline, with a copy of its content that later edits do not affect."""

    page = models.ForeignKey(
        "knowledge.GuidelinePage", models.CASCADE, related_name="versions", verbose_name="référentiel"
    )
    page.wagtail_reference_index_ignore = True  # type: ignore[attr-defined]
    number = models.PositiveSmallIntegerField("version")
    validated_on = models.DateField("validée le")
    validating_body = models.CharField("validée par", max_length=200)
    review_due = models.DateField("à réviser avant le")
    published_at = models.DateTimeField("publiée le")
    content = models.JSONField("texte", encoder=DjangoJSONEncoder)
    #: The text of a version that was validated outside the site. Its page then has no recommendations.
    pdf = models.ForeignKey(
        get_document_model_string(),
        models.PROTECT,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="fichier PDF",
    )
    outside_reason = models.CharField("motif de la validation hors du site", max_length=300, blank=True)

    class Meta:
        verbose_name = "version d’un référentiel"
        verbose_name_plural = "versions de référentiels"
        ordering = ["-number"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(fields=["page", "number"], name="guideline_version_once"),
            models.CheckConstraint(
                condition=models.Q(review_due__gt=models.F("validated_on")),
                name="guideline_version_reviewed_after_validation",
            ),
        ]

    def __str__(self):
        return f"Version {self.number}"

    @property
    def is_validated_outside(self) -> bool:
        """Whether the version was published without the site's reviews and checks."""
        return bool(self.pdf_id or self.outside_reason)

    def as_page(self) -> GuidelinePage:
        """Return a page instance with this version's content, for display only: it must not be saved.

        A localisation or working group that has since been deleted is set to None.
        """
        page = type(self.page).from_serializable_data(self.content, check_fks=False)
        for name in ("localisation", "group"):
            setattr(page, name, self._get_related_object(name, getattr(page, f"{name}_id")))
        return page

    def _get_related_object(self, field_name: str, pk: int | None) -> Model | None:
        """Return the theme or group with this primary key, reusing the page's own if it is the same."""
        current = getattr(self.page, field_name)
        if pk is None or (current and current.pk == pk):
            return current if pk else None
        return self.page._meta.get_field(field_name).related_model.objects.filter(pk=pk).first()


class GuidelineLifecycle(models.Model):
    """The lifecycle state of a guideline, stored outside its page so that page edits cannot change it."""

    page = models.OneToOneField(
        "knowledge.GuidelinePage", models.CASCADE, related_name="lifecycle", verbose_name="référentiel"
    )
    state = models.CharField("statut", max_length=20, choices=State, default=State.DRAFTING)
    state_since = models.DateField("depuis le")
    current_version: models.ForeignKey[GuidelineVersion | None, GuidelineVersion | None] = (
        optional_foreign_key(GuidelineVersion, "version publiée")
    )
    #: The only revision with which the page may be live.
    public_revision = optional_foreign_key("wagtailcore.Revision")

    # The following fields describe the version in preparation. Only the revision submitted to the reviewers
    # can be validated.
    submitted_revision = optional_foreign_key("wagtailcore.Revision")
    reviews_closed_on = models.DateField("relectures closes le", null=True, blank=True)
    validated_on = models.DateField("validé le", null=True, blank=True)
    validating_body = models.CharField("validé par", max_length=200, blank=True)
    review_due = models.DateField("à réviser avant le", null=True, blank=True)
    validated_revision: models.ForeignKey[Revision | None, Revision | None] = optional_foreign_key(
        "wagtailcore.Revision"
    )

    withdrawn_on = models.DateField("retiré le", null=True, blank=True)
    withdrawal_reason = models.CharField("motif du retrait", max_length=300, blank=True)
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    class Meta:
        verbose_name = "référentiel"
        verbose_name_plural = "référentiels"
        ordering = ["page__title"]
        default_permissions = ("change", "view")
        permissions = [
            ("submit_guidelinelifecycle", "Soumettre un référentiel à la relecture, ouvrir sa révision"),
            ("decide_guidelinelifecycle", "Valider, publier, retirer un référentiel"),
            ("dispatch_guidelinelifecycle", "Diffuser un référentiel"),
        ]

    def __str__(self):
        return self.page.title

    def get_backoffice_url(self) -> str:
        return reverse("guideline:inspect", args=[self.pk])

    @property
    def is_published(self) -> bool:
        """Return whether a version has ever been published, even if it has since been withdrawn."""
        return self.current_version_id is not None

    @property
    def is_in_preparation(self) -> bool:
        """Return whether a version is being written, reviewed or validated."""
        return self.state not in (State.PUBLISHED, State.WITHDRAWN)

    @property
    def next_number(self) -> int:
        """Return the number of the version in preparation."""
        return self.current_version.number + 1 if self.current_version_id else 1

    def public_status_on(self, day: date) -> PublicStatus | None:
        """Return the status shown to visitors on a day, or None if no version has been published."""
        if not self.is_published:
            return None
        due = self.current_version.review_due
        return get_public_status(self.state, withdrawn_on=self.withdrawn_on, review_due=due, on=day)

    def is_overdue_on(self, day: date) -> bool:
        return (
            self.is_published
            and self.withdrawn_on is None
            and is_overdue(self.current_version.review_due, day)
        )
