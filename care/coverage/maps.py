"""The map of the towns that are far from a care, drawn by care/coverage/backoffice/coverage.html."""

from statistics import fmean

from association.membership.directory.maps import MAP_MARGIN, WIDTH, get_department_rings
from care.coverage.measures import FAR_KM, NEAR_KM, CoverageMeasure, RegionalCoverage
from care.entries.rules import format_percentage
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
    far = measure.population_beyond[FAR_KM]
    zones = (
        [("near", "Communes desservies", near), ("far", "Communes non desservies", beyond)]
        if measure.at_home
        else [
            ("near", f"À moins de {NEAR_KM} km", near),
            ("middle", f"De {NEAR_KM} à {FAR_KM} km", within_reach - near),
            ("far", f"À plus de {FAR_KM} km", beyond),
        ]
    )
    return {
        "measure": measure,
        "view_box": f"0 0 {WIDTH} {projection.height:.0f}",
        "outlines": "".join(to_svg_path(ring, projection.project) for ring in rings),
        "zones": [
            {
                "code": code,
                "label": label,
                "population": sum(coverage.towns[index].population for index in indexes),
                # One path of zero-length lines is much lighter than thousands of circles.
                "path": "".join("M{:.0f} {:.0f}h0".format(*dots[index]) for index in sorted(indexes)),
            }
            for code, label, indexes in zones
        ],
        "places": "".join(
            "M{:.0f} {:.0f}h0".format(*projection.project(place[::-1])) for place in sorted(measure.places)
        ),
        "departments": [
            {
                "name": department.name,
                "share": far[department.code]
                and format_percentage(far[department.code], coverage.population[department.code]),
                "x": round(fmean(dots[index][0] for index in indexes)),
                "y": round(fmean(dots[index][1] for index in indexes)),
            }
            for department in coverage.departments
            if (indexes := coverage.people[department.code])
        ],
    }
