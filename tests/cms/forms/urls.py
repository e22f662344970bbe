"""A new form in each shared view, which asks for nothing, for the tests of what every form gets."""

from django import forms
from django.urls import path

from association.organisations.models import Organisation
from association.people.espace.pages import PersonalAreaMixin, ServiceFormView
from cms import urls
from cms.backoffice.transitions import ActionView
from cms.core.errors import BusinessRuleError


class NewForm(forms.Form):
    city = forms.CharField(label="Ville")
    street = forms.FileField(label="Rue", required=False, max_length=20)


class NewFormMixin:
    form_class = NewForm

    def get_initial(self):
        return {"city": Organisation.objects.get().city}

    def perform(self, data):
        if data["city"] == "Refusée":
            raise BusinessRuleError("Cette ville est refusée.")
        file = data["street"]
        street = f"{file.name} {file.read().decode()}" if file else ""
        Organisation.objects.update(city=data["city"], street=street)


class NewActionView(NewFormMixin, ActionView):
    label = "Déménager"
    model = Organisation
    index_url_name = "organisation:index"


class NewEspaceView(NewFormMixin, PersonalAreaMixin, ServiceFormView):
    title = "Déménager"
    success_url = "/espace/"


urlpatterns = [
    path("admin/nouveau/", NewActionView.as_view()),
    path("espace/nouveau/", NewEspaceView.as_view()),
    *urls.urlpatterns,
]
