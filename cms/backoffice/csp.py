"""The Content-Security-Policy of the back office: the site's, plus what Wagtail's own screens need."""

from contextvars import ContextVar

from csp.constants import NONCE, UNSAFE_INLINE
from django.utils.html import format_html

from cms.patches.django_internals import extend_content_security_policy

# The current request, for the few Wagtail widgets that are rendered without one but need its nonce for their
# inline script.
current_request = ContextVar("current_request", default=None)

ADMIN_PATH_PREFIX = "/admin/"

# Inline styles are allowed only on the screens that show previews, and in forms that load Draftail.
PREVIEW_PATH_PREFIXES = ("/admin/pages/", "/admin/crisis/", "/admin/textes-des-e-mails/")
DRAFTAIL_SCRIPT_PATH = b"/wagtailadmin/js/draftail."


class BackOfficeCSPMiddleware:
    """Middleware that extends the policy with only what the Wagtail admin needs.

    - Scripts: a nonce, for the inline initialisers that Wagtail 8 still renders. Their templates are
      overridden in cms/backoffice/templates to include it.
    - Styles: inline styles, for the previews and Draftail.
    - Images: `blob:` URLs, for the previews of files being uploaded.
    """

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        token = current_request.set(request)
        try:
            response = self.get_response(request)
        finally:
            current_request.reset(token)
        if request.path.startswith(ADMIN_PATH_PREFIX):
            sources: dict[str, list] = {"script-src": [NONCE], "img-src": ["blob:"]}
            has_draftail = not response.streaming and DRAFTAIL_SCRIPT_PATH in response.content
            if has_draftail or request.path.startswith(PREVIEW_PATH_PREFIXES):
                sources["style-src"] = [UNSAFE_INLINE]
            extend_content_security_policy(response, sources)
        return response


def nonce_attribute() -> str:
    """Return the current request's CSP nonce as an HTML attribute, or "" outside a request."""
    request = current_request.get()
    # `csp_nonce` is lazy and is falsy until it is first read, so it must be compared with None.
    nonce = getattr(request, "csp_nonce", None)
    return "" if nonce is None else format_html(' nonce="{}"', str(nonce))
