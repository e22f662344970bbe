"""The views in which a person declares their interests, in particular through a personal link."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.generic import TemplateView

from association.people.interest_link_forms import (
    bind_link_formset,
    bind_with_extra_link,
    build_link_formset,
    read_links,
)
from association.people.models import InterestDeclaration
from association.people.services.declaration_requests import DeclarationLink
from association.people.services.declarations import declare_interests
from cms.core.errors import BusinessRuleError
from cms.links.views import PersonalLinkMixin
from cms.security.rate_limits import is_rate_limited, too_many_requests

if TYPE_CHECKING:
    from django.forms import BaseFormSet


class DeclarationFormView(TemplateView):
    """The base view on which people declare their own interests. A GET request records nothing.

    A subclass defines `submit(nothing_to_declare=, links=)`, which saves the declaration and returns the
    response, or raises BusinessRuleError.
    """

    def post(self, request, *args, **kwargs):
        nothing = request.POST.get("nothing") == "on"
        if "add" in request.POST:
            return self.render_form(bind_with_extra_link(request.POST), nothing)
        formset = bind_link_formset(request.POST)
        links = read_links(formset, nothing)
        if links is None:
            return self.render_form(formset, nothing)
        try:
            return self.submit(nothing_to_declare=nothing, links=links)
        except BusinessRuleError as error:
            return self.render_form(formset, nothing, str(error))

    def render_form(self, links: BaseFormSet, nothing: bool, error: str = "") -> HttpResponse:
        """Render the form again with the submitted values."""
        return self.render_to_response(self.get_context_data(links=links, nothing=nothing, error=error))


class BaseDeclarationLinkView(PersonalLinkMixin, DeclarationFormView):
    """The base view for declaring interests through a personal link.

    A subclass defines `url_name`, the name of its URL pattern, and `declare(nothing_to_declare=, links=)`,
    which saves the declaration and may raise BusinessRuleError.
    """

    def submit(self, *, nothing_to_declare: bool, links: list[dict]) -> HttpResponse:
        if is_rate_limited(self.request, "interest_declaration", key=self.kwargs["token"]):
            return too_many_requests(self.request)
        self.declare(nothing_to_declare=nothing_to_declare, links=links)
        return redirect(self.url_name, token=self.kwargs["token"])


class RequestedDeclarationView(BaseDeclarationLinkView):
    """The form for a declaration that the network requested. It never shows earlier declarations."""

    url_name = "requested_declaration"
    template_name = "association/people/declaration_request.html"
    link_class = DeclarationLink
    target_name = "person"
    invalid_link_template = "association/people/declaration_request_expired.html"

    def get_context_data(self, **kwargs):
        defaults = {"links": build_link_formset(), "nothing": False, "error": ""}
        link_context = {"person": self.person, "made": self.personal_link.get_declaration()}
        return defaults | super().get_context_data(**kwargs) | link_context | kwargs

    def declare(self, *, nothing_to_declare: bool, links: list[dict]) -> None:
        if self.personal_link.get_declaration():  # A forwarded link must not replace a declaration.
            raise BusinessRuleError("Une déclaration est déjà enregistrée : ce lien ne la remplace pas.")
        declare_interests(
            person=self.person,
            nothing_to_declare=nothing_to_declare,
            links=links,
            source=InterestDeclaration.Source.LINK,
            declarant_email_hash=self.personal_link.data,
        )
