"""Models for newsletters, their index page and their issues."""

from __future__ import annotations

from datetime import date
from typing import Any, Self, cast

from django.contrib.auth.models import AbstractUser
from django.core.exceptions import ValidationError
from django.db import models, transaction
from django.db.models import Q, QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from wagtail.admin.panels import FieldPanel, FieldRowPanel, HelpPanel, MultiFieldPanel
from wagtail.contrib.routable_page.models import RoutablePageMixin, path
from wagtail.fields import RichTextField
from wagtail.images.models import Image

from cms.backoffice.roles import sync_roles
from cms.core.absolute_urls import get_original_host
from cms.core.slugs import GeneratedSlugModel
from cms.mail.preview import make_preview_response
from cms.site.pages.fields import BodyField, optional_foreign_key
from cms.site.pages.indexing.search_kinds import NEWSLETTER_SEARCH_KIND
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.layout.pagination import paginate
from cms.site.pages.models import BasePage
from newsletter.issues.blocks import ISSUE_BLOCKS
from newsletter.issues.editor_actions import SEND_PERMISSION, EditorActionsPanel
from newsletter.issues.issue_content import build_issue_sections
from newsletter.issues.issue_form import IssueForm
from newsletter.issues.merge_tags import fill_merge_tags


class NewsletterQuerySet(models.QuerySet):
    def open_to_public(self) -> Self:
        """Return the newsletters to which a visitor can subscribe."""
        return self.filter(has_public_form=True, in_use=True)


class Newsletter(GeneratedSlugModel):
    """A newsletter: its topic, sender, frequency and audience."""

    class Cadence(models.TextChoices):
        WEEKLY = "weekly", "Chaque semaine"
        FORTNIGHTLY = "fortnightly", "Toutes les deux semaines"
        MONTHLY = "monthly", "Chaque mois"
        QUARTERLY = "quarterly", "Chaque trimestre"
        AS_NEEDED = "as_needed", "Ponctuellement"

    class LegalBasis(models.TextChoices):
        """The legal basis for sending.

        Under CPCE L34-5, a professional may be e-mailed about their work, and may opt out each time.
        """

        MISSION = "mission", "Les professionnels concernés, qui peuvent s’y opposer"
        CONSENT = "consent", "Les abonnés et les personnes qui acceptent les newsletters du réseau"

    class SendingHours(models.TextChoices):
        ANY = "any", "À toute heure"
        OFFICE = "office", "Du lundi au vendredi, entre 8 h et 19 h"

    name = models.CharField("nom", max_length=120, unique=True)
    slug = models.SlugField(
        "identifiant d’URL",
        max_length=60,
        unique=True,
        help_text="Utilisé dans les archives et les en-têtes des e-mails. Non modifiable ensuite.",
    )
    description = models.CharField(
        "description", max_length=300, help_text="Affichée sur la page d’abonnement."
    )
    cadence = models.CharField("fréquence", max_length=12, choices=Cadence, default=Cadence.MONTHLY)
    legal_basis = models.CharField(
        "destinataires", max_length=10, choices=LegalBasis, default=LegalBasis.CONSENT
    )
    sending_hours = models.CharField(
        "horaires d’envoi", max_length=10, choices=SendingHours, default=SendingHours.ANY
    )
    sender_name = models.CharField(
        "nom de l’expéditeur", max_length=80, blank=True, help_text="Par défaut : le nom du réseau."
    )
    reply_to = models.EmailField(
        "répondre à", help_text="Indiquez une adresse e-mail consultée régulièrement."
    )
    has_public_form = models.BooleanField("abonnement possible sur le site", default=True)
    in_use = models.BooleanField("active", default=True)
    is_for_crises = models.BooleanField(
        "newsletter de crise",
        default=False,
        help_text="Activée à l’annonce d’une crise et désactivée à la fin de celle-ci.",
    )
    picture = optional_foreign_key(
        "wagtailimages.Image",
        "image d’en-tête",
        help_text="Image affichée par défaut en haut de chaque numéro.",
    )
    #: The template: the blocks that each new issue starts with (see services.py).
    issue_template = BodyField(ISSUE_BLOCKS, verbose_name="modèle", blank=True, editable=False)
    #: The highest number of an issue that was lost in a restore.
    last_lost_number = models.PositiveIntegerField("dernier numéro perdu", default=0, editable=False)

    objects = NewsletterQuerySet.as_manager()

    class Meta:
        verbose_name = "newsletter"
        verbose_name_plural = "newsletters"
        ordering = ["name"]
        default_permissions = ("add", "change", "view")

    def __str__(self) -> str:
        return self.name

    @property
    def is_closed(self) -> bool:
        """Whether only the network chooses the recipients, who can opt out but cannot subscribe."""
        return not (self.has_public_form or self.is_for_crises)

    @property
    def list_id(self) -> str:
        """The identifier for the List-Id header (RFC 2919), which must never change."""
        return f"{self.slug}.lettres.{get_original_host()}"

    @property
    def subscribe_url(self) -> str:
        """The URL of the public subscription form, or an empty string if the public cannot subscribe."""
        open_to_public = self.has_public_form and self.in_use
        return reverse("newsletter_subscribe", args=[self.slug]) if open_to_public else ""

    def get_backoffice_url(self) -> str:
        return reverse("newsletter:inspect", args=[self.pk])


PER_PAGE = 20
LATEST_ISSUE_COUNT = 3


class NewsletterIndexPage(RoutablePageMixin, BasePage):
    """Index page of the newsletters and their past issues. Its feed is at flux.rss below its URL."""

    intro = RichTextField("introduction", blank=True, features=["bold", "italic", "link"])

    template = "newsletter/issues/newsletter_index_page.html"
    search_summary = "S’abonner aux lettres d’information du réseau, et lire les numéros parus."
    search_keywords = "newsletter, infolettre, abonnement, inscription, désabonnement, archives"
    cacheable_query_params = ("page",)
    max_count = 1
    subpage_types = ["issues.IssuePage"]
    add_label = "Écrire un numéro"
    content_panels = [*BasePage.content_panels, FieldPanel("intro")]

    class Meta:
        verbose_name = "page des newsletters"

    def allows_newsletter_in_footer(self) -> bool:
        return False

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Save the page and, if it is new, sync the roles so that newsletter managers can add issues."""
        is_new = self._state.adding
        super().save(*args, **kwargs)
        if is_new:
            transaction.on_commit(sync_roles)

    def issues(self) -> QuerySet:
        """Return the live, public issues below this page, newest first."""
        issues = filter_public_pages(IssuePage.objects.child_of(self)).defer_streamfields()
        return issues.select_related("newsletter").order_by("-first_published_at", "-pk")

    def get_visible_newsletters(self) -> QuerySet[Newsletter]:
        """Return the newsletters that are open to visitors, or that have a public issue."""
        has_public_issue = Q(pk__in=self.issues().values("newsletter"))
        return Newsletter.objects.filter(Q(has_public_form=True) | has_public_issue)

    @path("", name="list")
    def list_newsletters(self, request: HttpRequest) -> HttpResponse:
        newsletters = self.get_visible_newsletters().filter(in_use=True)
        latest: dict[int, list[IssuePage]] = {}
        for issue in self.issues()[: PER_PAGE * 5]:
            latest.setdefault(issue.newsletter_id, []).append(issue)
        rows = [
            (newsletter, latest.get(newsletter.pk, [])[:LATEST_ISSUE_COUNT]) for newsletter in newsletters
        ]
        return self.render(request, context_overrides={"newsletters": rows})

    @path("archives/<slug:slug>/", name="archive")
    def archive(self, request: HttpRequest, slug: str) -> HttpResponse:
        """List all the issues of a newsletter, newest first."""
        newsletter = self.get_visible_newsletters().filter(slug=slug).first()
        if newsletter is None:
            raise Http404
        return self.render(
            request,
            template="newsletter/issues/archive.html",
            context_overrides={
                "newsletter": newsletter,
                "page_obj": paginate(
                    self.issues().filter(newsletter=newsletter), request.GET.get("page"), PER_PAGE
                ),
                "breadcrumbs": [*self.breadcrumbs(request), (newsletter.name, "")],
            },
        )


SCHEDULED_ISSUE_MESSAGE = (
    "L’envoi de ce numéro est programmé : seules les personnes qui envoient les newsletters "
    "peuvent le modifier."
)

NOT_SENT_PUBLICLY_MESSAGE = (
    "Un numéro n’est publié que lorsqu’il part aux « Abonnés » d’une newsletter ouverte à tous : utilisez "
    "« Test et envoi »."
)


class IssuePage(BasePage):
    """An issue of a newsletter, and the source of its e-mail.

    Only a public campaign puts it on the site. `first_published_at` is also set by a private one.
    """

    newsletter = models.ForeignKey(
        Newsletter, models.PROTECT, related_name="issues", verbose_name="newsletter"
    )
    number = models.PositiveIntegerField(
        "numéro", null=True, blank=True, help_text="Par défaut : le numéro suivant."
    )
    subject = models.CharField(
        "objet de l’e-mail", max_length=150, blank=True, help_text="Par défaut : le titre de la page."
    )
    preheader = models.CharField(
        "texte d’aperçu",
        max_length=150,
        blank=True,
        help_text="Affiché à côté de l’objet dans la boîte de réception, pour le compléter.",
    )
    picture = optional_foreign_key(
        "wagtailimages.Image",
        "image d’en-tête",
        help_text="Par défaut : l’image de la newsletter, si elle en a une.",
    )
    body = BodyField(ISSUE_BLOCKS, verbose_name="contenu", blank=True)
    #: The boxes and the date of « Test et envoi » as last saved, for the editor. They send nothing.
    sending_choices = models.JSONField(default=dict, blank=True, editable=False)

    base_form_class = IssueForm
    exclude_fields_in_copy = ["number", "sending_choices"]
    may_have_alias = False  # An alias would have the same number.

    template = "newsletter/issues/issue_page.html"
    parent_page_types = ["issues.NewsletterIndexPage"]
    subpage_types = []
    listed_in_site_map = False
    search_kind = NEWSLETTER_SEARCH_KIND
    searched_fields = ("subject", "preheader", "body")
    content_panels = [
        *BasePage.content_panels,
        EditorActionsPanel(),
        FieldRowPanel([FieldPanel("newsletter"), FieldPanel("number")]),
        MultiFieldPanel(
            [FieldPanel("subject"), FieldPanel("preheader")], heading="Dans la boîte de réception"
        ),
        FieldPanel("picture"),
        FieldPanel("body"),
        MultiFieldPanel(
            [HelpPanel(template="newsletter/issues/backoffice/sending_panel.html")],
            heading="Test et envoi",
            permission=SEND_PERMISSION,
        ),
    ]

    class Meta:
        verbose_name = "numéro d’une newsletter"
        verbose_name_plural = "numéros des newsletters"
        constraints = [
            models.UniqueConstraint(
                fields=["newsletter", "number"],
                name="issue_number_once_per_newsletter",
                violation_error_message="Cette newsletter a déjà un numéro identique.",
            )
        ]

    @property
    def metadata_description(self) -> str:
        return fill_merge_tags(self.search_description or self.preheader, {})

    @property
    def metadata_image(self) -> Image | None:
        return self.share_image or self.opening_picture

    @property
    def opening_picture(self) -> Image | None:
        return self.picture or self.newsletter.picture

    @property
    def search_date(self) -> date | None:
        return timezone.localdate(self.first_published_at) if self.first_published_at else None

    def search_text(self) -> str:
        """Return the text to index, with its merge tags replaced by their defaults, as on the site."""
        return fill_merge_tags(super().search_text(), {})

    default_preview_mode = "email"

    @property
    def preview_modes(self) -> list[tuple[str, str]]:
        return [("", "Sur le site"), ("email", "E-mail"), ("text", "E-mail en texte seul")]

    def save(self, *args: Any, **kwargs: Any) -> None:
        self.assign_number()
        return super().save(*args, **kwargs)

    def clean(self) -> None:
        super().clean()
        self.assign_number()
        if self.number == 0:
            raise ValidationError({"number": "Le numéro doit être supérieur ou égal à 1."})

    def has_been_on_site(self) -> bool:
        """Return whether the issue is online, or was withdrawn from the site."""
        stored = IssuePage.objects.filter(pk=self.pk).exclude(live=False, first_published_at=None)
        is_live = stored.values_list("live", flat=True).first()
        if is_live is None:
            return False
        released = self.campaigns.exclude(released_at=None)
        return is_live or released.filter(is_public=True).exists() or not released.exists()

    def get_publication_errors(self) -> list[str]:
        errors = [] if self.has_been_on_site() else [NOT_SENT_PUBLICLY_MESSAGE]
        return errors + super().get_publication_errors()

    def is_reserved_to_senders(self, user: AbstractUser) -> bool:
        """Return whether a change by this user would be sent, although the user may not send newsletters."""
        waiting = self.campaigns.filter(state__in=("scheduled", "paused"), released_at=None)
        return not user.has_perm(SEND_PERMISSION) and waiting.exists()

    def assign_number(self) -> None:
        """Fill in an empty number with the one already saved, or else with the newsletter's next number.

        The saved number is reused because the editor's autosave submits the empty field again each time.
        """
        if self.number is None and self.newsletter_id:
            taken = IssuePage.objects.filter(newsletter=self.newsletter_id).exclude(number=None)
            numbers = cast(dict[int, int], dict(taken.values_list("pk", "number")))
            last_number = max([self.newsletter.last_lost_number, *numbers.values()])
            self.number = numbers.get(self.pk) or last_number + 1

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        """Add the sections as of the first publication, so that an archived issue keeps its dates."""
        day = None if getattr(request, "is_preview", False) else self.first_published_at
        return super().get_context(request, *args, **kwargs) | {"parts": build_issue_sections(self.body, day)}

    def serve_preview(self, request: HttpRequest, mode_name: str) -> HttpResponse:
        if mode_name not in ("email", "text"):
            return super().serve_preview(request, mode_name)
        from newsletter.issues.email import personalize_with_sample, render_issue_email

        content = personalize_with_sample(render_issue_email(self))
        if mode_name == "text":
            return render(request, "newsletter/issues/text_preview.html", {"content": content})
        return make_preview_response(content)
