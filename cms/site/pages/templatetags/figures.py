"""Template filters for French number formatting."""

from decimal import Decimal

from django import template

from cms.core.french import euros
from cms.site.pages.templatetags.typography import NARROW_NBSP, NO_BREAK_SPACE

register = template.Library()
register.filter(euros)


@register.filter
def figure(number: int | float | Decimal | None) -> str:
    """Format a number the French way (12 438,5), without trailing zeros. None becomes a dash."""
    if number is None:
        return "–"
    text = f"{number:,f}" if number % 1 else f"{int(number):,d}"
    whole, _, decimals = text.partition(".")
    decimals = decimals.rstrip("0")
    whole = whole.replace(",", NARROW_NBSP).replace("-", "−")
    return f"{whole},{decimals}" if decimals else whole


@register.filter
def pasted_figure(text: str) -> str:
    """Make the spaces of a numeric cell non-breaking, so that its thousands and % sign stay on one line."""
    return str(text).replace(" %", NO_BREAK_SPACE + "%").replace(" ", NARROW_NBSP)
