"""Conversion from Lambert-93, the projection of French maps, to latitude and longitude.

Source: IGN, « Projections et repères de référence en France », algorithms ALG0002 (isometric latitude to
latitude) and ALG0004 (Lambert conformal conic to geographic), with the Lambert-93 constants for RGF93
(EPSG:2154). RGF93 and WGS84 differ by less than a metre, so no datum transformation is applied.
"""

from math import atan, degrees, exp, hypot, log, pi, radians, sin

#: The eccentricity of the GRS80 ellipsoid.
ECCENTRICITY = 0.08181919104281579
#: The projection's exponent and constant, its false origin in metres, and its central meridian.
PROJECTION_EXPONENT = 0.7256077650532670
PROJECTION_CONSTANT = 11754255.426096
XS = 700000.0
YS = 12655612.049876
CENTRAL_MERIDIAN_RADIANS = radians(3)
#: The bounds of metropolitan France, in metres. Values outside them are not Lambert-93 coordinates.
X_RANGE = (-100_000, 1_350_000)
Y_RANGE = (5_900_000, 7_250_000)


def is_lambert93(x: float, y: float) -> bool:
    """Return whether two numbers can be Lambert-93 coordinates, in metres, in metropolitan France."""
    return X_RANGE[0] <= x <= X_RANGE[1] and Y_RANGE[0] <= y <= Y_RANGE[1]


def lambert93_to_degrees(x: float, y: float) -> tuple[float, float]:
    """Convert Lambert-93 metres to (latitude, longitude) in degrees, accurate to the millimetre."""
    radius = hypot(x - XS, YS - y)
    longitude = CENTRAL_MERIDIAN_RADIANS + atan((x - XS) / (YS - y)) / PROJECTION_EXPONENT
    isometric_latitude = log(PROJECTION_CONSTANT / radius) / PROJECTION_EXPONENT
    latitude = _isometric_to_latitude(isometric_latitude)
    return degrees(latitude), degrees(longitude)


def _isometric_to_latitude(isometric: float) -> float:
    """Return the latitude in radians. Each iteration gains at least two digits of precision."""
    latitude = 2 * atan(exp(isometric)) - pi / 2
    while True:
        sine = ECCENTRICITY * sin(latitude)
        refined = 2 * atan(((1 + sine) / (1 - sine)) ** (ECCENTRICITY / 2) * exp(isometric)) - pi / 2
        if abs(refined - latitude) < 1e-12:
            return refined
        latitude = refined
