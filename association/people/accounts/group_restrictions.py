"""A 403 response for signed-in users who request a page or file restricted to another group."""

from http import HTTPStatus

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponseBase
from django.utils.deprecation import MiddlewareMixin


class GroupRestrictionMiddleware(MiddlewareMixin):
    """Middleware that replaces Wagtail's redirect to sign-in, which would loop for a signed-in user."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        is_login_redirect = (
            getattr(request, "is_outside_group", False) and response.status_code == HTTPStatus.FOUND
        )
        if is_login_redirect and request.user.is_authenticated:
            raise PermissionDenied
        return response
