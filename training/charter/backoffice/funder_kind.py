"""Changing a funder's kind: one person requests it with a SIREN number, and another confirms it."""

from django import forms
from wagtail.admin.forms import WagtailAdminModelForm

from cms.backoffice.transitions import TransitionView
from cms.core.cleaners import clean_siren
from training.charter.backoffice.content_approval import ContentApprovalForm, ContentApprovalView
from training.charter.models import Funder
from training.charter.services import funders


class FunderForm(WagtailAdminModelForm):
    """The funder form. Once a funder has signed or paid anything, its kind and SIREN are read-only here."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if self.instance.pk and funders.is_in_signed_charter(self.instance):
            for name in ("kind", "siren"):
                self.fields[name].disabled = True
                self.fields[name].help_text = (
                    f"Pour la modifier, cliquez sur « {RequestKindChangeView.label} » dans la fiche du "
                    "financeur."
                )


class RequestKindChangeForm(forms.Form):
    kind = forms.ChoiceField(label="Nature", choices=Funder.Kind, widget=forms.RadioSelect)
    siren = forms.CharField(
        label="N° SIREN",
        max_length=20,
        help_text="9 chiffres. Il permet de vérifier la nature de l’organisme.",
    )
    reason = forms.CharField(label="Motif du changement", max_length=300)

    def clean_siren(self):
        try:
            return clean_siren(self.cleaned_data["siren"])
        except ValueError as error:
            raise forms.ValidationError(str(error)) from None


class RequestKindChangeView(TransitionView):
    slug = "nature"
    label = "Modifier la nature"
    icon = "edit"
    form_class = RequestKindChangeForm
    service = staticmethod(funders.request_kind_change)
    service_argument = "funder"
    success_message = "un collègue doit confirmer cette nature."
    consequences = [
        "Une autre personne devra confirmer la nouvelle nature à partir du n° SIREN.",
        "Les financements déjà signés conservent le nom et la nature en vigueur à leur signature.",
    ]

    def get_initial(self):
        return {"kind": self.object.kind, "siren": self.object.siren}


class ReviewKindChangeForm(ContentApprovalForm):
    agrees = forms.ChoiceField(
        label="Décision",
        choices=[("yes", "Le n° SIREN est bien celui d’un organisme de cette nature"), ("no", "Refuser")],
        widget=forms.RadioSelect,
    )


class ReviewKindChangeView(ContentApprovalView):
    slug = "confirmer-nature"
    label = "Confirmer la nature"
    icon = "check"
    permission_required = "review"
    is_primary = True
    form_class = ReviewKindChangeForm
    guard = staticmethod(funders.check_has_kind_request)
    success_message = "la réponse est enregistrée."

    @classmethod
    def is_available(cls, user, funder):
        return super().is_available(user, funder) and funder.asked_by_id != user.pk

    @property
    def content(self):
        return funders.get_kind_change_request(self.object)

    def get_consequences(self):
        funder = self.object
        return [
            f"{funder} passe de « {funder.get_kind_display()} » à "
            f"« {funder.get_requested_kind_display()} », n° SIREN {funder.requested_siren}.",
            f"Demandé par {funder.asked_by or 'un compte supprimé'} : {funder.request_reason}",
            "Vérifiez ce numéro dans l’Annuaire des entreprises avant de répondre.",
        ]

    def perform(self, data):
        return funders.decide_kind_change(
            funder=self.object,
            agrees=data["agrees"] == "yes",
            expected_checksum=data["seen"],
            user=self.request.user,
        )
