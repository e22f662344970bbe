"""The « Transmettre » action, and the detail page section that lists past forwardings."""

from django import forms
from django.db.models import Model

from cms.backoffice.fields import DatePickerField
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import TableSection
from cms.core.dated import today
from cms.core.french import french_date
from observatory.forwarding.services import check_can_forward, forward
from observatory.models import Forwarding
from observatory.texts import make_patient_free_text_field


class ForwardToAuthorityForm(forms.Form):
    authority = forms.ChoiceField(label="À", choices=Forwarding.Authority, widget=forms.RadioSelect)
    address = forms.EmailField(
        label="Adresse e-mail",
        max_length=254,
        required=False,
        help_text="Laissez vide si vous avez déjà téléphoné ou écrit : la transmission sera enregistrée "
        "sans envoi d’e-mail.",
    )
    on = DatePickerField("Date", initial=today)
    text = make_patient_free_text_field("Message", 2000, rows=9)

    def clean(self):
        on = self.cleaned_data.get("on")
        if on and (on > today() or (self.cleaned_data.get("address") and on != today())):
            self.add_error(
                "on",
                "Indiquez la date du jour pour un envoi par e-mail. Sinon, la date ne peut pas être dans "
                "le futur.",
            )


class ForwardToAuthorityView(TransitionView):
    """Base view that forwards a record to an authority. Subclasses define `subject` and `proposed_text()`."""

    slug = "transmettre"
    label = "Transmettre à l’ARS ou à l’INCa"
    icon = "mail"
    button_label = "Transmettre"
    form_class = ForwardToAuthorityForm
    service = staticmethod(forward)
    guard = staticmethod(check_can_forward)
    success_message = "la transmission est enregistrée."
    consequences = [
        "Si vous indiquez une adresse e-mail, ce message est envoyé tel quel et vous recevrez la réponse. "
        "Il est conservé sur la fiche."
    ]

    def get_initial(self):
        ars = Forwarding.Authority.ARS
        ars_emails = (
            Forwarding.objects.filter(authority=ars).exclude(address="").values_list("address", flat=True)
        )
        text = f"{self.proposed_text().strip()}\n\nCordialement,\n{self.request.user.get_full_name()}"
        return {"text": text, "authority": ars, "address": ars_emails.first()}

    def perform(self, data):
        if data["address"]:
            self.success_message = "la transmission est enregistrée et l’e-mail est en cours d’envoi."
        return super().perform(data)


def get_forwarding_sections(record: Model) -> list[TableSection]:
    """Return the detail page section for an alert's or difficulty's forwardings, or [] if it has none."""
    rows = [
        [
            french_date(forwarding.on),
            f"{forwarding.get_authority_display()} {forwarding.address}",
            forwarding.by or "",
            forwarding.text,
        ]
        for forwarding in record.forwardings.select_related("by")
    ]
    return [TableSection("Transmissions", ["Date", "À", "Par", "Message"], rows)] if rows else []
