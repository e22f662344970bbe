"""The views with which an open form outlives its sign-in (static/cms/forms/unsaved-work.js)."""

from typing import Any

from django.contrib.auth.mixins import LoginRequiredMixin
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.middleware.csrf import get_token
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe
from django.views.generic import TemplateView

from association.people.accounts.middleware import (
    get_reauthentication_redirect,
)
from cms.patches.allauth_internals import is_reauthentication_required


@never_cache
@require_safe
def session_status(request: HttpRequest) -> JsonResponse:
    """Tell a page who is signed in now, and give it a valid CSRF token. Other sites cannot read this."""
    status = {"account": "", "is_recent": False, "csrf_token": get_token(request)}
    if request.user.is_authenticated:
        status["account"] = str(request.user.pk)
        status["is_recent"] = not is_reauthentication_required(request, app="")
    return JsonResponse(status)


class SessionRenewedView(LoginRequiredMixin, TemplateView):
    """The page that ends a sign-in in a second tab, and sends the person back to their form."""

    template_name = "association/people/accounts/session_renewed.html"

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """With `?identite`, first ask for the recent proof of identity that the form requires."""
        if "identite" in request.GET and (redirect := get_reauthentication_redirect(request)):
            return redirect
        return super().get(request, *args, **kwargs)
