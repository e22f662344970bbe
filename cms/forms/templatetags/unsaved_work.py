"""The tag with which the base templates load the script that keeps unsaved work."""

from typing import Any

from django import template
from django.template import Context

from cms.security.token_urls import is_token_path

register = template.Library()


@register.inclusion_tag("cms/forms/unsaved_work.html", takes_context=True)
def keep_unsaved_work(context: Context) -> dict[str, Any]:
    """Load the script at the end of a page that has a form, except on the pages of passwords and codes."""
    request: Any = context.get("request")
    # Django sets this key when a page uses a CSRF token.
    has_form = request is not None and "CSRF_COOKIE_NEEDS_UPDATE" in request.META
    if not has_form or request.path.startswith("/compte/") or getattr(request, "is_preview", False):
        return {}
    needs_account = request.user.is_authenticated and not is_token_path(request.path)
    return {
        "has_form": True,
        "account": str(request.user.pk) if needs_account else "",
        "needs_recent_sign_in": getattr(request, "needs_recent_sign_in", False),
        "is_shown_again": request.method == "POST",
    }
