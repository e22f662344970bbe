"""The filters of public pages and reports, whose value must be one of their choices.

Ignoring an unknown value would show every row as if it matched. `UnknownChoiceMiddleware` answers instead
with a page that says why there is no result.
"""

from collections.abc import Callable, Iterable

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.deprecation import MiddlewareMixin


class UnknownChoiceError(Exception):
    """A filter whose value is not one of its choices. The message is in French and is shown to the user."""


def format_unknown_choice(label: str) -> str:
    return f"Le filtre « {label} » demande une valeur qui n’existe pas, ou qui n’est plus proposée."


def get_chosen[Choice](
    label: str, value: str | None, choices: Iterable[Choice], key: Callable[[Choice], str] = str
) -> Choice | None:
    """Return the choice whose key is the value of a query parameter, or None if the parameter is empty.

    Raises:
        UnknownChoiceError: No choice has this key. The message names the filter by its `label`.
    """
    if not value:
        return None
    for choice in choices:
        if key(choice) == value:
            return choice
    raise UnknownChoiceError(format_unknown_choice(label))


class UnknownChoiceMiddleware(MiddlewareMixin):
    """Middleware that answers a failed filter with a 404 page, for a list as for its map, feed or file."""

    def process_exception(self, request: HttpRequest, error: Exception) -> HttpResponse | None:
        if not isinstance(error, UnknownChoiceError):
            return None
        return render(request, "cms/core/unknown_choice.html", {"reason": str(error)}, status=404)
