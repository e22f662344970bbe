"""Pages that display a list: FAQ, links, team and press."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from django.db import models
from django.db.models import prefetch_related_objects
from django.http import HttpRequest
from django.utils.text import slugify
from wagtail.admin.panels import MultiFieldPanel

from cms.site.pages.blocks import page_blocks
from cms.site.pages.fields import BodyField
from cms.site.pages.indexing.search_text import DEFAULT_SEARCHED_FIELDS
from cms.site.pages.models.base import IntroducedPage

if TYPE_CHECKING:
    from wagtail.images.models import Image
    from wagtail.rich_text import RichText


class ListingPage(IntroducedPage):
    """An abstract page with an introduction followed by a list, and no child pages."""

    subpage_types = []

    class Meta:
        abstract = True


@dataclass(frozen=True)
class FaqEntry:
    question: str
    answer: RichText
    anchor: str


@dataclass(frozen=True)
class QuestionGroup:
    title: str
    anchor: str
    questions: list[FaqEntry]


class FaqPage(ListingPage):
    """A page of frequently asked questions, each with an anchor that can be linked to."""

    subjects = BodyField(page_blocks.FAQ_BLOCKS, verbose_name="questions", blank=True)

    searched_fields = (*DEFAULT_SEARCHED_FIELDS, "subjects")
    template = "cms/site/pages/faq_page.html"
    search_keywords = "FAQ, foire aux questions, réponses"
    api_fields = ["introduction", "subjects"]
    content_panels = [*ListingPage.content_panels, "subjects"]

    class Meta:
        verbose_name = "page de questions fréquentes"

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        return super().get_context(request, *args, **kwargs) | {"groups": self.get_question_groups()}

    def get_question_groups(self) -> list[QuestionGroup]:
        """Return the subjects and their questions, each with an anchor that is unique on the page."""
        used_anchors: set[str] = set()
        groups = []
        for block in self.subjects:
            title = block.value["title"]
            group_anchor = make_unique_anchor(title, used_anchors)
            questions = []
            for item in block.value["questions"]:
                anchor = make_unique_anchor(item["question"], used_anchors)
                questions.append(FaqEntry(item["question"], item["answer"], anchor))
            groups.append(QuestionGroup(title, group_anchor, questions))
        return groups


def make_unique_anchor(text: str, used_anchors: set[str]) -> str:
    """Make an HTML id from a heading, numbered if it is already used, and add it to used_anchors."""
    base = f"q-{slugify(text)[:60].strip('-') or 'question'}"
    anchor = base
    number = 1
    while anchor in used_anchors:
        number += 1
        anchor = f"{base}-{number}"
    used_anchors.add(anchor)
    return anchor


class LinksPage(ListingPage):
    subjects = BodyField(page_blocks.REFERENCE_BLOCKS, verbose_name="liens", blank=True)

    searched_fields = (*DEFAULT_SEARCHED_FIELDS, "subjects")
    template = "cms/site/pages/links_page.html"
    api_fields = ["introduction", "subjects"]
    content_panels = [*ListingPage.content_panels, "subjects"]

    class Meta:
        verbose_name = "page de liens"


class TeamPage(ListingPage):
    teams = BodyField(page_blocks.TEAM_BLOCKS, verbose_name="équipes", blank=True)
    body = BodyField(verbose_name="texte", blank=True, help_text="Sous les équipes.")

    searched_fields = (*DEFAULT_SEARCHED_FIELDS, "teams")
    template = "cms/site/pages/team_page.html"
    search_keywords = "équipe, salariés, organigramme, trombinoscope"
    content_panels = [*ListingPage.content_panels, "teams", "body"]

    class Meta:
        verbose_name = "page d’équipe"

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        photos = self.photos()
        if photos:  # Load all the renditions in one query.
            prefetch_related_objects(photos, "renditions")
        return super().get_context(request, *args, **kwargs)

    def photos(self) -> list[Image]:
        """Return the team members' photos: the same instances that the blocks will render."""
        return [
            person["photo"] for block in self.teams for person in block.value["people"] if person["photo"]
        ]


class PressPage(ListingPage):
    contact_name = models.CharField("nom", max_length=120, blank=True)
    contact_role = models.CharField("fonction", max_length=160, blank=True)
    contact_email = models.EmailField("adresse e-mail", blank=True)
    contact_phone = models.CharField("téléphone", max_length=20, blank=True)
    releases = BodyField(page_blocks.PRESS_RELEASE_BLOCKS, verbose_name="communiqués", blank=True)
    kits = BodyField(page_blocks.PRESS_KIT_BLOCKS, verbose_name="dossiers et documents", blank=True)

    searched_fields = (*DEFAULT_SEARCHED_FIELDS, "contact_name", "contact_role", "releases", "kits")
    template = "cms/site/pages/press_page.html"
    search_keywords = "presse, médias, journalistes, communiqués, dossier de presse"
    content_panels = [
        *ListingPage.content_panels,
        MultiFieldPanel(
            ["contact_name", "contact_role", "contact_email", "contact_phone"], heading="Contact presse"
        ),
        "releases",
        "kits",
    ]

    class Meta:
        verbose_name = "page de presse"

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        releases = sorted(
            (block.value for block in self.releases), key=lambda release: release["date"], reverse=True
        )
        has_contact = any((self.contact_name, self.contact_role, self.contact_email, self.contact_phone))
        return super().get_context(request, *args, **kwargs) | {
            "latest_releases": releases,
            "has_contact": has_contact,
            "is_empty": not (releases or self.kits or has_contact),
        }
