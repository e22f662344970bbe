"""The page on which an officer gives the details that the préfecture asks for, without an account."""

from typing import Any

from django import forms
from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.generic import FormView

from association.governance.models import OfficerDetails
from association.governance.prefecture.officer_list import DETAIL_FIELDS
from association.governance.prefecture.services import OfficerDetailsLink, save_officer_details
from association.people.models import Person
from cms.links.views import PersonalLinkMixin


class OwnDetailsForm(forms.Form):
    profession = forms.CharField(
        label="Profession", max_length=120, help_text="À la retraite, indiquez « retraité » ou « retraitée »."
    )
    nationality = forms.CharField(label="Nationalité", max_length=60)
    home_address = forms.CharField(
        label="Adresse de votre domicile", max_length=250, help_text="Numéro, rue, code postal et commune."
    )


class OwnDetailsView(PersonalLinkMixin, FormView):
    """The form never shows what is stored, so that a forwarded e-mail does not reveal a home address."""

    link_class = OfficerDetailsLink
    target_name = "person"
    form_class = OwnDetailsForm
    template_name = "association/governance/prefecture/officer_details.html"
    invalid_link_template = "association/governance/prefecture/invalid_link.html"
    person: Person

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        stored = OfficerDetails.objects.filter(person=self.person).values_list(*DETAIL_FIELDS).first()
        is_complete = stored is not None and all(stored)
        return super().get_context_data(person=self.person, is_complete=is_complete, **kwargs)

    def form_valid(self, form: OwnDetailsForm) -> HttpResponse:
        user = self.request.user if self.request.user.is_authenticated else None
        save_officer_details(person=self.person, user=user, **form.cleaned_data)
        return redirect(self.request.path)
