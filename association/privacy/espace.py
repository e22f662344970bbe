"""The « Mes données » pages of Mon espace, where people read and download their data or request erasure."""

from __future__ import annotations

from typing import TYPE_CHECKING

from allauth.account.decorators import reauthentication_required
from django import forms
from django.contrib import messages
from django.shortcuts import redirect
from django.urls import path
from django.utils.decorators import method_decorator
from django.views.generic import FormView, TemplateView, View

from association.people.espace.pages import PersonalAreaMixin
from association.people.rules import staff_ranks
from association.people.services import staff
from association.privacy.downloads import build_json_response
from association.privacy.models import ErasureRequest
from association.privacy.services import export, requests
from association.privacy.services.erasure import get_erasure_plan
from association.privacy.services.subjects import build_self_service_subject
from cms.core.errors import BusinessRuleError
from cms.core.refusals import shows_refusal_on_form
from cms.forms.views import ConcurrentEditsMixin
from cms.security.rate_limits import is_rate_limited, too_many_requests

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


#: Reauthentication keeps an unattended session from showing or downloading all of a person's data.
require_reauthentication = method_decorator(reauthentication_required, name="dispatch")
require_reauthentication_on_post = method_decorator(
    reauthentication_required(allow_get=True), name="dispatch"
)


class ErasureRequestForm(forms.Form):
    understood = forms.BooleanField(
        label="J’ai lu ce qui est supprimé et conservé : je demande l’effacement de mes données.",
        error_messages={"required": "Cochez la case pour demander l’effacement."},
    )


class PersonalDataPage(PersonalAreaMixin):
    """The base of the rate-limited pages that read the signed-in user's personal data."""

    def dispatch(self, request, *args, **kwargs):
        if request.user.is_authenticated and is_rate_limited(request, "read_own_data"):
            return too_many_requests(request)
        return super().dispatch(request, *args, **kwargs)

    @property
    def subject(self) -> Subject:
        return build_self_service_subject(self.request.user)


class DataOverviewView(PersonalDataPage, TemplateView):
    """The overview of the data held in each table, with its purpose and retention period."""

    title = "Mes données"
    template_name = "association/privacy/espace/overview.html"

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "tables": export.count_rows_by_table(self.subject),
            "waiting": requests.get_pending_erasure_request(self.request.user),
        }


@require_reauthentication
class FullDataView(PersonalDataPage, TemplateView):
    """The page that shows every value held about the user."""

    title = "Détail de mes données"
    template_name = "association/privacy/espace/full_data.html"

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {"sections": export.get_export_sections(self.subject)}


@require_reauthentication
class DataDownloadView(PersonalDataPage, View):
    """The download of the user's data as a JSON file."""

    def get(self, request, *args, **kwargs):
        return build_json_response(export.as_json(self.subject))


@require_reauthentication_on_post
class ErasureRequestView(PersonalDataPage, ConcurrentEditsMixin, FormView):
    """The erasure preview and request form, with the user's pending and past requests."""

    title = "Effacer mes données"
    template_name = "association/privacy/espace/erasure.html"
    form_class = ErasureRequestForm

    def get_context_data(self, **kwargs):
        user = self.request.user
        pending_request = requests.get_pending_erasure_request(user)
        is_staff = user.is_superuser or staff.get_user_rank(user) > staff_ranks.NOBODY
        return super().get_context_data(**kwargs) | {
            "waiting": pending_request,
            "answered": ErasureRequest.objects.filter(user=user).exclude(state=ErasureRequest.State.WAITING),
            "works_here": is_staff,
            "plan": get_erasure_plan(self.subject),
        }

    @shows_refusal_on_form
    def form_valid(self, form):
        erasure_request = requests.request_erasure(user=self.request.user)
        messages.success(
            self.request,
            f"Votre demande est enregistrée. Réponse au plus tard le {erasure_request.due_on:%d/%m/%Y}.",
        )
        return redirect("espace_erasure")


@require_reauthentication_on_post
class WithdrawErasureView(PersonalAreaMixin, View):
    """The withdrawal of the user's pending erasure request."""

    http_method_names = ["post"]

    def post(self, request, *args, **kwargs):
        pending_request = requests.get_pending_erasure_request(request.user)
        try:
            if pending_request is None:
                raise BusinessRuleError("Aucune demande n’est en attente.")
            requests.withdraw_request(request=pending_request, user=request.user)
        except BusinessRuleError as error:
            messages.error(request, str(error))
        else:
            messages.success(request, "Votre demande est retirée : rien n’est effacé.")
        return redirect("espace_erasure")


# These URLs are mounted under /espace/.

urlpatterns = [
    path("donnees/", DataOverviewView.as_view(), name="espace_data"),
    path("donnees/tout/", FullDataView.as_view(), name="espace_data_everything"),
    path("donnees/telecharger/", DataDownloadView.as_view(), name="espace_data_download"),
    path("donnees/effacement/", ErasureRequestView.as_view(), name="espace_erasure"),
    path("donnees/effacement/retirer/", WithdrawErasureView.as_view(), name="espace_erasure_withdraw"),
]
