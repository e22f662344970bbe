"""The anonymous feedback questionnaire of a session, opened by an e-mailed link."""

from django import forms
from django.urls import path

from cms.core.cleaners import normalize_line
from training.registration.public.questionnaires import QuestionnaireForm, QuestionnaireView
from training.registration.rules.feedback import STATEMENT_BY_FIELD
from training.registration.services import feedback
from training.registration.services.feedback import FeedbackLink


class CourseFeedbackForm(QuestionnaireForm):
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

    def __init__(self, *args, stage, objectives, **kwargs):
        """Add a rating field for each statement of the stage and for each course objective."""
        self.objectives = {f"objective_{rank}": text for rank, text in enumerate(objectives)}
        statements = {name: STATEMENT_BY_FIELD[name] for name in feedback.QUESTIONS_BY_STAGE[stage]}
        statements |= {name: f"Je sais : {text}" for name, text in self.objectives.items()}
        super().__init__(*args, statements=statements, **kwargs)
        if stage == feedback.Stage.BEFORE:
            del self.fields["influence"], self.fields["influence_note"]
            self.fields["comment"].label = "Qu’attendez-vous de cette formation ?"

    def get_answer_fields(self) -> dict[str, object]:
        """Return the answers as keyword arguments for record_answer()."""
        data = self.cleaned_data
        objective_ratings = {text: data[name] for name, text in self.objectives.items()}
        others = {name: value for name, value in data.items() if name not in self.objectives}
        return others | {"objective_ratings": objective_ratings}

    def clean_influence_note(self):
        return normalize_line(self.cleaned_data["influence_note"])


class OpinionPage(QuestionnaireView):
    link_class = FeedbackLink
    form_class = CourseFeedbackForm

    def get_form_kwargs(self):
        stage = self.invitation.stage
        objectives = feedback.get_objectives_to_rate(self.invitation.session, stage)
        return super().get_form_kwargs() | {"stage": stage, "objectives": objectives}

    def get_context_data(self, **kwargs):
        before = self.invitation.stage == feedback.Stage.BEFORE
        return super().get_context_data(anonymous=True, before=before, **kwargs)

    def save_answers(self, form):
        feedback.record_answer(asked=self.invitation, **form.get_answer_fields())


urlpatterns = [path("<str:token>/", OpinionPage.as_view(), name="training_opinion")]
