"""Generation of a page's image renditions when it is published, so that visitors do not wait for them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from wagtail.signals import page_published

from cms.site.pages.fields import BodyField
from cms.site.pages.models import BasePage, TeamPage

if TYPE_CHECKING:
    from collections.abc import Iterator

    from wagtail.images.models import Image
    from wagtail.models import Page


#: The filter spec used by templates/components/news_item.html.
NEWS_ITEM_SPEC = "frame-640x360|format-webp"
#: The filter spec of social network previews.
SHARE_IMAGE_SPEC = "frame-1200x630|format-jpeg"
#: The filter specs of the responsive sources in templates/components/picture.html.
PICTURE_SPECS = [f"format-{kind}|width-{width}" for kind in ("avif", "webp", "jpeg") for width in (480, 960)]
#: The enlargement that templates/cms/site/pages/blocks/picture.html offers of a picture wider than those.
ENLARGED_SPEC = "format-webp|width-1920"
#: The poster filter specs of templates/cms/site/pages/blocks/video.html: external, then hosted.
POSTER_SPECS = {"url": "frame-960x540|format-webp", "film": "frame-960x540|format-jpeg"}
#: The filter specs of templates/cms/site/pages/includes/hero.html, by layout.
HERO_SIZES = {"cover": ("800x400", "1600x800"), "side": ("560x420", "1120x840")}
#: By section of templates/blocks/sections/: its list, the image of each item, and the filter specs.
SECTION_SPECS = {
    "columns": ("columns", "image", [NEWS_ITEM_SPEC]),
    "gallery": ("photos", "image", ["max-1600x1600|format-webp", "frame-560x420|format-webp"]),
    "logos": ("logos", "image", ["max-360x160|format-webp"]),
    "speakers": ("people", "photo", ["frame-288x288|format-webp"]),
    "featured": ("items", "image", [NEWS_ITEM_SPEC]),
}


def connect_signals() -> None:
    page_published.connect(create_renditions, dispatch_uid="pages.renditions")


def create_renditions(instance: Page, **kwargs) -> None:
    """Create the missing renditions of a page's images."""
    if isinstance(instance, BasePage):
        share_image = instance.metadata_image or instance.get_body_image()
        if share_image:
            share_image.get_renditions(NEWS_ITEM_SPEC, SHARE_IMAGE_SPEC)
    if main_image := getattr(instance, "image", None):
        main_image.get_renditions(*PICTURE_SPECS)
    for value in _get_block_values(instance, "picture"):
        if picture := value["image"]:
            enlarged_specs = [ENLARGED_SPEC] if picture.width > 960 else []
            picture.get_renditions(*PICTURE_SPECS, *enlarged_specs)
    for value in _get_block_values(instance, "video"):
        if value["poster"]:
            value["poster"].get_rendition(POSTER_SPECS["film" if value["film"] else "url"])
    for image, specs in _get_section_images(instance):
        if image:
            image.get_renditions(*specs)


def _get_section_images(page: Page) -> Iterator[tuple[Image | None, list[str]]]:
    """Yield the images of a page's sections, with their filter specs."""
    for value in _get_block_values(page, "hero"):
        yield value["image"], [f"frame-{size}|format-webp" for size in HERO_SIZES.get(value["layout"], ())]
    for value in _get_block_values(page, "banner"):
        yield value["image"], [NEWS_ITEM_SPEC]
    for block_type, (list_name, image_name, specs) in SECTION_SPECS.items():
        for value in _get_block_values(page, block_type):
            yield from ((item[image_name], specs) for item in value[list_name])


def _get_block_values(page: Page, block_type: str) -> list:
    """Return the values of the top-level blocks of this type in all the page's BodyFields."""
    bodies = (getattr(page, field.name) for field in page._meta.get_fields() if isinstance(field, BodyField))
    return [block.value for body in bodies for block in body or () if block.block_type == block_type]


#: The filter spec used by templates/cms/site/pages/team_page.html.
TEAM_PHOTO_SPEC = "frame-192x192|format-webp"


def create_team_photo_renditions(instance: TeamPage, **kwargs) -> None:
    """Create the missing renditions of a team page's photos, once for each distinct image."""
    for photo in {photo.pk: photo for photo in instance.photos()}.values():
        photo.get_renditions(TEAM_PHOTO_SPEC)


page_published.connect(create_team_photo_renditions, sender=TeamPage, dispatch_uid="pages.team_photos")
