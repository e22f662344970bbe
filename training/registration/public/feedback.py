"""The anonymous feedback questionnaire of a session, opened by an e-mailed link."""

from contextlib import suppress

from django import forms
from django.urls import path
from django.views.generic import FormView

from cms.core.cleaners import normalize_line
from cms.core.errors import BusinessRuleError
from cms.forms.views import ConcurrentEditsMixin
from cms.links.views import PersonalLinkMixin
from training.registration.public.questionnaires import QuestionnaireForm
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


class OpinionPage(PersonalLinkMixin, ConcurrentEditsMixin, FormView):
    template_name = "training/registration/questionnaire.html"
    invalid_link_template = "training/registration/invalid_link.html"
    target_name = "invitation"
    link_class = FeedbackLink
    form_class = CourseFeedbackForm

    def get_form_kwargs(self):
        stage = self.invitation.stage
        objectives = feedback.get_objectives_to_rate(self.invitation.session, stage)
        return super().get_form_kwargs() | {"stage": stage, "objectives": objectives}

    def get_context_data(self, **kwargs):
        session = self.invitation.session
        return {
            "course_title": session.course.public_title(),
            "session": session,
            "answered": self.invitation.answered,
            "before": self.invitation.stage == feedback.Stage.BEFORE,
        } | super().get_context_data(**kwargs)

    def form_valid(self, form):
        # A person who submits the form twice is thanked again, and their first answers are kept.
        with suppress(BusinessRuleError):
            feedback.record_answer(asked=self.invitation, **form.get_answer_fields())
        return self.render_to_response(self.get_context_data(form=form, answered=True))


urlpatterns = [path("<str:token>/", OpinionPage.as_view(), name="training_opinion")]
