"""Map data for the member list and other directories: markers, outlines, and an SVG fallback image."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Iterable, Sequence
from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet

from association.organisations.models.organisations import Organisation
from association.organisations.outlines import get_department_outlines
from association.organisations.territory import network_departments
from cms.site.pages.layout import map_outlines
from cms.site.pages.models import NetworkSettings
from cms.site.pages.rules import get_colour_tokens, make_projection, to_svg_path

if TYPE_CHECKING:
    from association.membership.models import Membership
    from association.organisations.models import Department


#: The size in pixels that every page reserves for the SVG map. The region is centred in it, whatever its
#: shape.
WIDTH = 640
HEIGHT = 520
MAP_MARGIN = 12
LAND_COLOUR = "#FFFFFF"
BORDER_COLOUR = "#C4BCAC"


def get_outlines_geojson(departments: Iterable[Department]) -> dict[str, object]:
    """Return the outlines of departments as one GeoJSON MultiPolygon."""
    return {
        "type": "MultiPolygon",
        "coordinates": [[ring] for department in departments for ring in get_department_rings(department)],
    }


def get_outlines_version(geometry: dict[str, object]) -> str:
    """Return a short hash of the outlines, used in their URL for cache busting."""
    return hashlib.sha256(json.dumps(geometry).encode()).hexdigest()[:12]


def build_marker(organisation: Organisation, name: str, detail: str, url: str) -> dict[str, object]:
    """Return a marker in the format of map.js. The organisation must have a position."""
    latitude, longitude = organisation.map_position
    return {
        "lat": latitude,
        "lon": longitude,
        "name": name,
        "town": organisation.town,
        "detail": detail,
        "url": url,
    }


def build_member_markers(
    memberships: Iterable[Membership], get_url: Callable[[str], str]
) -> list[dict[str, object]]:
    """Return a marker for each member, and each open site of a member, that has a position.

    Args:
        memberships: Memberships annotated with `college_name`.
        get_url: Returns the URL of a member's page, given its slug.
    """
    places = []
    by_pk = {row.organisation_id: row for row in memberships}
    for organisation in _get_mappable(by_pk):
        row = by_pk[organisation.parent_id if organisation.pk not in by_pk else organisation.pk]
        places.append(
            build_marker(
                organisation, str(organisation), row.college_name or "", get_url(row.organisation.slug)
            )
        )
    return places


def get_member_positions(memberships: QuerySet[Membership]) -> list[tuple[float, float]]:
    """Return the (longitude, latitude) of the members and of their open sites."""
    return _get_positions(memberships.order_by().values("organisation"))


def get_positions_with_sites(organisation: Organisation) -> list[tuple[float, float]]:
    """Return the (longitude, latitude) of an organisation and of its open sites."""
    return _get_positions([organisation.pk])


def get_positions_without_sites(keys: Iterable[int]) -> list[tuple[float, float]]:
    """Return the (longitude, latitude) of the organisations with these primary keys, without their sites."""
    return [
        place.map_position[::-1] for place in Organisation.objects.filter(pk__in=keys) if place.map_position
    ]


def render_svg_map(places: Sequence[tuple[float, float]], highlight: str | None = None) -> str:
    """Return an SVG map of the region's departments, with a dot for each place.

    The network's colours are written into the SVG, because an image cannot read the page's CSS.

    Args:
        places: (longitude, latitude) pairs.
        highlight: The code of a department to highlight.
    """
    colours = get_colour_tokens(NetworkSettings.current().accent)
    dot_colour = colours["teal"]
    highlight_colour = colours["teal-pale"]
    departments = list(network_departments())
    corners = [
        point for department in departments for ring in get_department_rings(department) for point in ring
    ]
    projection = make_projection(corners or places or [(0, 0)], WIDTH, MAP_MARGIN)
    project = projection.project
    paths = ""
    for department in departments:
        outline = "".join(to_svg_path(ring, project) for ring in get_department_rings(department))
        fill = highlight_colour if department.code == highlight else LAND_COLOUR
        paths += f'<path d="{outline}" fill="{fill}"/>'
    radius = 3.4 if len(places) > 20 else 6
    dots = "".join(f'<circle cx="{x:.1f}" cy="{y:.1f}" r="{radius}"/>' for x, y in map(project, places))
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{HEIGHT}"'
        f' viewBox="0 0 {WIDTH} {projection.height:.0f}">'
        f'<g stroke="{BORDER_COLOUR}" stroke-width="1.2" stroke-linejoin="round">{paths}</g>'
        f'<g fill="{dot_colour}" stroke="#FFFFFF" stroke-width="1">{dots}</g></svg>'
    )


def get_region_rings() -> list[list[list[float]]]:
    """Return the polygon rings of all the network's departments."""
    return [ring for department in network_departments() for ring in get_department_rings(department)]


def get_department_rings(department: Department) -> list[list[list[float]]]:
    """Return the polygon rings of a department's outline. A department added by staff has none."""
    return get_department_outlines().get(department.code, [])


def _get_mappable(pks: Iterable[int] | QuerySet) -> list[Organisation]:
    """Return those of these organisations, and of their open sites, that have a map position."""
    candidates = Organisation.objects.filter(Q(pk__in=pks) | Q(parent__in=pks, closed_on=None))
    return [organisation for organisation in candidates if organisation.map_position]


def _get_positions(pks: Iterable[int] | QuerySet) -> list[tuple[float, float]]:
    return [organisation.map_position[::-1] for organisation in _get_mappable(pks)]


map_outlines.register(get_region_rings)
