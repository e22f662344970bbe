"""Template filters that tell what shape a picture has, and where its subject is."""

from django import template
from wagtail.images.models import AbstractImage, AbstractRendition

register = template.Library()

#: A narrower picture, in pixels, would be blurred across a column of text.
MIN_COLUMN_WIDTH = 480
#: The width, in pixels, beyond which an upright picture would fill several screens of an e-mail.
MAX_NARROW_WIDTH = 384


@register.filter
def is_narrow(image: AbstractImage) -> bool:
    """Return whether a picture is too small or too tall to take the width of a column of text."""
    return image.width < MIN_COLUMN_WIDTH or image.height >= image.width


@register.filter
def focal_third(image: AbstractImage) -> str:
    """Return the third of a picture that holds its focal point: "top" (the default), "middle" or "bottom"."""
    third = 3 * (image.focal_point_y or 0) // image.height
    return ("top", "middle", "bottom")[min(third, 2)]


@register.filter
def narrow_width(rendition: AbstractRendition) -> int:
    """Return the width at which an e-mail shows a narrow picture, in pixels."""
    return min(rendition.width, MAX_NARROW_WIDTH)
