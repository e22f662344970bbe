"""Template tags that let the inline scripts of Wagtail's widgets run under the Content-Security-Policy."""

from django import template

from cms.backoffice.csp import nonce_attribute

register = template.Library()


@register.simple_tag
def nonce() -> str:
    """Render the current request's CSP nonce as an HTML attribute."""
    return nonce_attribute()


@register.filter(is_safe=True)
def run_once_added(html: str) -> str:
    """Disable the scripts in an InlinePanel's empty form, so that added-rows.js runs them instead.

    Wagtail would run copies of the scripts, and a copy loses its nonce. The choosers and date pickers of a
    newly added row would then not work.
    """
    return html.replace("<script nonce=", '<script type="text/plain" nonce=')
