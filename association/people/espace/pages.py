"""The base of every page of Mon espace: signed in, never cached, with the menu."""

from functools import wraps

from django.contrib import messages
from django.contrib.auth.mixins import LoginRequiredMixin
from django.db import transaction
from django.shortcuts import redirect
from django.utils.cache import add_never_cache_headers

from association.people.espace import registry
from association.people.models import Person


def person_of(user):
    """The person an account is linked to, or None."""
    return getattr(user, "person", None)


class SpacePage(LoginRequiredMixin):
    """A page of Mon espace; a subclass has a title and a template extending espace/base.html."""

    title = ""
    #: The page is about a record of the person's own: an account linked to nobody is sent home.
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
    def person(self):
        return person_of(self.request.user)

    def get_context_data(self, **kwargs):
        path = self.request.path
        entries = registry.entries_for(self.request)
        current = max((entry.url for entry in entries if path.startswith(entry.url)), key=len, default="")
        return super().get_context_data(**kwargs) | {
            "page_title": self.title,
            "person": self.person,
            "space_menu": [
                {"label": entry.label, "url": entry.url, "current": entry.url == current} for entry in entries
            ],
        }


def writes_own_record(method):
    """For the method of a page that changes the record itself: it runs only while the record is still that
    account's. Staff may detach the account, or erase the person, while a form is under way.

    Check long forms before: on SQLite nobody else writes meanwhile.
    """

    @wraps(method)
    @transaction.atomic
    def write(page, *args, **kwargs):
        if not Person.objects.select_for_update().filter(pk=page.person.pk, user=page.request.user):
            return redirect("espace_home")
        return method(page, *args, **kwargs)

    return write
