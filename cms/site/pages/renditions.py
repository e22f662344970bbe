"""Generation of a page's image renditions when it is published, so that visitors do not wait for them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from wagtail.signals import page_published

from cms.site.pages.fields import BodyField
from cms.site.pages.models import TeamPage

if TYPE_CHECKING:
    from wagtail.models import Page


#: The filter spec used by templates/components/news_item.html.
NEWS_ITEM_SPEC = "fill-640x360|format-webp"
#: The filter spec of social network previews.
SHARE_IMAGE_SPEC = "fill-1200x630|format-jpeg"
#: The filter specs of the responsive sources in templates/components/picture.html.
PICTURE_SPECS = [f"format-{kind}|width-{width}" for kind in ("avif", "webp", "jpeg") for width in (480, 960)]
#: The poster filter specs of templates/blocks/video.html, for an external video and for a hosted one.
POSTER_SPECS = {"url": "fill-960x540|format-webp", "film": "fill-960x540|format-jpeg"}


def connect_signals() -> None:
    page_published.connect(create_renditions, dispatch_uid="pages.renditions")


def create_renditions(instance: Page, **kwargs) -> None:
    """Create the missing renditions of a page's images."""
    image = getattr(instance, "metadata_image", None)
    if image:
        image.get_renditions(NEWS_ITEM_SPEC, SHARE_IMAGE_SPEC)
    main_image = getattr(instance, "image", None)
    for picture in [
        *([main_image] if main_image else []),
        *(value["image"] for value in _get_block_values(instance, "picture")),
    ]:
        if picture:
            picture.get_renditions(*PICTURE_SPECS)
    for value in _get_block_values(instance, "video"):
        if value["poster"]:
            value["poster"].get_rendition(POSTER_SPECS["film" if value["film"] else "url"])


def _get_block_values(page: Page, block_type: str) -> list:
    """Return the values of the top-level blocks of this type in all the page's BodyFields."""
    bodies = (getattr(page, field.name) for field in page._meta.get_fields() if isinstance(field, BodyField))
    return [block.value for body in bodies for block in body or () if block.block_type == block_type]


#: The filter spec used by templates/pages/includes/team_member.html.
TEAM_PHOTO_SPEC = "fill-192x192|format-webp"


def create_team_photo_renditions(instance: TeamPage, **kwargs) -> None:
    """Create the missing renditions of a team page's photos, once for each distinct image."""
    for photo in {photo.pk: photo for photo in instance.photos()}.values():
        photo.get_renditions(TEAM_PHOTO_SPEC)


page_published.connect(create_team_photo_renditions, sender=TeamPage, dispatch_uid="pages.team_photos")
