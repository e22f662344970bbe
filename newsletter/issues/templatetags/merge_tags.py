"""Template filters that display an issue on the site, without personalization."""

from django import template

from newsletter.issues.merge_tags import fill_merge_tags

register = template.Library()


@register.filter
def fill_default_tags(html: str) -> str:
    """Replace the merge tags with their default values."""
    return fill_merge_tags(html, {})
