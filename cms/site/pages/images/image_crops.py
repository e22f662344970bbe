"""The focal point of an image, which every crop keeps, and the field that sets it at upload."""

from django import forms
from django.template.loader import render_to_string
from wagtail.images.models import Image
from wagtail.images.rect import Rect
from wagtail.images.shortcuts import get_rendition_or_not_found

from cms.site.pages.images.framing import MIN_KEPT_HEIGHT

#: The side of the area kept around a chosen point, as a share of the image's width and of its height.
FOCAL_AREA_SHARE = 0.32


def set_focal_point(image: Image, x: float, y: float) -> None:
    """Centre the image's focal area on a point, given as shares (0 to 1) of its width and height."""
    width = image.width
    height = image.height
    area = Rect.from_point(x * width, y * height, FOCAL_AREA_SHARE * width, FOCAL_AREA_SHARE * height)
    image.set_focal_point(area.move_to_clamp(Rect(0, 0, width, height)).round())


class CropsWidget(forms.TextInput):
    """A picture to click on, and the crops that result. static/cms/site/pages/image-crops.js draws them."""

    #: The stored image, if it has already been uploaded.
    image: Image | None = None

    def render(self, name, value, attrs=None, renderer=None):
        context = self.get_context(name, value, attrs) | {
            "source": get_rendition_or_not_found(self.image, "max-800x600").url if self.image else None,
            "share": FOCAL_AREA_SHARE,
            "min_kept_height": MIN_KEPT_HEIGHT,
        }
        return render_to_string("cms/site/pages/backoffice/image_crops.html", context)


class FocalPointField(forms.RegexField):
    """A point written "x,y" in percentages of the image, and cleaned to a pair of shares or to None."""

    widget = CropsWidget

    def __init__(self):
        super().__init__(r"^(100|[0-9]{1,2}),(100|[0-9]{1,2})$", label="Cadrage", required=False)

    def clean(self, value):
        text = super().clean(value)
        return tuple(int(percent) / 100 for percent in text.split(",")) if text else None
