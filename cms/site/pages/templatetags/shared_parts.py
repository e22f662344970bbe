"""A template tag that caches the fragments common to all pages."""

from django import template

from cms.core.shared_cache import cached

register = template.Library()


@register.simple_tag(takes_context=True)
def shared_part(context: template.Context, name: str, place: str = "") -> str:
    """Render a template once per host, and reuse the HTML until its data changes.

    The template must produce the same output for every visitor, and use no row of its context but the
    settings and the site frame.

    Args:
        name: The template's name.
        place: An addition to the cache key, for a fragment that depends on where the visitor is in the site.
    """
    fragment = context.template.engine.get_template(name)
    return cached(f"{name} of {context['request'].get_host()} {place}", lambda: fragment.render(context))
