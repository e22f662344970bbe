"""The « Demander l’adhésion » pages: organisation search, application form, and tracking by link."""

from __future__ import annotations

from django.db.models import QuerySet
from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.generic import TemplateView

from association.membership.joining.public.forms import ApplicationCorrectionForm, NewApplicationForm
from association.membership.joining.rules.applications import (
    SIGNING_STEP_LABEL,
    ApplicationAction,
    get_application_steps,
    is_action_allowed,
)
from association.membership.joining.services import applications
from association.membership.joining.services.applications import ApplicationLink
from association.membership.joining.services.signing import get_required_texts, get_unsigned_texts
from association.membership.models import Application
from association.organisations.models import Organisation
from cms.core.cleaners import compact_number, normalize_text
from cms.core.errors import BusinessRuleError
from cms.core.unlisted_pages import forbid_caching_and_indexing
from cms.links.views import PersonalLinkMixin
from cms.security.rate_limits import get_ip_key, is_rate_limited, too_many_requests

MAX_SEARCH_RESULTS = 15
PREFILLED_FIELDS = ("type", "finess", "siret", "street", "address_extra", "postcode", "city")


def get_searchable_organisations() -> QuerySet[Organisation]:
    """Return the organisations that anyone may search for: open legal entities with a FINESS number.

    Members and non-members are treated alike, so the results do not reveal who has applied.
    """
    legal_entities = Organisation.objects.filter(finess__isnull=False, parent=None, closed_on=None)
    return legal_entities.exclude(finess="").select_related("type").defer("notes")


class JoiningPage(TemplateView):
    """The base view for public pages that must be neither cached nor indexed."""

    title = ""

    def dispatch(self, request, *args, **kwargs):
        return forbid_caching_and_indexing(super().dispatch(request, *args, **kwargs))

    def get_context_data(self, **kwargs):
        return {"title": self.title, **super().get_context_data(**kwargs)}

    def render_form(self, **context: object) -> HttpResponse:
        return self.render_to_response(self.get_context_data(**context))


class StartApplicationView(TemplateView):
    """The first page, where applicants search for their organisation by name, FINESS or SIRET number."""

    template_name = "association/membership/joining/start.html"

    def get(self, request, *args, **kwargs):
        query = normalize_text(request.GET.get("q", ""))[:100]
        if query and is_rate_limited(request, "organisation_search", key=get_ip_key(request)):
            return too_many_requests(request)
        results = list(self.search(query)[:MAX_SEARCH_RESULTS]) if query else []
        return self.render_to_response(
            self.get_context_data(
                query=query, results=results, texts=get_required_texts(), title="Demander l’adhésion"
            )
        )

    @staticmethod
    def search(query: str) -> QuerySet[Organisation]:
        number = compact_number(query)
        if number.isalnum() and len(number) in (9, 14) and any(character.isdigit() for character in number):
            field = "finess" if len(number) == 9 else "siret"
            return get_searchable_organisations().filter(**{field: number})
        return get_searchable_organisations().matching(query).order_by("search_text", "pk")


class SubmitApplicationView(JoiningPage):
    template_name = "association/membership/joining/apply.html"
    title = "Votre demande d’adhésion"

    def get_context_data(self, **kwargs):
        if "form" not in kwargs:
            kwargs["form"] = NewApplicationForm(initial=self.get_initial_values())
        return super().get_context_data(texts=get_required_texts(), **kwargs)

    def get_initial_values(self) -> dict[str, object]:
        """Return the form's initial values, from the public data of the organisation chosen in the search."""
        chosen = self.find_organisation(self.request.GET.get("organisation", ""))
        if chosen is None:
            return {"joining": Application.Joining.DIRECT}
        public = {name: getattr(chosen, name) for name in PREFILLED_FIELDS}
        return {
            "name": str(chosen),
            "organisation": chosen.pk,
            "joining": Application.Joining.DIRECT,
        } | public

    @staticmethod
    def find_organisation(key: str) -> Organisation | None:
        if key.isdecimal() and len(key) < 10:
            return get_searchable_organisations().filter(pk=key).first()
        return None

    def post(self, request):
        form = NewApplicationForm(request.POST)
        if form.is_honeypot_filled:
            return redirect("apply_sent")
        if is_rate_limited(request, "public_form", key=get_ip_key(request)):
            return too_many_requests(request)
        if not form.is_valid():
            return self.render_form(form=form)
        try:
            applications.apply_online(
                values=form.cleaned_data,
                texts=get_required_texts(),
                organisation=self.find_organisation(form.cleaned_data["organisation"]),
                is_visitors_first=not is_rate_limited(request, "first_application", key=get_ip_key(request)),
            )
        except BusinessRuleError as error:
            form.add_error(None, str(error))
            return self.render_form(form=form)
        return redirect("apply_sent")


class ApplicationSentView(JoiningPage):
    template_name = "association/membership/joining/sent.html"
    title = "Consultez votre messagerie"


class ApplicationLinkView(PersonalLinkMixin, JoiningPage):
    """The base view for the pages that an application's e-mailed link opens."""

    link_class = ApplicationLink
    target_name = "application"
    invalid_link_template = "association/membership/joining/invalid_link.html"


class TrackApplicationView(ApplicationLinkView):
    template_name = "association/membership/joining/follow.html"
    title = "Suivre votre demande d’adhésion"

    def get_context_data(self, **kwargs):
        application = self.application
        membership = application.membership
        signed = membership is not None and not get_unsigned_texts(membership)
        status = membership.status if membership else None
        steps = get_application_steps(application.state, status, signed=signed)
        if not get_required_texts():
            steps = [step for step in steps if step.label != SIGNING_STEP_LABEL]
        return super().get_context_data(
            application=application,
            membership=membership,
            steps=steps,
            may={action.value: is_action_allowed(application.state, action) for action in ApplicationAction},
            refused_by_board=status == "refused",
            error="",
            **kwargs,
        )


class ApplicationLinkActionView(TrackApplicationView):
    """The base view for a button of the tracking page. It calls `service` on POST and redirects back."""

    http_method_names = ["post"]
    service = None

    def post(self, request, token):
        try:
            type(self).service(application=self.application)
        except BusinessRuleError as error:
            return self.render_to_response(self.get_context_data() | {"error": str(error)})
        return redirect("follow_application", token=token)


class ConfirmApplicationView(ApplicationLinkActionView):
    service = staticmethod(applications.confirm)


class WithdrawApplicationView(ApplicationLinkActionView):
    service = staticmethod(applications.withdraw)


class CorrectApplicationView(ApplicationLinkView):
    template_name = "association/membership/joining/correct.html"
    title = "Corriger votre demande"

    def get(self, request, token):
        if not is_action_allowed(self.application.state, ApplicationAction.CORRECT):
            return redirect("follow_application", token=token)
        return self.render_form(form=ApplicationCorrectionForm(instance=self.application))

    def get_context_data(self, **kwargs):
        return super().get_context_data(application=self.application, error="", **kwargs)

    def post(self, request, token):
        form = ApplicationCorrectionForm(request.POST)
        if not form.is_valid():
            return self.render_form(form=form)
        try:
            applications.correct(application=self.application, values=form.cleaned_data)
        except BusinessRuleError as error:
            return self.render_to_response(self.get_context_data(form=form) | {"error": str(error)})
        return redirect("follow_application", token=token)
