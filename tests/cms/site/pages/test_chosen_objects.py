"""Tests of the loading of the pages and images that the blocks of a body point to."""

import pytest

from cms.site.pages.blocks.chosen_objects import load_blocks
from cms.site.pages.models import LandingPage, StandardPage
from tests.public_site import add_page, create_image, restrict_to_signed_in

pytestmark = pytest.mark.django_db


def test_blocks_of_all_types_share_their_queries_and_nothing_is_kept(site, django_assert_num_queries):
    first = create_image()
    second = create_image()
    shown, hidden = (
        add_page(site.home, StandardPage(title=slug, slug=slug)) for slug in ("ouverte", "fermee")
    )
    restrict_to_signed_in(hidden)
    raw_data = [
        {"type": "hero", "value": {"image": first.pk, "links": [{"label": "Lire", "page": shown.pk}]}},
        {"type": "banner", "value": {"image": second.pk, "links": [{"label": "Lire", "page": 999_999}]}},
        {"type": "featured", "value": {"items": [{"page": hidden.pk, "image": first.pk}]}},
    ]
    stream_block = LandingPage._meta.get_field("body").stream_block
    with django_assert_num_queries(4):  # Images, renditions, module switches and pages.
        hero, banner, featured = (block.value for block in load_blocks(stream_block.to_python(raw_data)))
    [item] = featured["items"]
    assert (hero["image"], banner["image"], item["image"]) == (first, second, first)
    assert item["image"] is not hero["image"]
    assert hero["links"][0]["page"].is_open and not item["page"].is_open
    assert banner["links"][0]["page"] is None

    restrict_to_signed_in(shown)
    assert not stream_block.to_python(raw_data)[0].value["links"][0]["page"].is_open
