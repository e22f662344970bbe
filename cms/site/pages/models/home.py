"""The pages that editors compose from full-width blocks: the home page and the landing pages."""

from __future__ import annotations

from collections.abc import Callable
from itertools import groupby
from typing import TYPE_CHECKING, Any

from django.http import HttpRequest

from cms.site.pages.blocks.chosen_objects import load_blocks
from cms.site.pages.blocks.sections import COMPOSED_PAGE_BLOCKS, SectionBlock
from cms.site.pages.fields import BodyField
from cms.site.pages.models.base import BasePage

if TYPE_CHECKING:
    from wagtail.images.models import Image


def make_body_field(default: Callable[[], list[dict]]) -> BodyField:
    """Return the `body` of a composed page. `default` returns its first blocks, in their stored form."""
    return BodyField(
        COMPOSED_PAGE_BLOCKS,
        verbose_name="blocs",
        blank=True,
        default=default,
        collapsed=True,
        block_counts={"hero": {"max_num": 1}, "sign_up": {"max_num": 1}},
        help_text="Déplacez les blocs avec les flèches ou la poignée.",
    )


def get_default_home_blocks() -> list[dict]:
    audiences = [{"title": "Patients et proches", "kind": "patients"}, {"title": "Professionnels de santé"}]
    return [
        {"type": "hero", "value": {"show_search": True}},
        {"type": "audiences", "value": {"audiences": audiences}},
        {"type": "news", "value": {}},
        {"type": "agenda", "value": {}},
        {"type": "map", "value": {}},
        {"type": "newsletter", "value": {}},
    ]


def get_default_landing_blocks() -> list[dict]:
    return [{"type": "hero", "value": {}}]


class ComposedPage(BasePage):
    """The abstract base of a page whose `body` is made of sections. Its hero describes it when shared."""

    body: BodyField
    max_count: int | None  # mypy only trusts the direct parent of a page type.

    api_fields = ["body"]
    content_panels = [*BasePage.content_panels, "body"]

    class Meta:
        abstract = True

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        runs = groupby(load_blocks(self.body), key=lambda block: isinstance(block.block, SectionBlock))
        sign_up_blocks = self.body.blocks_by_name("sign_up")
        return super().get_context(request, *args, **kwargs) | {
            "block_runs": [(is_section, list(run)) for is_section, run in runs],
            "block_types": {block.block_type for block in self.body},
            "has_sign_up": any(block.value["course"] for block in sign_up_blocks),
        }

    def allows_newsletter_in_footer(self) -> bool:
        return all(block["type"] not in ("newsletter", "sign_up") for block in self.body.raw_data)

    @property
    def raw_hero(self) -> dict:
        """The stored values of the hero block, which are read without a query. Empty if there is none."""
        return next((block["value"] for block in self.body.raw_data if block["type"] == "hero"), {})

    @property
    def image_id(self) -> int | None:
        return self.raw_hero.get("image")

    @property
    def metadata_description(self) -> str:
        return self.search_description or self.raw_hero.get("text") or ""

    @property
    def metadata_image(self) -> Image | None:
        hero = self.body.first_block_by_name("hero")
        hero_image = hero.value["image"] if hero else None
        return self.share_image or hero_image


class HomePage(ComposedPage):
    body = make_body_field(get_default_home_blocks)

    search_kind = None  # The home page is not a search result: every search starts from it.

    template = "cms/site/pages/home_page.html"
    parent_page_types = ["wagtailcore.Page"]
    max_count = 1

    class Meta:
        verbose_name = "page d’accueil"

    def breadcrumbs(self, request: HttpRequest) -> list[tuple[str, str | None]]:
        return []


class LandingPage(ComposedPage):
    body = make_body_field(get_default_landing_blocks)

    template = "cms/site/pages/landing_page.html"
    page_description = "Pour un congrès ou une campagne : grande photo, colonnes, programme, inscription…"

    class Meta:
        verbose_name = "page vitrine"
        verbose_name_plural = "pages vitrines"
