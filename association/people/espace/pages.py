"""The base classes of Mon espace views, and a decorator for those that change the user's own record."""

from collections.abc import Callable
from functools import wraps

from django.contrib import messages
from django.contrib.auth.mixins import LoginRequiredMixin
from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.cache import add_never_cache_headers
from django.utils.text import capfirst
from django.views.generic import FormView

from association.people.espace import registry
from association.people.models import Person, User
from cms.core.refusals import shows_refusal_on_form
from cms.forms.views import ConcurrentEditsMixin


def get_linked_person(user: User) -> Person | None:
    """Return the person linked to an account, or None."""
    return getattr(user, "person", None)


class PersonalAreaMixin(LoginRequiredMixin):
    """The mixin for Mon espace views: it requires sign-in, disables caching and adds the menu.

    A subclass sets `title` and uses a template that extends association/people/espace/base.html.
    """

    title = ""
    #: If true, an account without a linked Person is redirected to the home page of Mon espace.
    needs_person = False

    def dispatch(self, request, *args, **kwargs):
        if request.user.is_authenticated and self.needs_person and self.person is None:
            messages.warning(
                request,
                "Votre compte n’est pas encore relié à une fiche : confirmez votre adresse e-mail, "
                "ou écrivez au réseau.",
            )
            return redirect("espace_home")
        response = super().dispatch(request, *args, **kwargs)
        add_never_cache_headers(response)
        return response

    @property
    def person(self) -> Person | None:
        return get_linked_person(self.request.user)

    def get_context_data(self, **kwargs):
        navigation = registry.get_navigation(self.request)
        return super().get_context_data(**kwargs) | {
            "page_title": self.title,
            "person": self.person,
            "espace_menu": navigation.menu,
            "espace_tabs": navigation.tabs,
        }


class ServiceFormView(ConcurrentEditsMixin, FormView):
    """A form view that calls a service and shows its BusinessRuleError as a form error.

    A subclass defines `perform(data)`, which receives the cleaned data (the form itself is `self.form`),
    calls the service and may return another success message.
    """

    template_name = "association/people/espace/form.html"
    success_message = "Les modifications sont enregistrées."

    @shows_refusal_on_form
    def form_valid(self, form):
        self.form = form
        message = self.perform(form.cleaned_data)
        messages.success(self.request, capfirst(message or self.success_message))
        return super().form_valid(form)


def locks_own_person(method: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """Decorate a view method to run in a transaction, with the user's Person locked and still theirs.

    Staff may detach the account or erase the person during the request; the user is then redirected. Validate
    long forms before calling the method, because on SQLite the transaction blocks all other writes.
    """

    @wraps(method)
    @transaction.atomic
    def write(page, *args, **kwargs):
        if not Person.objects.select_for_update().filter(pk=page.person.pk, user=page.request.user):
            return redirect("espace_home")
        return method(page, *args, **kwargs)

    return write
