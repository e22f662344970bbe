"""Tests of the validation and rendering of StreamField blocks."""

import re

import pytest
from wagtail.blocks.struct_block import StructBlockValidationError
from wagtail.fields import StreamField
from wagtail.models import get_page_models
from wagtail.rich_text import RichText

from cms.site.pages.blocks import BODY_BLOCKS
from cms.site.pages.fields import BodyField
from cms.site.pages.models import StandardPage
from cms.site.pages.models.menu_and_footer import MenuAndFooterSettings
from knowledge.blocks import CONTACT_BLOCKS, DRUG_SHEET_BLOCKS
from tests.body_blocks import BARE, BUILDERS, FULL
from tests.public_site import (
    add_page,
    create_document,
    create_image,
    make_territory,
    publish,
    restrict_to_signed_in,
)
from tests.queries import count_page_queries

STREAM = BodyField().stream_block


def render_blocks(client, site, *body):
    """Publish a page with these blocks and fetch it as a visitor."""
    page = publish(site.about, StandardPage(title="Essai", slug="essai", body=list(body)))
    return client.get(page.url).text


def filled(client, site, *names):
    """Render a page with the named blocks, filled by tests/body_blocks.py."""
    return render_blocks(client, site, *((name, BUILDERS[name](FULL, [site.news])) for name in names))


def get_block_errors(name, value):
    """Return the block's validation errors by field."""
    block = STREAM.child_blocks[name]
    with pytest.raises(StructBlockValidationError) as excinfo:
        block.clean(block.normalize(value))
    return {field: " ".join(error.messages) for field, error in excinfo.value.block_errors.items()}


# Validation


@pytest.mark.parametrize(
    ("cells", "message"),
    [
        ("<table><tr><td><br></td></tr></table>", "requis"),
        ("<table>" + "<tr><td>1</td></tr>" * 501, "Pas plus de 500 lignes"),
        ("<table><tr><td colspan=30>1</td><td>2</td></tr>", "30 colonnes"),
    ],
    ids=["empty", "long", "wide"],
)
def test_invalid_table_is_rejected(cells, message):
    value = {"caption": "Sièges", "cells": cells, "row_titles": True, "source": ""}
    assert message in get_block_errors("table", value)["cells"]


@pytest.mark.parametrize(
    ("kind", "cells", "message"),
    [
        ("bars", "Année\tFiches\n2010\tbeaucoup", "« beaucoup » n’est pas un nombre"),
        ("bars", "Année\tFiches\tAutres\n2010\t1\t2", "qu’une série"),
        ("bars", "Année\tFiches\n2010\t-4", "nombres négatifs"),
        ("bars", "Année\tFiches\n" + "x\t1\n" * 16, "Pas plus de 15 barres"),
        ("lines", "Année\tFiches\n2010\t4", "au moins deux points"),
        ("lines", "Année\ta\tb\tc\td\te\n1\t1\t1\t1\t1\t1\n2\t1\t1\t1\t1\t1", "Pas plus de 4 courbes"),
        ("lines", "Année\tFiches\n2010\t4\n\t5", "première colonne"),
        ("lines", "Année\tFiches\tAutres\n2010\t4\t\n2011\t5\t6", "Il manque un nombre"),
    ],
)
def test_chart_with_invalid_data_is_rejected(kind, cells, message):
    value = {"title": "Fiches", "kind": kind, "cells": cells, "source": ""}
    assert message in get_block_errors("chart", value)["cells"]


def test_video_requires_one_source_and_text_alternative(db):
    value = {"title": "Film", "film": None, "captions": None, "url": "", "poster": None, "transcript": ""}
    assert "soit un fichier du site, soit une adresse" in get_block_errors("video", value)["film"]
    film = create_document("Film", "film.mp4")
    assert (
        "soit un fichier du site, soit une adresse"
        in get_block_errors("video", value | {"film": film, "url": "https://a.invalid/"})["film"]
    )
    assert "MP4 ou WebM" in get_block_errors("video", value | {"film": create_document()})["film"]
    assert "transcription" in get_block_errors("video", value | {"film": film})["transcript"]
    with_transcript = value | {
        "film": film,
        "transcript": RichText("<p>Dit.</p>"),
        "captions": create_document(),
    }
    assert ".vtt" in get_block_errors("video", with_transcript)["captions"]


def test_place_requires_valid_coordinates():
    place = {"name": "Nulle part", "address": "", "phone": "", "url": "", "latitude": 143, "longitude": 1}
    block = STREAM.child_blocks["places"]
    with pytest.raises(StructBlockValidationError):
        block.clean(block.normalize({"title": "Où", "places": [place]}))


def test_link_requires_page_or_url():
    assert (
        "soit une page du site, soit une adresse"
        in get_block_errors("button", {"label": "Ici", "page": None, "url": ""})["page"]
    )


# Rendering


def test_pasted_table_has_headers_and_right_aligned_numbers(client, site):
    cells = "Collège\tSièges\nÉtablissements\t1 024\nUsagers\t6"
    page = render_blocks(client, site, ("table", {"caption": "Sièges", "cells": cells, "row_titles": True}))
    assert "<caption>Sièges</caption>" in page
    assert '<th scope="col" class="number">Sièges</th>' in page
    assert '<th scope="row">Usagers</th>' in page
    assert '<td class="number">1\u202f024</td>' in page


def test_bar_chart_scales_to_largest_value_and_has_table(client, site):
    cells = "Année;Fiches\n2006;6559\n2015;49120"
    page = render_blocks(client, site, ("chart", {"title": "Fiches par an", "kind": "bars", "cells": cells}))
    assert 'width="100.0%"' in page
    assert 'width="13.4%"' in page
    assert '<td class="chart__number">49\u202f120</td>' in page
    assert "Part" not in page
    assert "style=" not in page


def test_line_chart_has_axis_legend_and_table(client, site):
    cells = "Année\tOncomip\tAutre\n2010\t2543\t100\n2011\t4012\t90,5\n2012\t5980\t−20"
    page = render_blocks(client, site, ("chart", {"title": "Visites", "kind": "lines", "cells": cells}))
    assert page.count('class="chart__line chart__line--2"') == 2  # The curve and its legend entry.
    assert '<td class="chart__number">90,5</td>' in page
    assert '<td class="chart__number">−20</td>' in page
    assert "6\u202f000" in page  # The axis ends on a round number above the maximum.


def test_figures_accordion_and_places_render(client, site):
    make_territory()
    page = filled(client, site, "figures", "accordion", "places")
    assert "<dt>fiches en 2015</dt><dd>49 120</dd>" in page
    assert "Source&nbsp;: Rapport 2015" in page
    assert "<summary>Puis-je venir accompagné\u202f?</summary>" in page
    assert page.count('<path d="M') >= 2
    assert "Antenne de Toulouse" in page
    assert 'href="tel:+33536490000"' in page


def test_image_shows_credit_and_licence(client, site):
    page = filled(client, site, "picture")
    assert "Crédit&nbsp;: Claire Exemple, CC BY 4.0" in page
    assert 'type="image/avif"' in page
    assert re.search(r'<img [^>]*width="\d+" [^>]*height="\d+"|<img [^>]*height="\d+" [^>]*width="\d+"', page)


def test_external_video_is_a_link_and_hosted_video_has_captions(client, site):
    page = render_blocks(
        client, site, *(("video", BUILDERS["video"](variant, ())) for variant in (BARE, FULL))
    )
    assert "<iframe" not in page
    assert 'href="https://exemple.invalid/film"' in page
    assert 'type="video/mp4"' in page
    assert '<track kind="captions"' in page
    assert "<p>Bonjour.</p>" in page


def test_documents_are_listed_with_their_type(client, site):
    page = filled(client, site, "document")
    assert page.count("document-link__title") == 2
    assert "PDF" in page


def test_related_pages_are_public_only(client, site):
    draft = add_page(site.about, StandardPage(title="Brouillon", slug="brouillon", live=False))
    private = publish(site.about, StandardPage(title="Réservée", slug="reservee"))
    restrict_to_signed_in(private)
    page = render_blocks(
        client, site, ("related", {"title": "À lire aussi", "pages": [site.news, draft, private]})
    )
    assert '<h3 class="card__title"><a href="/actualites/">' in page
    assert "Brouillon" not in page
    assert "related__cards" in page
    assert page.count("related__cards") == 1
    assert page.count('class="card__title"') == 1


def test_query_count_does_not_grow_with_blocks(client, site):
    def body(count):
        return [
            *(("picture", {"image": create_image(f"i{count}-{n}"), "caption": ""}) for n in range(count)),
            *(("document", {"documents": [create_document(title=f"d{n}")]}) for n in range(count)),
            *(("related", {"title": "Voir", "pages": [site.news]}) for n in range(count)),
        ]

    few = publish(site.about, StandardPage(title="Peu", slug="peu", body=body(1)))
    many = publish(site.about, StandardPage(title="Beaucoup", slug="beaucoup", body=body(3)))
    assert count_page_queries(client, many.url) == count_page_queries(client, few.url)


# Block chooser


def test_every_block_has_an_icon_and_a_preview(officer_client, site):
    for name, block in [*BODY_BLOCKS, *DRUG_SHEET_BLOCKS, *CONTACT_BLOCKS]:
        assert block.meta.icon != "placeholder", name
        assert block.is_previewable, name
        response = officer_client.get("/admin/block-preview/", {"id": block.definition_prefix})
        assert response.status_code == 200, name
        assert "cms/site/site.css" in response.text, name
        expected = f"<h2>{block.heading}</h2>" if hasattr(block, "heading") else 'class="'
        assert expected in response.text, name


def test_sample_page_contains_every_block_type():
    """Browser tests visit the sample pages (tests/full_site.py), so each block needs a builder."""
    assert list(BUILDERS) == [name for name, _ in BODY_BLOCKS]


LISTS = [
    (field.name, name, block)
    for model in get_page_models() + [MenuAndFooterSettings]
    for field in model._meta.get_fields()
    if isinstance(field, StreamField)
    for name, block in field.stream_block.child_blocks.items()
]


@pytest.mark.parametrize(("field", "name", "block"), LISTS, ids=lambda part: str(part)[:30])
def test_every_block_has_a_description(field, name, block):
    assert block.get_description(), f"{field}: {name}"
