"""A template filter that replaces placeholders such as [nom du réseau] with the network's details."""

from django import template
from django.utils.html import conditional_escape

from cms.site.pages.editing import placeholders

register = template.Library()


@register.filter
def with_identity(text: str) -> str:
    return placeholders.fill_identity_placeholders(conditional_escape(text))
