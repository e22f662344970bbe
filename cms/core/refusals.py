"""How a view shows the BusinessRuleError of a service: as an error of its form, or as a message."""

from collections.abc import Callable
from functools import wraps
from typing import Any

from django.contrib import messages
from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse

from cms.core.errors import BusinessRuleError


def shows_refusal_on_form(form_valid: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """Decorate the `form_valid()` of a view, so that a BusinessRuleError becomes an error of the form."""

    @wraps(form_valid)
    def wrapper(view: Any, form: BaseForm) -> HttpResponse:
        try:
            return form_valid(view, form)
        except BusinessRuleError as error:
            form.add_error(None, str(error))
            return view.form_invalid(form)

    return wrapper


def perform_and_report(request: HttpRequest, perform: Callable[[], object], success_message: str) -> None:
    """Call a function, and show the success message or its BusinessRuleError."""
    try:
        perform()
    except BusinessRuleError as error:
        messages.error(request, str(error))
    else:
        messages.success(request, success_message)
