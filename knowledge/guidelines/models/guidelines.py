"""The Wagtail page type for a clinical guideline (référentiel)."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from django.contrib.auth.models import AbstractUser
from django.core.exceptions import PermissionDenied
from django.db import models
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.utils import timezone
from modelcluster.fields import ParentalManyToManyField
from wagtail.actions.publish_page_revision import PublishPagePermissionError
from wagtail.admin.panels import (
    HelpPanel,
    InlinePanel,
    MultiFieldPanel,
    ObjectList,
    TabbedInterface,
)
from wagtail.contrib.routable_page.models import path
from wagtail.fields import RichTextField
from wagtail.locks import BaseLock
from wagtail.models import PagePermissionTester, Revision
from wagtail.search import index

from association.groups.models import WorkingGroup
from association.people.models import Specialty
from cms.backoffice.private_files import generated_file_response
from cms.core.cleaners import MAX_URL_LENGTH
from cms.security.rate_limits import get_ip_key, is_rate_limited, too_many_requests
from cms.site.pages.fields import BodyField, optional_foreign_key
from cms.site.pages.indexing.search_text import DEFAULT_SEARCHED_FIELDS, Passage
from cms.site.pages.models import Theme, ThemedPage
from cms.site.pages.models.base import find_large_image
from cms.site.pages.restrictions.public_documents import get_document_if_unrestricted
from cms.site.pages.schedule_changes import cancel_schedule
from cms.site.pages.scheduled_publishing import SCHEDULED_PUBLISH_ACTION
from cms.site.search.document_texts import get_current_texts
from knowledge import api_fields, search_kinds
from knowledge.changes.models import ChangeNote
from knowledge.changes.pages import ChangesPageMixin
from knowledge.changes.texts import TextSection
from knowledge.guidelines import blocks, guideline_pdf, public_page
from knowledge.guidelines.compared_text import build_version_note, get_text_sections
from knowledge.guidelines.directory_links import get_directory_links
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.guidelines.page_permissions import GuidelinePagePermissions
from knowledge.guidelines.rules import PublicStatus, State
from knowledge.guidelines.sections import get_sections
from knowledge.guidelines.text_lock import ReviewedTextLock
from knowledge.guidelines.tree_outline import hide_outline_syntax

if TYPE_CHECKING:
    from knowledge.guidelines.models.reviews import GuidelineReview


DIRECT_PUBLISH_ERROR = (
    "Pour publier un référentiel, ouvrez « Fiche du référentiel » une fois le texte relu et validé."
)
CURRENT_VERSION_PREFETCH = models.Prefetch(
    "lifecycle",
    GuidelineLifecycle.objects.select_related("current_version").defer("current_version__content"),
)


class GuidelinePage(ChangesPageMixin, ThemedPage):
    class Derivation(models.TextChoices):
        """How a guideline derives from national or international ones (circulaire 2007/357)."""

        ADOPTED = "adopted", "Recommandation adoptée telle quelle"
        ADAPTED = "adapted", "Recommandation adaptée à la région"
        INTERREGIONAL = "interregional", "Référentiel interrégional"
        REGIONAL = "regional", "Référentiel régional"

    class Family(models.TextChoices):
        """The type of document. All types are reviewed, validated and revised in the same way."""

        GUIDELINE = "referentiel", "Référentiel"
        PROTOCOL = "protocole", "Protocole"
        PROCEDURE = "procedure", "Procédure"

    family = models.CharField(
        "nature", max_length=12, choices=Family, default=Family.GUIDELINE,
        help_text="Une procédure n’a pas besoin de source nationale.",
    )  # fmt: skip
    localisation = models.ForeignKey(
        Theme,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="+",
        limit_choices_to={"kind": Theme.Kind.LOCALISATION},
        verbose_name="localisation",
        help_text="Laissez vide pour un texte transversal. La liste se complète dans Site › Actualités › "
        "Thèmes.",
    )
    group = optional_foreign_key(WorkingGroup, "groupe de travail")
    derivation = models.CharField("origine", max_length=15, choices=Derivation, blank=True)
    source_title = models.CharField("texte d’origine", max_length=250, blank=True)
    source_url = models.URLField("adresse du texte d’origine", max_length=MAX_URL_LENGTH, blank=True)
    introduction = models.TextField("chapeau", max_length=400, blank=True)
    body = BodyField(blocks.GUIDELINE_BLOCKS, verbose_name="recommandations", blank=True)
    situations = BodyField(blocks.SITUATION_BLOCKS, verbose_name="situations cliniques", blank=True)
    patient_summary = RichTextField("résumé pour les patients", features=blocks.TEXT_FEATURES, blank=True)
    criteria = BodyField(blocks.CRITERION_BLOCKS, verbose_name="indicateurs de suivi", blank=True)
    attachments = BodyField(blocks.ATTACHMENT_BLOCKS, verbose_name="documents", blank=True)
    sources = BodyField(blocks.SOURCE_BLOCKS, verbose_name="sources", blank=True)
    method = RichTextField("méthode", features=blocks.TEXT_FEATURES, blank=True)
    update_procedure = RichTextField("procédure d’actualisation", features=blocks.TEXT_FEATURES, blank=True)
    required_specialties = ParentalManyToManyField(
        Specialty,
        blank=True,
        related_name="+",
        verbose_name="spécialités attendues parmi les auteurs",
        help_text="Les spécialités manquantes sont signalées dans le suivi du référentiel.",
    )

    template = "knowledge/guidelines/guideline_page.html"
    api_fields = [
        *api_fields.GUIDELINE_API_FIELDS,
        "family",
        "derivation",
        "source_title",
        "source_url",
        "introduction",
        "body",
        "situations",
        "patient_summary",
        "criteria",
        "attachments",
        "sources",
        "method",
        "update_procedure",
    ]
    api_related = ("localisation", CURRENT_VERSION_PREFETCH)
    parent_page_types = ["knowledge.GuidelineIndexPage"]
    subpage_types = []
    search_kind = search_kinds.GUIDELINE_SEARCH_KIND
    searched_fields = (
        *DEFAULT_SEARCHED_FIELDS,
        "situations",
        "patient_summary",
        "criteria",
        "attachments",
        "source_title",
        "sources",
        "method",
        "update_procedure",
    )
    search_fields = [
        *ThemedPage.search_fields,
        index.SearchField("introduction"),
        index.SearchField("body"),
        index.SearchField("patient_summary"),
        index.FilterField("localisation"),
    ]

    text_panels = [
        *ThemedPage.content_panels,
        "family",
        "localisation",
        "introduction",
        HelpPanel(
            "<p>Le résumé d’une page pour la ville reprend le chapeau, les encadrés, les situations "
            "cliniques et le résumé pour les patients : mettez l’essentiel dans des encadrés.</p>"
        ),
        "body",
        "situations",
        "patient_summary",
        "attachments",
        "criteria",
    ]
    origin_panels = [
        MultiFieldPanel(["derivation", "source_title", "source_url"], heading="Origine du texte"),
        "sources",
        "method",
        "update_procedure",
    ]
    people_panels = [
        HelpPanel(
            "<p>Chaque auteur doit avoir une déclaration d’intérêts à jour le jour de la validation. Les "
            "relecteurs s’ajoutent sur la fiche du référentiel.</p>"
        ),
        "group",
        InlinePanel("authors", heading="Auteurs", label="Auteur"),
        "required_specialties",
    ]
    promote_panels = [
        MultiFieldPanel(["audience", "owner"], heading="Public et suivi"),
        *ThemedPage.promote_panels[1:],
    ]
    edit_handler = TabbedInterface(
        [
            ObjectList(text_panels, heading="Texte"),
            ObjectList(origin_panels, heading="Sources et méthode"),
            ObjectList(people_panels, heading="Auteurs"),
            ObjectList(promote_panels, heading="Référencement"),
        ]
    )

    class Meta:
        verbose_name = "référentiel"
        verbose_name_plural = "référentiels"

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Save the page and create its GuidelineLifecycle if needed. A new page is always a draft.

        Raises:
            PermissionDenied: The page is live with a revision other than the validated and published one.
        """
        if self._state.adding:
            self.live = False
            self.has_unpublished_changes = True
        elif self.live and not self.can_be_live():
            raise PermissionDenied(DIRECT_PUBLISH_ERROR)
        super().save(*args, **kwargs)
        GuidelineLifecycle.objects.get_or_create(
            page_id=self.pk, defaults={"state_since": timezone.localdate()}
        )

    def can_be_live(self) -> bool:
        """Return whether the page's live revision is the one that the publication service published."""
        lifecycle = GuidelineLifecycle.objects.filter(page_id=self.pk).first()
        return (
            lifecycle is not None
            and lifecycle.is_published
            and lifecycle.public_revision_id == self.live_revision_id
        )

    def publish(
        self,
        revision: Revision,
        user: AbstractUser | None = None,
        changed: bool = True,
        log_action: bool | str = True,
        previous_revision: Revision | None = None,
        skip_permission_checks: bool = False,
    ) -> None:
        """Block Wagtail's own publishing: only `services.publication.publish` publishes a guideline.

        Wagtail also calls this method when the review workflow ends and for scheduled publishing. Those calls
        publish nothing and do not raise, so other scheduled pages are still published.

        Raises:
            PublishPagePermissionError: In every other case, whoever the user is.
        """
        if log_action == SCHEDULED_PUBLISH_ACTION:
            cancel_schedule(revision, DIRECT_PUBLISH_ERROR)
            return
        if GuidelineLifecycle.objects.filter(page_id=self.pk, state=State.EXTERNAL_REVIEW).exists():
            return
        raise PublishPagePermissionError(DIRECT_PUBLISH_ERROR)

    def permissions_for_user(self, user: AbstractUser) -> PagePermissionTester:
        return GuidelinePagePermissions(user, self)

    def get_lock(self) -> BaseLock | None:
        lifecycle = getattr(self, "lifecycle", None)
        if lifecycle is not None and lifecycle.state not in State.editable_states():
            return ReviewedTextLock(self)
        return super().get_lock()

    def get_text_sections(self) -> list[TextSection]:
        return get_text_sections(self)

    def build_draft_note(self) -> ChangeNote | None:
        lifecycle = GuidelineLifecycle.objects.filter(page_id=self.pk).first()
        if lifecycle is None:
            return None
        return build_version_note(
            lifecycle, self, number=lifecycle.next_number, sentence=lifecycle.change_sentence
        )

    def answered_reviews(self, stage: str) -> QuerySet[GuidelineReview]:
        """Return the answered reviews of the version in preparation, for one review stage."""
        rows = self.reviews.filter(version=self.lifecycle.next_number, stage=stage)
        return rows.exclude(answered_at=None)

    @property
    def search_date(self) -> date | None:
        """Return the validation date of the published version, if there is one."""
        lifecycle = public_page.get_guideline_status(self)
        version = lifecycle.current_version if lifecycle else None
        return version.validated_on if version else None

    @property
    def search_notice(self) -> str:
        """Return the warning for search results if the guideline is withdrawn or overdue today, or ""."""
        lifecycle = public_page.get_guideline_status(self)
        public_status = lifecycle.public_status_on(timezone.localdate()) if lifecycle else None
        return public_status.label if public_status in PublicStatus.warning_statuses() else ""

    def search_details(self) -> dict[str, Any]:
        """Return the text of the published PDF, or else the sections of the recommendations."""
        if pdf_id := self.versions.values_list("pdf", flat=True).first():
            return {"file_text": get_current_texts().filter(pk=pdf_id).first()}
        url = self.get_url()
        sections = get_sections(self.body.raw_data)[1:]
        passages = []
        for section in sections:
            text = f"{section.title}. {hide_outline_syntax(section.text)}"
            passages.append(Passage(f"{url}#{section.anchor}", section.title, text))
        return {"passages": tuple(passages)}

    def get_search_keywords(self) -> list[str]:
        return [*super().get_search_keywords(), self.get_family_display()]

    def search_themes(self) -> tuple[int, ...]:
        """Return the IDs of the page's themes and of its localisation (cancer site)."""
        theme_ids = super().search_themes()
        return (*theme_ids, self.localisation_id) if self.localisation_id else theme_ids

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        links = get_directory_links(self.localisation_id, request)
        return super().get_context(request, *args, **kwargs) | {"directory_links": links}

    @path("")
    def read(self, request: HttpRequest) -> HttpResponse:
        preview = getattr(request, "is_preview", False)
        context = public_page.page_context(self, preview=preview)
        # get_body_image() would load the blocks a second time.
        share_image = self.metadata_image or find_large_image(context["displayed"].blocks)
        return self.render(request, context_overrides={**context, "share_image": share_image})

    @property
    def has_brief(self) -> bool:
        """Return whether the guideline has a one-page summary."""
        return guideline_pdf.has_brief(self)

    @path("a-imprimer/", name="pdf")
    def serve_pdf(self, request: HttpRequest, brief: bool = False) -> HttpResponseBase:
        """Serve the published version as a PDF, or its one-page summary if `brief` is true."""
        lifecycle = public_page.get_guideline_status(self)
        if lifecycle is None or lifecycle.current_version is None:
            raise Http404
        if brief and not self.has_brief:
            raise Http404
        version = lifecycle.current_version
        if version.pdf_id and not brief:
            document = get_document_if_unrestricted(version.pdf)
            if document and not lifecycle.withdrawn_on:
                return redirect(document.url)
            return redirect(self.get_url(request))
        if is_rate_limited(request, "guideline_pdf", key=get_ip_key(request)):
            return too_many_requests(request)
        content = guideline_pdf.build_pdf(public_page.page_context(self)["displayed"], request, brief=brief)
        suffix = "-resume" if brief else ""
        return generated_file_response(content, f"{self.slug}-v{version.number}{suffix}.pdf")

    @path("en-une-page/", name="brief")
    def serve_summary_pdf(self, request: HttpRequest) -> HttpResponseBase:
        return self.serve_pdf(request, brief=True)

    @path("versions/<int:number>/", name="version")
    def read_version(self, request: HttpRequest, number: int) -> HttpResponse:
        """Serve an earlier version at its permanent URL. The current version redirects to the page."""
        lifecycle = public_page.get_guideline_status(self)
        version = self.versions.filter(number=number).first()
        if version is None or lifecycle is None:
            raise Http404
        if lifecycle.current_version_id == version.pk:
            return redirect(self.get_url(request))
        return self.render(request, context_overrides=public_page.version_context(self, lifecycle, version))
