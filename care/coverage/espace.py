"""The Mon espace page where a member submits a need and follows the network's answer."""

from django import forms
from django.contrib import messages
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect
from django.urls import path
from django.views.generic import FormView

from association.people.espace.pages import PersonalAreaMixin
from care.boards.querysets import get_managed_organisation_ids
from care.coverage.services import get_requesting_organisations, needs_followed_by, submit_need, withdraw_need
from care.models import DccDeployment, RegionalNeed
from cms.core.primary_keys import parse_pk
from cms.forms.views import ConcurrentEditsMixin
from cms.security.rate_limits import is_rate_limited, too_many_requests


class RegionalNeedForm(forms.ModelForm):
    class Meta:
        model = RegionalNeed
        fields = ["organisation", "topic", "title", "description"]
        labels = {"organisation": "Établissement"}
        widgets = {"description": forms.Textarea({"rows": 4})}

    def __init__(self, *args, organisations, **kwargs):
        super().__init__(*args, **kwargs)
        field = self.fields["organisation"]
        field.queryset = organisations
        field.required = True
        field.empty_label = None


class RegionalNeedView(PersonalAreaMixin, ConcurrentEditsMixin, FormView):
    title = "Demandes au réseau"
    template_name = "care/coverage/espace/need.html"
    form_class = RegionalNeedForm

    def get_form_kwargs(self):
        organisations = get_requesting_organisations(self.request.user)
        if not organisations.exists():
            raise Http404
        return super().get_form_kwargs() | {"organisations": organisations}

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        organisations = get_managed_organisation_ids(self.request.user)
        return context | {
            "needs": needs_followed_by(self.request.user),
            "deployments": DccDeployment.objects.filter(organisation__in=organisations).select_related(
                "organisation"
            ),
        }

    def post(self, request):
        if "retirer" not in request.POST:
            return super().post(request)
        needs = needs_followed_by(request.user)
        withdraw_need(need=get_object_or_404(needs, pk=parse_pk(request.POST["retirer"])), user=request.user)
        return redirect(request.path)

    def get_success_url(self):
        return self.request.path

    def form_valid(self, form):
        if is_rate_limited(self.request, "regional_need"):
            return too_many_requests(self.request)
        submit_need(user=self.request.user, **form.cleaned_data)
        messages.success(
            self.request, "Votre demande est transmise au réseau. Vous recevrez sa réponse par e-mail."
        )
        return super().form_valid(form)


urlpatterns = [path("", RegionalNeedView.as_view(), name="espace_need")]
