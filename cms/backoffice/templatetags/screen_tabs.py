"""The template tag of the tabs that link a screen to the other screens of its subject."""

from django import template

from cms.backoffice.menu import get_tabs

register = template.Library()


@register.inclusion_tag("cms/backoffice/screen_tabs.html")
def screen_tabs(request):
    return {"tabs": [(screen, screen.is_current(request)) for screen in get_tabs(request)]}
