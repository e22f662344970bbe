"""Template filters that format a signed charter, and tags for the public funding register."""

from decimal import Decimal

from django import template

from cms.core.french import format_percent
from cms.site.pages.sections.site_sections import get_section_page
from training.charter import documents
from training.charter import register as funding_register
from training.charter.announced_team import get_announced_team
from training.charter.companies import find_unreviewed_companies, get_named_companies
from training.charter.models import FundingRegisterPage
from training.charter.pending_updates import get_pending_update

register = template.Library()

register.filter("euros", documents.format_amount)
register.filter("percent", format_percent)
register.filter("tie", documents.format_interest)
register.filter("line_amount", documents.format_line_amount)
register.filter("budget_change", documents.format_budget_change)
register.simple_tag(get_announced_team, name="announced_team")
register.simple_tag(get_pending_update, name="pending_update")


@register.filter
def counts_withdrawn_money(content: dict) -> bool:
    """Return whether the totals of a charter's content include a contribution that was withdrawn."""
    return any(line["withdrawn"] and Decimal(line["counted"]) for line in content["funding"])


@register.simple_tag(takes_context=True)
def register_address(context: template.Context) -> str:
    """Return the URL of the funding register, or an empty string if the page is not public."""
    page = get_section_page(context["request"], FundingRegisterPage)
    return page.get_url(context["request"]) if page else ""


@register.simple_tag
def funding_online(course, content):
    """Return the public funding data of the version of a charter that has this content (see register.py)."""
    return funding_register.get_signed_dossier(course, content)


@register.simple_tag
def unreviewed_companies(course, content):
    """Return the companies that the text of a course names, and that its signed content does not."""
    return find_unreviewed_companies(get_named_companies([course.pk])[course.pk], content)
