"""The feedback form that a trainer or an employer opens from an e-mailed link."""

from django import forms
from django.urls import path

from training.quality import services
from training.quality.models import PartnerOpinion
from training.quality.services import PartnerOpinionLink
from training.registration.public.questionnaires import QuestionnaireForm, QuestionnaireView

STATEMENT_BY_SOURCE = {
    PartnerOpinion.Source.TRAINER: "Le groupe, la salle et le matériel convenaient",
    PartnerOpinion.Source.EMPLOYER: "Cette formation a changé quelque chose dans votre établissement",
}


class PartnerOpinionForm(QuestionnaireForm):
    comment = forms.CharField(
        label="Que faudrait-il changer ?",
        max_length=2000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="N’indiquez aucune donnée concernant un patient.",
    )


class PartnerOpinionPage(QuestionnaireView):
    link_class = PartnerOpinionLink
    form_class = PartnerOpinionForm

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {
            "statements": {"mark": STATEMENT_BY_SOURCE[self.invitation.source]}
        }

    def save_answers(self, form):
        services.record_partner_opinion(opinion=self.invitation, **form.cleaned_data)


urlpatterns = [path("<str:token>/", PartnerOpinionPage.as_view(), name="training_partner_opinion")]
