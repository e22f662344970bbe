"""Tests that any brand colour gives readable contrast."""

from hypothesis import given
from hypothesis import strategies as some

from cms.site.pages.rules import (
    DARKEST_BACKGROUND_RGB,
    DEFAULT_ACCENT_COLOUR,
    MIN_CONTRAST_RATIO,
    WHITE,
    get_colour_tokens,
    get_contrast_ratio,
)

COLOURS = some.binary(min_size=3, max_size=3).map(lambda parts: "#" + parts.hex())


def rgb(colour):
    return tuple(bytes.fromhex(colour[1:]))


@given(COLOURS)
def test_any_colour_has_enough_contrast(colour):
    rgb_shades = {name: rgb(shade) for name, shade in get_colour_tokens(colour).items()}
    for foreground in (rgb_shades["teal"], rgb_shades["teal-deep"]):
        for background in (WHITE, DARKEST_BACKGROUND_RGB, rgb_shades["teal-pale"]):
            assert get_contrast_ratio(foreground, background) >= MIN_CONTRAST_RATIO
    assert get_contrast_ratio(rgb_shades["brand"], rgb_shades["on-brand"]) >= MIN_CONTRAST_RATIO


def test_orange_stays_orange_on_buttons():
    assert get_colour_tokens("#f08a00")["brand"] == "#f08a00"


def test_readable_colour_is_unchanged():
    assert get_colour_tokens(DEFAULT_ACCENT_COLOUR)["teal"] == DEFAULT_ACCENT_COLOUR
    assert get_colour_tokens("#1f4e9c")["teal"] == "#1f4e9c"
    assert round(get_contrast_ratio((0, 0, 0), WHITE), 1) == 21


def test_colour_stylesheet_is_cached_indefinitely(client, db):
    response = client.get("/couleurs/1f4e9c.css")
    assert "--teal:#1f4e9c;" in response.text
    assert "immutable" in response.headers["Cache-Control"]
    assert client.get("/couleurs/rouge.css").status_code == 404
