"""Pure functions for the site: chart axes, colours, titles, maps, pasted tables and display periods."""

import re
from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from math import ceil, cos, floor, radians

# Chart axes.

TICK_MULTIPLIERS = (Decimal(1), Decimal(2), Decimal("2.5"), Decimal(5), Decimal(10))


def get_tick_step(span: Decimal, max_steps: int) -> Decimal:
    """Return the smallest step (1, 2, 2.5 or 5 times a power of ten) that covers the span in `max_steps`."""
    if span <= 0:
        return Decimal(1)
    min_step = Decimal(span) / max_steps
    power = Decimal(10) ** min_step.adjusted()
    return next(step * power for step in TICK_MULTIPLIERS if step * power >= min_step)


def get_axis_ticks(values: Collection[Decimal], max_steps: int = 5) -> list[Decimal]:
    """Return round tick values, in ascending order, for an axis that includes these values and zero."""
    low = min([*values, Decimal(0)])
    high = max([*values, Decimal(0)])
    step = get_tick_step(high - low, max_steps)
    first = floor(low / step)
    last = ceil(high / step)
    return [step * index for index in range(first, max(last, first + 1) + 1)]


# The site's colour palette, derived from the network's accent colour with enough contrast to be read.

#: The default accent colour.
DEFAULT_ACCENT_COLOUR = "#0b6e6e"
WHITE = (255, 255, 255)
BLACK = (0, 0, 0)
#: The darkest background on which the accent colour is used for text (--sand-deep).
DARKEST_BACKGROUND_RGB = (242, 236, 223)
#: The colour of text on a bright accent colour.
BRIGHT_LABEL_RGB = (20, 20, 24)
#: The contrast ratio that WCAG level AA (1.4.3) requires for text of any size.
MIN_CONTRAST_RATIO = 4.5


def get_colour_tokens(colour: str) -> dict[str, str]:
    """Return the colour tokens of static/cms/site/tokens.css, by name, for an accent colour given as #rrggbb.

    A colour that is too light is darkened just enough to reach MIN_CONTRAST_RATIO. Since that turns
    orange into brown, buttons and bands keep the chosen colour (`brand`), with dark text on it (`on-brand`).
    """
    chosen = _parse_hex(colour)
    accent = chosen
    while (
        get_contrast_ratio(accent, DARKEST_BACKGROUND_RGB) < MIN_CONTRAST_RATIO
        or get_contrast_ratio(accent, _mix(accent, WHITE, 0.9)) < MIN_CONTRAST_RATIO
    ):
        accent = _mix(accent, BLACK, 0.04)
    is_bright = get_contrast_ratio(chosen, BRIGHT_LABEL_RGB) >= MIN_CONTRAST_RATIO and accent != chosen
    return {
        "brand": _format_hex(chosen if is_bright else accent),
        "on-brand": _format_hex(BRIGHT_LABEL_RGB if is_bright else WHITE),
        "teal": _format_hex(accent),
        "teal-deep": _format_hex(_mix(accent, BLACK, 0.28)),
        "teal-pale": _format_hex(_mix(accent, WHITE, 0.9)),
        "teal-line": _format_hex(_mix(accent, WHITE, 0.65)),
    }


def get_contrast_ratio(first: tuple[int, ...], second: tuple[int, ...]) -> float:
    """Return the WCAG contrast ratio, from 1 to 21, of two (red, green, blue) colours."""
    lighter, darker = sorted((_luminance(first), _luminance(second)), reverse=True)
    return (lighter + 0.05) / (darker + 0.05)


def _luminance(colour: tuple[int, ...]) -> float:
    parts = [part / 255 for part in colour]
    red, green, blue = (
        part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4 for part in parts
    )
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue


def _mix(colour: tuple[int, ...], other: tuple[int, ...], share: float) -> tuple[int, ...]:
    """Blend a share (0 to 1) of another colour into a colour. Blending with black always rounds down."""
    to_int = int if other == BLACK else round
    return tuple(to_int(start + (end - start) * share) for start, end in zip(colour, other, strict=True))


def _parse_hex(colour: str) -> tuple[int, ...]:
    return tuple(bytes.fromhex(colour.removeprefix("#")))


def _format_hex(colour: tuple[int, ...]) -> str:
    return "#" + bytes(colour).hex()


# Detection of file names used as titles. Visitors see titles, or hear them in place of an image.

#: The prefixes that cameras, phones, scanners and browsers put before the number in a file name.
GENERATED_NAME_PREFIXES = (
    "img|image|photo|dsc[nf]?|pict?|pxl|mvimg|gopr|dji|scan|numérisation|screenshot|capture d.écran|"
    "whatsapp image|téléchargement|download|document|fichier"
)
FILE_NAME_PATTERN = re.compile(
    rf"(?=.*\d)(?:{GENERATED_NAME_PREFIXES})?[\W\d_]*(?:(?:at|à|wa)[\W\d_]+)*"
    r"|.*\.(?:jpe?g|png|gif|webp|avif|hei[cf]|pdf|docx?|xlsx?|pptx?|od[tsp]|zip|csv|txt|mp4|webm|vtt)"
    r"|.*_.*"
    r"|.*\(\d{1,2}\)"  # Browsers add "(1)" to a duplicate download.
    r"|.*\b(?:def|vf|vdef)\b.*",
    re.IGNORECASE,
)
#: Matches "programme-journee-2026", but not hyphenated place names, which have capitals.
SLUG_PATTERN = re.compile(r"[a-z0-9]+(?:-[a-z0-9]+){2,}")


def is_file_name(title: str) -> bool:
    """Return whether a title looks like a file name, such as "IMG_4513" or "Programme V3 def (2)"."""
    text = " ".join(title.split())
    return bool(text) and bool(FILE_NAME_PATTERN.fullmatch(text) or SLUG_PATTERN.fullmatch(text))


# Map projection, from degrees to SVG units.

#: A map that spans fewer degrees than this would show nothing but its marker.
MIN_MAP_SPAN_DEGREES = 0.2


@dataclass(frozen=True)
class Projection:
    """A function that maps (longitude, latitude) to (x, y) in an SVG, and the height of that SVG."""

    project: Callable[[tuple[float, float]], tuple[float, float]]
    height: float


def make_projection(points: Collection[tuple[float, float]], width: float, margin: float) -> Projection:
    """Build a projection that fits points into an SVG of the given width, no taller than it is wide.

    The projection is equirectangular and exact at the middle latitude, which is enough for a region.

    Args:
        points: (longitude, latitude) pairs, in degrees.
    """
    west, east = _widen_to_min_span(min(x for x, _ in points), max(x for x, _ in points))
    south, north = _widen_to_min_span(min(y for _, y in points), max(y for _, y in points))
    longitude_scale = cos(radians((south + north) / 2))
    span_x = (east - west) * longitude_scale
    span_y = north - south
    scale = (width - 2 * margin) / max(span_x, span_y)
    left = (width - span_x * scale) / 2

    def project(point: tuple[float, float]) -> tuple[float, float]:
        longitude, latitude = point
        x = left + (longitude - west) * longitude_scale * scale
        y = margin + (north - latitude) * scale
        return x, y

    return Projection(project, height=span_y * scale + 2 * margin)


def to_svg_path(
    ring: Iterable[tuple[float, float]], project: Callable[[tuple[float, float]], tuple[float, float]]
) -> str:
    """Return the `d` attribute of a closed SVG path for a polygon ring."""
    return "M" + " ".join(f"{x:.0f} {y:.0f}" for x, y in map(project, ring)) + "Z"


def _widen_to_min_span(low: float, high: float) -> tuple[float, float]:
    padding = max(MIN_MAP_SPAN_DEGREES - (high - low), 0) / 2
    return low - padding, high + padding


# Parsing of a table pasted from a spreadsheet, with numbers in French format.

MAX_TABLE_ROWS = 60
MAX_TABLE_COLUMNS = 10
_NUMBER_PATTERN = re.compile(r"[-−+]?[0-9]+([.,][0-9]+)?")


def parse_table(text: str) -> list[list[str]]:
    """Parse a pasted table into rows of equal length, skipping blank lines.

    Cells are separated by tabs, as spreadsheets copy them, or by semicolons if the text has no tab. An
    oversized table is cut to one row and one column over the limits, which is enough for the caller to reject
    it.
    """
    separator = "\t" if "\t" in text else ";"
    lines = [line for line in text.splitlines() if line.replace(separator, "").strip()]
    rows = [[cell.strip() for cell in line.split(separator)] for line in lines[: MAX_TABLE_ROWS + 1]]
    width = min(max((_get_row_width(row) for row in rows), default=0), MAX_TABLE_COLUMNS + 1)
    return [(row + [""] * width)[:width] for row in rows]


def parse_number(text: str) -> Decimal | None:
    """Parse a cell such as "1 234,5", "12 %" or "−3", or return None. A point is also a decimal separator."""
    bare = re.sub(r"[\s\u00a0\u202f]|%$|€$", "", text.strip())
    if not _NUMBER_PATTERN.fullmatch(bare):
        return None
    return Decimal(bare.replace(",", ".").replace("−", "-"))


def _get_row_width(row: list[str]) -> int:
    """Return the number of cells up to the last non-empty one."""
    return max((position for position, cell in enumerate(row, start=1) if cell), default=0)


# Display periods, which have an optional start and an optional end.


def is_in_period(now: datetime, starts_at: datetime | None, ends_at: datetime | None) -> bool:
    """Return whether `now` is in the period, start included and end excluded."""
    return (starts_at is None or starts_at <= now) and (ends_at is None or now < ends_at)


def get_next_period_boundary(
    now: datetime, starts_at: datetime | None, ends_at: datetime | None
) -> datetime | None:
    """Return the first start or end of the period after `now`, or None.

    A period that does not end after its start is never active, so it gives None.
    """
    if starts_at and ends_at and ends_at <= starts_at:
        return None
    return min((moment for moment in (starts_at, ends_at) if moment and moment > now), default=None)
