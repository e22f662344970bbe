"""The search for anybody on file: from the privacy screens and, without a record, from the global search."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.text import capfirst
from django.views.generic import FormView
from wagtail.admin.views.generic import WagtailAdminTemplateMixin

from association.people.models import Person, User
from association.privacy.models import ErasureRequest
from association.privacy.services.identities import Occurrence, search_without_record
from cms.backoffice.global_search import MAX_QUERY_LENGTH, MIN_QUERY_LENGTH, Result, Source
from cms.backoffice.search import EMAIL_SEARCH_FIELD, search_words
from cms.backoffice.views.base import PermissionCheckedMixin

DISCLOSE_PERMISSION = "privacy.disclose_erasurerequest"
PERSON_SOURCE = "personne"
ACCOUNT_SOURCE = "compte"
#: The limit for each kind of result.
MAX_RESULTS = 30


def get_extract_url(found: Person | User | Occurrence) -> str:
    """Return the URL of « Tout ce que nous savons », which names a row and never a name or an address."""
    if isinstance(found, Occurrence):
        source = found.source
    else:
        source = PERSON_SOURCE if isinstance(found, Person) else ACCOUNT_SOURCE
    return reverse("privacy_extract", args=[source, found.pk])


def describe_occurrences(occurrences: list[Occurrence]) -> Result:
    """Return the line of somebody who has no record: their address, and the tables that name them."""
    first = occurrences[0]
    tables = [str(capfirst(found.policy.model_class._meta.verbose_name)) for found in occurrences]
    details = [first.identity.email] if first.identity.name and first.identity.email else []
    return Result(str(first.identity), get_extract_url(first), [*details, *dict.fromkeys(tables)])


def search_without_person(text: str) -> list[Result]:
    """Return the accounts that have no record, then the people who have neither."""
    accounts = search_words(User.objects.filter(person=None), ["first_name", "last_name", "email"], text)
    results = [
        Result(str(account), get_extract_url(account), [account.email, "Compte sans fiche"])
        for account in accounts.order_by("last_name", "pk")
    ]
    return results + [describe_occurrences(found) for found in search_without_record(text)]


@dataclass
class WithoutRecordSource(Source):
    """The people on file whom the list of « Personnes » does not have."""

    is_allowed: bool

    def search(self, text: str) -> list[Result]:
        return search_without_person(text) if self.is_allowed else []

    def get_results(self, matches: Any, text: str, limit: int) -> list[Result]:
        return matches[:limit]

    def get_texts(self) -> Iterator[str]:
        return iter(())


def build_search_source(request: HttpRequest) -> WithoutRecordSource:
    is_allowed = request.user.has_perm(DISCLOSE_PERMISSION)
    return WithoutRecordSource("sans-fiche", "Personnes sans fiche", "user", 26, is_allowed)


class RequesterSearchForm(forms.Form):
    text = forms.CharField(
        label="Nom ou adresse e-mail",
        min_length=MIN_QUERY_LENGTH,
        max_length=MAX_QUERY_LENGTH,
        widget=forms.TextInput(attrs={"autocomplete": "off", "autofocus": True}),
    )


class RequesterSearchView(PermissionCheckedMixin, WagtailAdminTemplateMixin, FormView):
    """The search is posted, so that the name stays out of the browser's history."""

    model = ErasureRequest
    permission_required = "disclose"
    form_class = RequesterSearchForm
    header_icon = "search"
    page_title = "Retrouver une personne"
    template_name = "association/privacy/backoffice/search.html"

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        return [*self.breadcrumbs_items, {"url": "", "label": self.page_title}]

    def form_valid(self, form: RequesterSearchForm) -> HttpResponse:
        text = form.cleaned_data["text"]
        people = search_words(Person.objects.not_erased(), ["search_text", EMAIL_SEARCH_FIELD], text)
        with_record = [
            Result(str(person), get_extract_url(person), [person.preferred_email or "Sans adresse", "Fiche"])
            for person in people.prefetch_related("emails")[: MAX_RESULTS + 1]
        ]
        others = search_without_person(text)
        context = {
            "is_searching": True,
            "results": with_record[:MAX_RESULTS] + others[:MAX_RESULTS],
            "has_more": max(len(with_record), len(others)) > MAX_RESULTS,
        }
        return self.render_to_response(self.get_context_data(form=form, **context))
