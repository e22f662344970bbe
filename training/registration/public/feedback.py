"""The anonymous feedback questionnaire of a session, opened by an e-mailed link."""

from django import forms
from django.urls import path

from cms.core.cleaners import normalize_line
from training.registration.public.questionnaires import QuestionnaireForm, QuestionnaireView
from training.registration.rules.feedback import STATEMENTS
from training.registration.services import feedback
from training.registration.services.feedback import OpinionLink


class OpinionForm(QuestionnaireForm):
    influence = forms.TypedChoiceField(
        label="Avez-vous ressenti l’influence d’une entreprise dans le contenu ?",
        choices=[("non", "Non"), ("oui", "Oui")],
        widget=forms.RadioSelect,
        coerce=lambda value: value == "oui",
    )
    influence_note = forms.CharField(label="Si oui, laquelle ?", max_length=500, required=False)
    comment = forms.CharField(
        label="Autre chose à nous dire ?",
        max_length=1000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text="N’indiquez ni nom ni donnée concernant un patient.",
    )

    def __init__(self, *args, moment, objectives, **kwargs):
        """Add a rating field for each statement of the stage and for each course objective."""
        self.objectives = {f"objective_{rank}": text for rank, text in enumerate(objectives)}
        statements = {name: STATEMENTS[name] for name in feedback.QUESTIONS[moment]}
        statements |= {name: f"Je sais : {text}" for name, text in self.objectives.items()}
        super().__init__(*args, statements=statements, **kwargs)
        if moment == feedback.Moment.BEFORE:
            del self.fields["influence"], self.fields["influence_note"]
            self.fields["comment"].label = "Qu’attendez-vous de cette formation ?"

    def get_answer_fields(self) -> dict[str, object]:
        """Return the answers as keyword arguments for record_answer()."""
        data = self.cleaned_data
        mastered = {text: data[name] for name, text in self.objectives.items()}
        others = {name: value for name, value in data.items() if name not in self.objectives}
        return others | {"mastered": mastered}

    def clean_influence_note(self):
        return normalize_line(self.cleaned_data["influence_note"])


class OpinionPage(QuestionnaireView):
    link_class = OpinionLink
    form_class = OpinionForm

    def get_form_kwargs(self):
        moment = self.invitation.moment
        objectives = feedback.get_objectives_to_rate(self.invitation.session, moment)
        return super().get_form_kwargs() | {"moment": moment, "objectives": objectives}

    def get_context_data(self, **kwargs):
        before = self.invitation.moment == feedback.Moment.BEFORE
        return super().get_context_data(anonymous=True, before=before, **kwargs)

    def save_answers(self, form):
        feedback.record_answer(asked=self.invitation, **form.get_answer_fields())


urlpatterns = [path("<str:token>/", OpinionPage.as_view(), name="training_opinion")]
