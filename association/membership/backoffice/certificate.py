"""The download of a membership certificate, from a member's page or after choosing the member."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django import forms
from django.db.models import Model
from django.http import HttpResponse
from django.urls import reverse
from wagtail.admin.widgets.button import Button

from association.membership import documents
from association.membership.models import Membership
from association.membership.rules.lifecycle import Status
from association.membership.services.certificates import issue_certificate
from association.organisations.models import Organisation
from cms.backoffice import detail_buttons
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.transitions import ActionView
from cms.core.primary_keys import parse_pk

if TYPE_CHECKING:
    from association.people.models import User


class CertificateForm(forms.Form):
    organisation = forms.ModelChoiceField(
        label="Adhérent",
        queryset=Organisation.objects.none(),
        error_messages={"invalid_choice": "Cette organisation n’a pas d’adhésion active aujourd’hui."},
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["organisation"].queryset = Organisation.objects.members()  # type: ignore[attr-defined]


class CertificateView(ActionView):
    """The form that downloads a certificate. With `?organisation=`, it is filled in."""

    model = Membership
    label = "Attestation d’adhésion"
    template_name = "association/membership/backoffice/certificate.html"
    permission_required = "change"
    form_class = CertificateForm
    consequences = [
        "L’attestation indique depuis quand l’organisation est membre, et son collège.",
        "Elle ne mentionne la cotisation de l’année que si celle-ci est entièrement payée.",
        "Les représentants peuvent aussi la télécharger dans Mon espace.",
    ]

    def get_initial(self) -> dict[str, Any]:
        return {"organisation": parse_pk(self.request.GET.get("organisation"))}

    def form_valid(self, form: forms.Form) -> HttpResponse:
        pdf = issue_certificate(organisation=form.cleaned_data["organisation"])
        return generated_file_response(pdf, documents.CERTIFICATE_FILENAME)


@detail_buttons.register
def get_certificate_buttons(record: Model, user: User) -> list[Button]:
    can_download = user.has_perm("membership.change_membership")
    if not (can_download and isinstance(record, Membership) and record.status == Status.ACTIVE):
        return []
    url = reverse("membership:certificate", query={"organisation": record.organisation_id})
    return [Button(f"{CertificateView.label} (PDF)", url=url, icon_name="download", priority=10)]
