"""The screens that feed the trials: the register, the confirmation of new trials, and the names of sites."""

from __future__ import annotations

from typing import Any

from django.core.exceptions import PermissionDenied
from django.core.paginator import Page
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.functional import cached_property
from wagtail.admin import messages

from association.organisations.territory import department_codes
from care.models import DirectorySettings, Trial
from care.tasks import read_trial_register_now
from care.trials.backoffice.forms import ConfirmTrialsForm, MatchSitesForm, RegisterFileForm
from care.trials.facilities import get_names_to_match
from care.trials.services import refresh, sites, trials
from cms.backoffice.transitions import ActionView
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.site.pages.layout.pagination import paginate

SWITCH_PERMISSION = "care.change_directorysettings"
ROWS_PER_PAGE = 50


def get_directory_settings() -> DirectorySettings:
    """Return the settings without creating their row, since a GET never writes."""
    return DirectorySettings.objects.first() or DirectorySettings()


class RegisterView(ActionView):
    """The state of the weekly reading with its switch, and the upload of a file of the register."""

    label = "Registre ClinicalTrials.gov"
    button_label = "Charger le fichier"
    permission_required = "change"
    form_class = RegisterFileForm
    template_name = "care/trials/backoffice/register.html"

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        action = request.POST.get("action")
        if action not in ("on", "off", "read"):
            return super().post(request, *args, **kwargs)
        if action != "read" and not request.user.has_perm(SWITCH_PERMISSION):
            raise PermissionDenied
        try:
            if action != "read":
                refresh.switch_reading(is_on=action == "on", user=self.request.user)
            if action != "off" and refresh.request_reading():
                read_trial_register_now.enqueue()
        except BusinessRuleError as error:
            messages.error(request, str(error))
        return redirect(request.path)

    def perform(self, data: dict[str, Any]) -> None:
        result = refresh.load_file(content=data["file"].read(), user=self.request.user)
        self.success_message = f"fichier chargé : {result}."

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        settings = get_directory_settings()
        return super().get_context_data(**kwargs) | {
            "directory_settings": settings,
            "is_reading": refresh.is_reading(settings),
            "has_region": bool(department_codes()),
            "can_switch": self.request.user.has_perm(SWITCH_PERMISSION),
            "new_count": Trial.objects.to_confirm().count(),
        }


class PagedDecisionsView(ActionView):
    """Base view for a long list of small decisions, ROWS_PER_PAGE at a time.

    The list may have changed when the form comes back, so a submitted form is built from the rows it names.
    """

    permission_required = "change"

    def get_rows(self) -> Any:
        raise NotImplementedError

    @cached_property
    def page(self) -> Page:
        return paginate(self.get_rows(), self.request.GET.get("page"), ROWS_PER_PAGE)

    def get_posted_ids(self, prefix: str) -> list[int]:
        """Return the ids that end the names of the submitted fields."""
        suffixes = [name.removeprefix(prefix) for name in self.request.POST if name.startswith(prefix)]
        return [int(suffix) for suffix in suffixes if suffix.isdecimal() and len(suffix) < 10]

    def form_valid(self, form: Any) -> HttpResponse:
        """Stay on this screen while it has rows that the user has not seen."""
        has_more = self.page.paginator.num_pages > 1
        response = super().form_valid(form)
        if has_more and response.status_code == 302:
            return redirect(self.request.get_full_path())
        return response

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {"page_obj": self.page}


class ConfirmTrialsView(PagedDecisionsView):
    label = "Confirmer les nouveaux essais"
    button_label = "Enregistrer ces décisions"
    form_class = ConfirmTrialsForm
    template_name = "care/trials/backoffice/confirm.html"

    def get_rows(self) -> Any:
        return Trial.objects.to_confirm().defer("criteria", "search_text").prefetch_related("tumour_sites")

    def get_form_kwargs(self) -> dict[str, Any]:
        rows = self.page.object_list
        if self.request.method == "POST":
            rows = self.get_rows().filter(pk__in=self.get_posted_ids("decision_"))
        return super().get_form_kwargs() | {"trials": rows}

    def perform(self, data: dict[str, Any]) -> None:
        form: Any = self.form
        published = {pk: data[f"organs_{pk}"] for pk in form.get_trial_ids(form.PUBLISH)}
        hidden = form.get_trial_ids(form.HIDE)
        trials.confirm_trials(published=published, hidden=hidden, user=self.request.user)
        self.success_message = (
            f"{format_count(len(published), 'essai publié')}, {format_count(len(hidden), 'essai écarté')}."
        )


class MatchSitesView(PagedDecisionsView):
    label = "Reconnaître les centres"
    button_label = "Enregistrer ces établissements"
    form_class = MatchSitesForm
    template_name = "care/trials/backoffice/match.html"

    def get_rows(self) -> Any:
        return get_names_to_match()

    def get_form_kwargs(self) -> dict[str, Any]:
        names = self.page.object_list
        if self.request.method == "POST":
            posted_ids = self.get_posted_ids("facility_")
            names = [name for name in self.page.paginator.object_list if name.site.pk in posted_ids]
        return super().get_form_kwargs() | {"names": names}

    def perform(self, data: dict[str, Any]) -> None:
        form: Any = self.form
        facilities = form.get_facilities()
        sites.match_sites(facilities=facilities, user=self.request.user)
        self.success_message = f"{format_count(len(facilities), 'nom enregistré')}."
