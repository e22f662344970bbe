"""The registry for the outline of the network's territory, which is drawn as the background of maps.

An app registers a function that returns polygon rings, each a list of (longitude, latitude) in degrees
(WGS84):

    map_outlines.register(get_rings)
"""

from collections.abc import Callable

_providers: list[Callable[[], list]] = []


def register(provider: Callable[[], list]) -> None:
    """Register the function that returns the outline, replacing any previous one."""
    _providers[:] = [provider]


def get_outline_rings() -> list[list[tuple[float, float]]]:
    """Return the polygon rings of the territory, or an empty list if no provider is registered."""
    return _providers[0]() if _providers else []
