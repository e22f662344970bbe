"""A block that shows places on a map of the territory and in an equivalent list."""

from django import forms
from django.core.validators import MaxValueValidator, MinValueValidator
from wagtail import blocks

from cms.site.pages import rules
from cms.site.pages.blocks.groups import LINKS_BLOCK_GROUP
from cms.site.pages.layout import map_outlines

WIDTH = 640
MARGIN = 26


def _make_coordinate_block(label: str, max_degrees: int, help_text: str) -> blocks.DecimalBlock:
    block = blocks.DecimalBlock(
        label=label,
        max_digits=9,
        decimal_places=6,
        validators=[MinValueValidator(-max_degrees), MaxValueValidator(max_degrees)],
        help_text=help_text,
    )
    # The block has no `localize` option, which accepts a decimal comma in any browser.
    block.field = forms.DecimalField(localize=True, help_text=help_text, validators=block.field.validators)
    return block


class PlaceBlock(blocks.StructBlock):
    name = blocks.CharBlock(label="nom", max_length=120)
    address = blocks.TextBlock(label="adresse", required=False, max_length=250, rows=2)
    phone = blocks.CharBlock(label="téléphone", required=False, max_length=20)
    url = blocks.URLBlock(label="site", required=False)
    latitude = _make_coordinate_block("latitude", 90, "En degrés : 48,8566 pour Paris.")
    longitude = _make_coordinate_block(
        "longitude", 180, "En degrés : 2,3428 pour Paris ; négative à l’ouest."
    )

    class Meta:
        label = "Lieu"


class PlacesBlock(blocks.StructBlock):
    title = blocks.CharBlock(label="titre", max_length=120)
    places = blocks.ListBlock(PlaceBlock(), label="lieux", min_num=1, max_num=30)

    class Meta:
        label = "Carte"
        icon = "globe"
        group = LINKS_BLOCK_GROUP
        template = "cms/site/pages/blocks/places.html"
        description = "Des lieux numérotés sur la carte du territoire, avec leur liste."

    def get_preview_value(self):
        """Return two sample places near the centre of the configured territory."""
        outline = max(map_outlines.get_outline_rings(), key=len, default=[(2.3, 48.6), (2.4, 49.1)])
        longitude, latitude = (sum(degrees) / len(outline) for degrees in zip(*outline, strict=True))
        offset = (max(y for _, y in outline) - latitude) / 3
        places = [
            {"name": "Antenne du nord", "address": "1 place de l’Exemple", "latitude": latitude + offset},
            {"name": "Antenne du sud", "address": "2 rue de l’Exemple", "latitude": latitude - offset},
        ]
        shared = {"longitude": longitude, "phone": "0199000000", "url": ""}
        return self.normalize({"title": "Où consulter", "places": [place | shared for place in places]})

    def get_context(self, value, parent_context=None):
        # In a draft, a place may have no coordinates yet. It is then listed but not drawn on the map.
        markers = [
            (number, float(place["longitude"]), float(place["latitude"]))
            for number, place in enumerate(value["places"], start=1)
            if None not in (place["longitude"], place["latitude"])
        ]
        rings = map_outlines.get_outline_rings()
        points = [point for ring in rings for point in ring]
        points += [(longitude, latitude) for _, longitude, latitude in markers]
        projection = rules.make_projection(points or [(0, 0)], WIDTH, MARGIN)
        return super().get_context(value, parent_context) | {
            "width": WIDTH,
            "height": f"{projection.height:.0f}",
            "ground": " ".join(rules.to_svg_path(ring, projection.project) for ring in rings),
            "dots": [_make_marker(number, *projection.project((x, y))) for number, x, y in markers],
        }


def _make_marker(number: int, x: float, y: float) -> dict[str, int | str]:
    """Return the SVG coordinates of a numbered marker. The text baseline is slightly below its centre."""
    return {"number": number, "x": f"{x:.0f}", "y": f"{y:.0f}", "text_y": f"{y + 7:.0f}"}
