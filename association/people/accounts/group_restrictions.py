"""Pages and files that editors keep for a group: they open as a role does, with the second factor."""

from http import HTTPStatus

from django.core.exceptions import PermissionDenied
from django.utils.deprecation import MiddlewareMixin

from association.people.accounts.middleware import role_opens


def ask_for_second_factor(restriction):
    """restriction: the class of Wagtail's that those of pages and of collections inherit from."""
    accept = restriction.accept_request

    def accept_request(one, request):
        if one.restriction_type != one.GROUPS:
            return accept(one, request)
        request.is_outside_group = not (accept(one, request) and role_opens(request))
        return not request.is_outside_group

    restriction.accept_request = accept_request


class OutsideGroupMiddleware(MiddlewareMixin):
    """Refuses who is signed in already: Wagtail would send them to sign in, and back, for ever."""

    def process_response(self, request, response):
        sent_away = getattr(request, "is_outside_group", False) and response.status_code == HTTPStatus.FOUND
        if sent_away and request.user.is_authenticated:
            raise PermissionDenied
        return response
