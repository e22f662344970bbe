"""The template tag that finds the page of the manual about the current screen."""

from django import template

from cms.backoffice.help import HelpPage, get_screen_help

register = template.Library()


@register.simple_tag(takes_context=True)
def screen_help(context: template.Context) -> HelpPage | None:
    """Return the page about the current screen, if there is one.

    Wagtail includes its header with `only`, which hides the `request` variable but keeps the attribute.
    """
    request = getattr(context, "request", None)
    return get_screen_help(request.resolver_match) if request and request.resolver_match else None
