"""The `frame` image operation, which fits a picture to a shape without cutting off heads.

It replaces Wagtail's `fill`, which keeps the centre of a picture however little of it that is.
static/cms/site/pages/image-crops.js previews the same rule.
"""

from typing import Any

from PIL import Image, ImageEnhance, ImageFilter, ImageOps
from wagtail.images.image_operations import FillOperation, FilterOperation
from wagtail.images.models import AbstractImage
from wagtail.images.rect import Rect
from willow.plugins.pillow import PillowImage

#: A crop that keeps less of the height than this cuts through a portrait's face or a poster's text.
MIN_KEPT_HEIGHT = 0.65
#: The backdrop is blurred at this size, in pixels, then enlarged.
BACKDROP_SIZE = (48, 48)
#: The backdrop is darkened, so that a pale picture does not seem to float on the page.
BACKDROP_BRIGHTNESS = 0.8


def get_crop(width: int, height: int, ratio: float, focal_area: Rect | None) -> Rect:
    """Return the part of a picture to show in a frame whose width is `ratio` times its height.

    The whole focal area is kept, even if the part then lacks the frame's shape. Without a focal area the top
    is kept, where heads are, or else the whole picture if too much of its height would be lost.
    """
    whole = Rect(0, 0, width, height)
    kept_width = max(1, min(width, round(height * ratio)))
    kept_height = max(1, min(height, round(width / ratio)))
    if focal_area is None:
        if kept_height < MIN_KEPT_HEIGHT * height:
            return whole
        left = (width - kept_width) // 2
        return Rect(left, 0, left + kept_width, kept_height)
    kept_width = min(width, max(kept_width, focal_area.width))
    kept_height = min(height, max(kept_height, focal_area.height))
    left = round(focal_area.x / width * (width - kept_width))
    top = round(focal_area.y / height * (height - kept_height))
    crop = Rect(left, top, left + kept_width, top + kept_height)
    return crop.move_to_cover(focal_area).move_to_clamp(whole)


def fit_to_frame(picture: Image.Image, width: int, height: int) -> Image.Image:
    """Give a picture the shape of a frame, by centring it on a blurred copy. It is never enlarged."""
    scale = min(1, max(picture.width / width, picture.height / height))
    size = (max(1, round(width * scale)), max(1, round(height * scale)))
    if abs(picture.width * height / (picture.height * width) - 1) < 0.02:
        return picture.resize(size, Image.Resampling.LANCZOS)
    backdrop = picture.resize(BACKDROP_SIZE).filter(ImageFilter.GaussianBlur(8))
    backdrop = ImageEnhance.Brightness(backdrop).enhance(BACKDROP_BRIGHTNESS).resize(size)
    picture = ImageOps.contain(picture, size, Image.Resampling.LANCZOS)
    backdrop.paste(picture, ((size[0] - picture.width) // 2, (size[1] - picture.height) // 2))
    return backdrop


class FrameOperation(FilterOperation):
    """The filter `frame-640x360`. With `frame-640x360-whole`, nothing is cropped."""

    vary_fields = FillOperation.vary_fields

    def construct(self, size: str, option: str = "") -> None:
        self.width, self.height = map(int, size.split("x"))
        self.is_whole = option == "whole"

    def run(self, willow: PillowImage, image: AbstractImage, env: dict[str, Any]) -> PillowImage:
        if not self.is_whole:
            width, height = willow.get_size()
            crop = get_crop(width, height, self.width / self.height, image.get_focal_point())
            willow = willow.crop(crop.round())
        picture = willow.set_background_color_rgb((255, 255, 255)).get_pillow_image().convert("RGB")
        return PillowImage(fit_to_frame(picture, self.width, self.height))
