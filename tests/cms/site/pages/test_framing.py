"""Tests of the rule that crops pictures."""

from io import BytesIO

import PIL.Image
import pytest
from django.core.files.images import ImageFile
from hypothesis import given
from hypothesis import strategies as st
from wagtail.images.models import Image
from wagtail.images.rect import Rect

from cms.site.pages.images.framing import get_crop
from cms.site.pages.images.image_crops import set_focal_point


@pytest.mark.parametrize(
    ("size", "ratio", "expected"),
    [
        ((800, 600), 16 / 9, (0, 0, 800, 450)),
        ((600, 900), 1, (0, 0, 600, 600)),
        ((600, 600), 16 / 9, (0, 0, 600, 600)),
        ((600, 900), 4 / 3, (0, 0, 600, 900)),
        ((3000, 900), 16 / 9, (700, 0, 2300, 900)),
    ],
)
def test_default_crop_keeps_the_top_or_the_whole_picture(size, ratio, expected):
    assert tuple(get_crop(*size, ratio, None)) == expected


@given(st.data(), st.integers(2, 5000), st.integers(2, 5000), st.floats(1, 2))
def test_crop_holds_the_focal_area_and_stays_in_the_picture(data, width, height, ratio):
    left, right = sorted(data.draw(st.sets(st.integers(0, width), min_size=2, max_size=2)))
    top, bottom = sorted(data.draw(st.sets(st.integers(0, height), min_size=2, max_size=2)))
    crop = get_crop(width, height, ratio, Rect(left, top, right, bottom))
    assert 0 <= crop.left <= left < right <= crop.right <= width
    assert 0 <= crop.top <= top < bottom <= crop.bottom <= height


def test_upright_picture_is_whole_until_a_focal_point_is_chosen(db, media):
    def read_rendition(spec):
        with image.get_rendition(spec).file.open() as file:
            picture = PIL.Image.open(file)
            middle = picture.width // 2
            return picture.size, picture.getpixel((middle, 0)), picture.getpixel((middle, picture.height - 1))

    red = (255, 0, 0)
    blue = (0, 0, 255)
    portrait = PIL.Image.new("RGB", (64, 96), blue)
    portrait.paste(red, (0, 0, 64, 12))
    portrait.save(buffer := BytesIO(), "PNG")
    image = Image.objects.create(title="Portrait", file=ImageFile(buffer, name="portrait.png"))
    assert read_rendition("frame-320x160") == ((192, 96), red, blue)
    set_focal_point(image, 0.5, 0.8)
    assert read_rendition("frame-320x160") == ((64, 32), blue, blue)
    assert read_rendition("frame-320x160-whole") == ((192, 96), red, blue)
