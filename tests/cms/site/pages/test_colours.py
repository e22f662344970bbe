"""Tests that any brand colour gives readable contrast."""

import pytest
from hypothesis import example, given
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
@example("#d80000")  # It is readable on sand, but not on its own pale shade.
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


@pytest.mark.parametrize(
    ("colour", "brand", "label"),
    [("#1f4e9c", "#1f4e9c", "#ffffff"), ("#ffff00", "#ffff00", "#141418")],
    ids=["dark", "bright"],
)
def test_label_of_a_button_is_white_unless_its_colour_is_bright(colour, brand, label):
    tokens = get_colour_tokens(colour)
    assert (tokens["brand"], tokens["on-brand"]) == (brand, label)


def test_colour_that_suits_neither_label_is_darkened_just_enough():
    tokens = get_colour_tokens("#777777")
    assert (tokens["brand"], tokens["on-brand"]) == (tokens["teal"], "#ffffff")
    assert get_contrast_ratio(rgb(tokens["teal"]), DARKEST_BACKGROUND_RGB) < MIN_CONTRAST_RATIO + 0.4


def test_contrast_is_that_of_wcag():
    assert round(get_contrast_ratio(rgb("#767676"), WHITE), 2) == 4.54
    assert round(get_contrast_ratio(rgb("#0000ff"), WHITE), 2) == 8.59


def test_shades_are_mixed_with_black_and_white():
    tokens = get_colour_tokens("#1f4e9c")
    assert (tokens["teal-deep"], tokens["teal-pale"]) == ("#163870", "#e9edf5")
