"""« Ce qui nous manque »: a member asks for video equipment, or for something its patients lack."""

from django import forms
from django.contrib import messages
from django.db.models import Q
from django.http import Http404
from django.urls import path
from django.views.generic import FormView

from association.organisations.models import Organisation
from association.people.espace.pages import SpacePage
from care.boards.querysets import organisations_kept_by
from care.coverage.services import tell_need
from care.models import RegionalNeed, TumorBoard
from cms.pages.rate_limits import HOUR, is_over_limit_for, too_many_requests


class NeedForm(forms.ModelForm):
    class Meta:
        model = RegionalNeed
        fields = ["organisation", "topic", "title", "description"]
        labels = {"organisation": "Pour"}
        widgets = {"description": forms.Textarea({"rows": 4})}

    def __init__(self, *args, organisations, **kwargs):
        super().__init__(*args, **kwargs)
        field = self.fields["organisation"]
        field.queryset, field.required, field.empty_label = organisations, True, None


class NeedView(SpacePage, FormView):
    title = "Ce qui nous manque"
    template_name = "care/espace/need.html"
    form_class = NeedForm

    def get_form_kwargs(self):
        user = self.request.user
        coordinated = TumorBoard.objects.filter(coordinator__user=user, coordinator__gone_on=None)
        self.mine = Organisation.objects.filter(
            Q(pk__in=[row["pk"] for row in organisations_kept_by(user)])
            | Q(pk__in=coordinated.values("organisation"))
        )
        if not self.mine.exists():
            raise Http404
        return super().get_form_kwargs() | {"organisations": self.mine}

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        return context | {"needs": RegionalNeed.objects.filter(organisation__in=self.mine)}

    def get_success_url(self):
        return self.request.path

    def form_valid(self, form):
        if is_over_limit_for(str(self.request.user.pk), "regional_need", limit=10, seconds=HOUR):
            return too_many_requests(self.request)
        tell_need(**form.cleaned_data)
        messages.success(self.request, "C’est inscrit au registre des besoins du réseau.")
        return super().form_valid(form)


urlpatterns = [path("", NeedView.as_view(), name="espace_need")]
