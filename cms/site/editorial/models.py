"""Models for crises and their pages, the link checker and the publishing rules."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import Q
from django.http import HttpRequest
from modelcluster.fields import ParentalKey
from wagtail.admin.panels import FieldRowPanel, InlinePanel
from wagtail.blocks import StructBlock
from wagtail.blocks.field_block import CharBlock, EmailBlock
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting
from wagtail.fields import RichTextField
from wagtail.models import Orderable

from cms.core.account_field import account_field
from cms.core.cleaners import MAX_URL_LENGTH
from cms.site.editorial.crisis_items import CrisisItemListing
from cms.site.pages.audiences import Audience
from cms.site.pages.fields import BodyField, optional_foreign_key
from cms.site.pages.models import BasePage, Theme
from cms.site.pages.restrictions.public_documents import mark_restricted_documents

# The crisis page: phone numbers, and the information from each authority, latest first.


class ContactBlock(StructBlock):
    label = CharBlock(label="motif", max_length=120, help_text="« Reporter une séance »")
    phone = CharBlock(label="téléphone", required=False, max_length=20)
    email = EmailBlock(label="adresse e-mail", required=False)
    hours = CharBlock(label="horaires", required=False, max_length=120)

    class Meta:
        label = "Contact"
        description = "Qui appeler ou à qui écrire, pour une raison précise."
        icon = "mail"


class CrisisPage(BasePage):
    """The public page of a crisis. Afterwards it keeps its URL and says that it is no longer updated."""

    introduction = models.TextField("chapeau", blank=True, max_length=600)
    text = RichTextField(
        "informations essentielles",
        blank=True,
        features=["bold", "italic", "link", "ul", "ol", "document-link"],
        help_text="Affichées en haut de la page, avec l’heure de la dernière mise à jour.",
    )
    contacts = BodyField([("contact", ContactBlock())], verbose_name="contacts utiles", blank=True)

    searched_fields = ("introduction", "text", "contacts", "items")
    template = "cms/site/editorial/crisis_page.html"
    api_fields = ["introduction", "text", "contacts", "items"]
    api_related = ("items__theme",)
    parent_page_types = ["pages.HomePage", "pages.StandardPage"]
    subpage_types = []
    content_panels = [
        *BasePage.content_panels,
        "introduction",
        "text",
        "contacts",
        InlinePanel("items", heading="Informations", label="Information"),
    ]

    class Meta:
        verbose_name = "page de crise"
        verbose_name_plural = "pages de crise"

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        items = list(self.items.select_related("theme", "document").all())
        mark_restricted_documents([item.document for item in items if item.document])
        return super().get_context(request, *args, **kwargs) | {
            "listing": CrisisItemListing(items, request.GET),
            "closed_on": self.closed_on(),
        }

    def search_themes(self) -> tuple[int, ...]:
        return tuple({item.theme_id for item in self.items.all() if item.theme_id})

    def get_live_or_draft(self) -> CrisisPage:
        """Return the page itself if it is live, otherwise its latest revision."""
        return self if self.live else self.get_latest_revision_as_object()

    def closed_on(self) -> datetime | None:
        """Return when the page's latest crisis ended, or None during a crisis or before the first one."""
        if not self.pk:  # This is the preview of an unsaved page.
            return None
        started = self.crises.exclude(begun_at=None)
        return started.order_by("-begun_at").values_list("ended_at", flat=True).first()

    @property
    def is_over(self) -> bool:
        return self.closed_on() is not None

    @property
    def updated_at(self) -> datetime | None:
        """Return when the page was last republished, or None if it was published at most once."""
        first = self.first_published_at
        last = self.last_published_at
        return last if first and last and last > first else None


class CrisisItem(Orderable):
    """A dated piece of information on a crisis page, with its source, theme and audience."""

    page = ParentalKey(CrisisPage, on_delete=models.CASCADE, related_name="items")
    title = models.CharField("titre", max_length=160)
    source = models.CharField(
        "organisme", max_length=80, help_text="Source de l’information : ministère, ARS, INCa, le réseau…"
    )
    theme = optional_foreign_key(Theme, "thème")
    audience = models.CharField("public", max_length=20, choices=Audience.choices, default=Audience.EVERYONE)
    published_on = models.DateField("publiée le")
    updated_on = models.DateField("mise à jour le", null=True, blank=True)
    text = RichTextField("texte", blank=True, features=["bold", "italic", "link", "ul", "document-link"])
    link = models.URLField("lien", max_length=MAX_URL_LENGTH, blank=True)
    document = optional_foreign_key("wagtaildocs.Document", "document")

    searched_fields = ("title", "source", "text")
    panels = [
        "title",
        FieldRowPanel(["source", "theme", "audience"]),
        FieldRowPanel(["published_on", "updated_on"]),
        "text",
        "link",
        "document",
    ]

    api_fields = [
        "title",
        "source",
        "theme_name",
        "audience",
        "published_on",
        "updated_on",
        "text",
        "link",
    ]

    class Meta(Orderable.Meta):
        verbose_name = "information de crise"
        verbose_name_plural = "informations de crise"
        constraints = [
            models.CheckConstraint(
                condition=models.Q(updated_on=None) | models.Q(updated_on__gte=models.F("published_on")),
                name="crisis_item_updated_later",
                violation_error_message="La mise à jour ne peut pas précéder la publication.",
            )
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def theme_name(self) -> str | None:
        return self.theme.name if self.theme else None

    @property
    def day(self) -> date:
        """Return the date of the latest change, by which items are sorted."""
        return self.updated_on or self.published_on


# Crises.

#: The default reminder interval comes from A18: « publication sur le site internet tous les 15 jours ».
DEFAULT_CRISIS_REMINDER_DAYS = 15


class Crisis(models.Model):
    """A crisis announced on the website, which is prepared, then on, then over.

    A new wave is a new crisis, which may reuse the same page.
    """

    class State(models.TextChoices):
        PREPARED = "prepared", "Prête"
        ON = "on", "En cours"
        OVER = "over", "Terminée"

    title = models.CharField("titre", max_length=120, help_text="En tête du bandeau, sur toutes les pages.")
    message = models.CharField(
        "texte du bandeau",
        max_length=300,
        blank=True,
        help_text="Une phrase ou deux : ce qui change, et pour qui.",
    )
    page = models.ForeignKey(
        CrisisPage, models.SET_NULL, null=True, related_name="crises", verbose_name="page de crise"
    )
    remind_every = models.PositiveSmallIntegerField(
        "rappel de mise à jour, en jours",
        default=DEFAULT_CRISIS_REMINDER_DAYS,
        validators=[MinValueValidator(1), MaxValueValidator(90)],
        help_text="Tant que la crise dure, la personne responsable de la page reçoit un rappel à ce rythme.",
    )
    state = models.CharField(
        "statut", max_length=10, choices=State.choices, default=State.PREPARED, editable=False
    )
    begun_at = models.DateTimeField("déclenchée le", null=True, editable=False)
    begun_by = account_field("déclenchée par")
    #: When the announcement was last published. The banner shows this time.
    updated_at = models.DateTimeField("mise à jour le", null=True, editable=False)
    ended_at = models.DateTimeField("terminée le", null=True, editable=False)
    ended_by = account_field("terminée par")

    class Meta:
        verbose_name = "crise"
        verbose_name_plural = "crises"
        permissions = [("switch_crisis", "Can switch the crisis kit on and off")]
        constraints = [
            models.UniqueConstraint(fields=["state"], condition=Q(state="on"), name="crisis_one_at_a_time"),
            models.CheckConstraint(
                condition=Q(state="prepared", begun_at=None, ended_at=None)
                | Q(state="on", begun_at__isnull=False, ended_at=None)
                | Q(state="over", begun_at__isnull=False, ended_at__gte=models.F("begun_at")),
                name="crisis_state_says_its_days",
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def version(self) -> str:
        """Return a token that changes with every announcement. It is empty until the crisis starts."""
        return self.updated_at.isoformat() if self.updated_at else ""


# The links found in pages, and the results of checking them.


class ExternalURL(models.Model):
    """An external URL, checked periodically. All the pages that link to it share one row."""

    url = models.CharField("adresse", max_length=2000)
    #: The SHA-256 of the URL, used for lookups because a URL can be too long for an index.
    digest = models.CharField("empreinte", max_length=64, unique=True, editable=False)
    host = models.CharField("site", max_length=255, db_index=True)
    checked_at = models.DateTimeField("vérifiée le", null=True)
    due_at = models.DateTimeField("à vérifier le", db_index=True)
    failures = models.PositiveSmallIntegerField("échecs consécutifs", default=0)
    reason = models.CharField("problème", max_length=200, blank=True)
    is_dead = models.BooleanField("morte", default=False)

    class Meta:
        verbose_name = "adresse d’un autre site"
        verbose_name_plural = "adresses d’autres sites"

    def __str__(self) -> str:
        return self.url[:200]


class PageLink(models.Model):
    """An external link, or a broken internal link, found in a live page."""

    class Kind(models.TextChoices):
        EXTERNAL = "outside", "Autre site"
        PAGE = "page", "Page du site"
        DOCUMENT = "document", "Document"

    page = models.ForeignKey("wagtailcore.Page", models.CASCADE, related_name="+", verbose_name="page")
    kind = models.CharField("nature", max_length=10, choices=Kind.choices)
    target = models.CharField("destination", max_length=2000)
    external_url = models.ForeignKey(
        ExternalURL, models.CASCADE, null=True, related_name="links", verbose_name="adresse"
    )
    problem = models.CharField("problème", max_length=200, blank=True)
    found_at = models.DateTimeField("détecté le", auto_now_add=True)

    class Meta:
        verbose_name = "lien"
        verbose_name_plural = "liens"
        constraints = [
            models.UniqueConstraint(
                fields=["page", "external_url"],
                condition=models.Q(external_url__isnull=False),
                name="link_once_a_page",
            ),
            models.CheckConstraint(
                condition=models.Q(kind="outside", external_url__isnull=False)
                | (~models.Q(kind="outside") & models.Q(external_url=None)),
                name="link_outside_has_its_address",
            ),
        ]

    def __str__(self) -> str:
        return self.target[:200]

    @property
    def problem_display(self) -> str:
        """Return a short French description of what is wrong with the link."""
        return self.external_url.reason if self.external_url else self.problem


# Publishing rules.
@register_setting(icon="check")
class PublishingRules(BaseGenericSetting):
    """The setting that says whether authors may publish without a review.

    It has a custom edit view, which lists the users concerned (backoffice/publishing.py).
    """

    class Reviewer(models.TextChoices):
        NOBODY = "nobody", "Oui : publication sans relecture"
        ANOTHER = "another", "Non : une autre personne relit et publie"

    #: Who reviews a page before publication. It is empty until the network decides, and a review is then
    #: required.
    reviewed_by = models.CharField(
        "une personne peut publier seule", max_length=10, choices=Reviewer, blank=True, default=""
    )

    class Meta:
        verbose_name = "droits de publication"

    @classmethod
    def can_publish_without_review(cls) -> bool:
        return cls.objects.filter(reviewed_by=cls.Reviewer.NOBODY).exists()
