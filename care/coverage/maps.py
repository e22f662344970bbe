"""The map of the towns that are far from a care, drawn by care/coverage/backoffice/coverage.html."""

from collections.abc import Iterable
from statistics import fmean

from association.membership.directory.maps import MAP_MARGIN, WIDTH, get_department_rings
from care.coverage.measures import FAR_KM, NEAR_KM, CoverageMeasure, RegionalCoverage
from cms.core.french import format_percent
from cms.site.pages.rules import make_projection, to_svg_path


def build_coverage_map(coverage: RegionalCoverage, measure: CoverageMeasure) -> dict[str, object]:
    """Return the template context of the map, with positions in SVG units.

    Each town is a dot, in the zone of its distance to the nearest service. Each department is labelled with
    the share of its inhabitants who are in the farthest zone.
    """
    rings = [ring for department in coverage.departments for ring in get_department_rings(department)]
    projection = make_projection([point for ring in rings for point in ring] or [(0, 0)], WIDTH, MAP_MARGIN)
    dots = [projection.project((town.longitude, town.latitude)) for town in coverage.towns]
    near = measure.reached[NEAR_KM]
    within_reach = measure.reached[FAR_KM]
    beyond = set(range(len(dots))) - within_reach
    if measure.at_home:
        towns_by_zone = [("near", "Communes desservies", near), ("far", "Communes non desservies", beyond)]
    else:
        towns_by_zone = [
            ("near", f"À moins de {NEAR_KM} km", near),
            ("middle", f"De {NEAR_KM} à {FAR_KM} km", within_reach - near),
            ("far", f"À plus de {FAR_KM} km", beyond),
        ]

    zones = []
    for code, label, indexes in towns_by_zone:
        population = sum(coverage.towns[index].population for index in indexes)
        path = _to_dots_path(dots[index] for index in sorted(indexes))
        zones.append({"code": code, "label": label, "population": population, "path": path})

    departments = []
    for department in coverage.departments:
        town_dots = [dots[index] for index in coverage.people[department.code]]
        if not town_dots:
            continue
        far = measure.population_beyond[FAR_KM][department.code]
        share = format_percent(far, coverage.population[department.code]) if far else 0
        centre_x = round(fmean(x for x, _ in town_dots))
        centre_y = round(fmean(y for _, y in town_dots))
        departments.append({"name": department.name, "share": share, "x": centre_x, "y": centre_y})

    places = [projection.project((longitude, latitude)) for latitude, longitude in sorted(measure.places)]
    return {
        "measure": measure,
        "view_box": f"0 0 {WIDTH} {projection.height:.0f}",
        "outlines": "".join(to_svg_path(ring, projection.project) for ring in rings),
        "zones": zones,
        "places": _to_dots_path(places),
        "departments": departments,
    }


def _to_dots_path(dots: Iterable[tuple[float, float]]) -> str:
    """Return one SVG path of zero-length lines, which is much lighter than thousands of circles."""
    return "".join(f"M{x:.0f} {y:.0f}h0" for x, y in dots)
