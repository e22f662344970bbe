"""A whole and its parts, which `cms/backoffice/bar.html` draws as a bar."""

from dataclasses import dataclass


@dataclass(frozen=True)
class BarPart:
    """A part of a bar.

    Attributes:
        figure: The count or the amount, as it is shown.
        weight: Its width, relative to the other parts.
        url: The list of its own records, if there is one.
        tone: A `Tone`, if the part is a status. Other parts take the shades of the network's colour.
        is_current: Whether the list is filtered on this part.
    """

    label: str
    figure: str
    weight: int
    url: str = ""
    tone: str = ""
    is_current: bool = False


@dataclass(frozen=True)
class SummaryBar:
    """A whole and its parts.

    Attributes:
        threshold: The weight to reach, such as a quorum, which a line marks. Zero draws no line.
    """

    title: str
    parts: list[BarPart]
    threshold: int = 0

    @property
    def total(self) -> int:
        return sum(part.weight for part in self.parts)

    @property
    def segments(self) -> list[tuple[BarPart, str, str]]:
        """Each part with its start and its width, as SVG percentages. The CSP forbids inline styles."""
        segments = []
        start = 0
        for part in self.parts:
            segments.append((part, self._format_share(start), self._format_share(part.weight)))
            start += part.weight
        return segments

    @property
    def threshold_position(self) -> str:
        return self._format_share(self.threshold)

    def _format_share(self, weight: int) -> str:
        return f"{weight / max(self.total, 1):.2%}"


@dataclass
class BarsSection:
    """A section of a detail page that shows bars, each with its title and its figures."""

    heading: str
    bars: list[SummaryBar]
    template_name = "cms/backoffice/sections/bars.html"
