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
        if self.instance.pk and funders.has_signed_or_funded(self.instance):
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
    because = forms.CharField(label="Motif du changement", max_length=300)

    def clean_siren(self):
        try:
            return clean_siren(self.cleaned_data["siren"])
        except ValueError as error:
            raise forms.ValidationError(str(error)) from None


class RequestKindChangeView(TransitionView):
    slug, label, icon = "nature", "Modifier la nature", "edit"
    form_class = RequestKindChangeForm
    service, subject = staticmethod(funders.request_kind_change), "funder"
    done_message = "un collègue doit confirmer cette nature."
    outcome = [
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
    slug, label, icon = "confirmer-nature", "Confirmer la nature", "check"
    permission_required = "review"
    main = True
    form_class = ReviewKindChangeForm
    done_message = "la réponse est enregistrée."

    @classmethod
    def possible(cls, funder):
        return bool(funder.asked_kind)

    @classmethod
    def offered(cls, user, funder):
        return super().offered(user, funder) and funder.asked_by_id != user.pk

    @property
    def content(self):
        return funders.get_kind_change_request(self.object)

    def consequences(self):
        funder = self.object
        return [
            f"{funder} passe de « {funder.get_kind_display()} » à "
            f"« {funder.get_asked_kind_display()} », n° SIREN {funder.asked_siren}.",
            f"Demandé par {funder.asked_by or 'un compte supprimé'} : {funder.asked_because}",
            "Vérifiez ce numéro dans l’Annuaire des entreprises avant de répondre.",
        ]

    def perform(self, data):
        return funders.decide_kind_change(
            funder=self.object, agrees=data["agrees"] == "yes", seen=data["seen"], user=self.request.user
        )
