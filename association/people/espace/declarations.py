"""The Mon espace pages where people declare their interests and see who read their declarations."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.views.generic import TemplateView

from association.people.declaration_link_views import DeclarationFormView
from association.people.espace.pages import PersonalAreaMixin, locks_own_person
from association.people.interest_link_forms import (
    build_link_formset,
)
from association.people.models import InterestDeclaration, Person
from association.people.rules.declarations import get_declaration_status
from association.people.services.declarations import (
    LINK_FIELDS,
    declare_interests,
    get_latest_declaration,
    get_own_declarations,
)
from cms.core.dated import today
from cms.security.rate_limits import is_rate_limited, too_many_requests

if TYPE_CHECKING:
    from django.forms import BaseFormSet


MAX_DECLARATIONS_SHOWN = 50
STATUS_MESSAGES = {
    "missing": "Vous n’avez pas encore déclaré vos liens d’intérêts, ou leur absence.",
    "expired": "Votre déclaration n’est plus valable.",
    "expiring": "Votre déclaration expire bientôt.",
}


def get_person_declaration_status(person: Person) -> str:
    declaration = get_latest_declaration(person)
    if declaration is None:
        return get_declaration_status(None, None, today())
    return get_declaration_status(declaration.declared_on, declaration.valid_until, today())


class DeclarationListView(PersonalAreaMixin, TemplateView):
    title = "Mes liens d’intérêts"
    template_name = "association/people/espace/declarations.html"
    needs_person = True

    def get_context_data(self, **kwargs):
        declarations = self.person.declarations.prefetch_related("links", "accesses__reader")
        return super().get_context_data(**kwargs) | {
            "readable": set(get_own_declarations(self.request.user).values_list("pk", flat=True)),
            "declarations": declarations[:MAX_DECLARATIONS_SHOWN],
            "shown": MAX_DECLARATIONS_SHOWN,
            "status": get_person_declaration_status(self.person),
            "today": today(),
        }


class DeclarationDetailView(PersonalAreaMixin, TemplateView):
    """The detail page of one of the user's own declarations, with its access log."""

    title = "Ma déclaration d’intérêts"
    template_name = "association/people/espace/declaration.html"
    needs_person = True

    def get_context_data(self, **kwargs):
        declarations = get_own_declarations(self.request.user).prefetch_related("links", "accesses__reader")
        return super().get_context_data(**kwargs) | {
            "declaration": get_object_or_404(declarations, pk=self.kwargs["pk"]),
            "today": today(),
        }


class DeclareInterestsView(PersonalAreaMixin, DeclarationFormView):
    """The form for a new declaration, pre-filled with the links of the latest one."""

    title = "Déclarer mes liens d’intérêts"
    needs_person = True
    template_name = "association/people/espace/declare.html"

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        return {"links": self.initial_links(), "nothing": False, "error": ""} | context | kwargs

    def initial_links(self) -> BaseFormSet:
        latest = get_own_declarations(self.request.user).first()
        rows = list(latest.links.values(*LINK_FIELDS)) if latest else []
        # Links that ended more than five years ago need not be declared.
        limit = today() - timedelta(days=5 * 365)
        rows = [row for row in rows if row["end_on"] is None or row["end_on"] >= limit]
        return build_link_formset(rows)

    @locks_own_person
    def submit(self, *, nothing_to_declare: bool, links: list[dict[str, Any]]) -> HttpResponse:
        if is_rate_limited(self.request, "own_interest_declaration"):
            return too_many_requests(self.request)
        declare_interests(
            person=self.person,
            nothing_to_declare=nothing_to_declare,
            links=links,
            source=InterestDeclaration.Source.SPACE,
            user=self.request.user,
        )
        messages.success(self.request, "Votre déclaration est enregistrée pour un an.")
        return redirect("espace_declarations")
