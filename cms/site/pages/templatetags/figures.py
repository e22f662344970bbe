"""Template filters for French number formatting."""

from decimal import Decimal

from django import template

from cms.core.french import euros, format_hours, format_percent
from cms.site.pages.templatetags.typography import NARROW_NBSP, NO_BREAK_SPACE

register = template.Library()
register.filter(euros)
register.filter("percent", format_percent)
register.filter("duration", format_hours)


@register.filter
def figure(number: int | float | Decimal | None) -> str:
    """Format a number the French way (12 438,5), without trailing zeros. None becomes a dash."""
    text = exact_figure(number)
    return text.rstrip("0").removesuffix(",") if "," in text else text


@register.filter
def money(amount: Decimal | None) -> str:
    """Format euros without their sign, and with both digits of the cents if there are any: 80, or 12,50."""
    return exact_figure(None if amount is None else round(amount, 2))


@register.filter
def exact_figure(number: int | float | Decimal | None) -> str:
    """Format a number like `figure`, but keep all the decimals of one that is not whole: 3 000,50."""
    if number is None:
        return "–"
    text = f"{number:,f}" if number % 1 else f"{int(number):,d}"
    whole, _, decimals = text.partition(".")
    whole = whole.replace(",", NARROW_NBSP).replace("-", "−")
    return f"{whole},{decimals}" if decimals else whole


@register.filter
def pasted_figure(text: str) -> str:
    """Make the spaces of a numeric cell non-breaking, so that its thousands and % sign stay on one line."""
    return str(text).replace(" %", NO_BREAK_SPACE + "%").replace(" ", NARROW_NBSP)
