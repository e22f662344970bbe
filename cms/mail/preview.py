"""The preview of an HTML e-mail in a sandboxed iframe."""

from typing import Protocol

from django.conf import settings
from django.http import HttpResponse

from cms.core.absolute_urls import update_local_links

#: The preview may load only inline styles, data: images and the site's images. Links open in a new window,
#: outside the sandbox.
CONTENT_SECURITY_POLICY = (
    "default-src 'none'; style-src 'unsafe-inline'; img-src data: {site}; frame-ancestors 'self'; "
    "sandbox allow-popups allow-popups-to-escape-sandbox"
)
#: The value of the sandbox attribute of the iframe.
SANDBOX = "allow-popups allow-popups-to-escape-sandbox"


class HasHtml(Protocol):
    """An e-mail with an HTML body: a Message or a rendered newsletter."""

    @property
    def html(self) -> str: ...


def make_preview_response(message: HasHtml) -> HttpResponse:
    """Return the HTML body of a message as a response for an iframe."""
    head, tag, rest = message.html.partition("<head>")
    html = f'{head}{tag}<base target="_blank">{rest}' if tag else f'<base target="_blank">{message.html}'
    html = update_local_links(html)
    policy = CONTENT_SECURITY_POLICY.format(site=settings.SITE_URL)
    return HttpResponse(html, headers={"Content-Security-Policy": policy, "Referrer-Policy": "no-referrer"})
