"""The base form and view of the feedback questionnaires of a session."""

from contextlib import suppress

from django import forms
from django.views.generic import FormView

from cms.core.cleaners import normalize_multiline
from cms.core.errors import BusinessRuleError
from cms.forms.views import ConcurrentEditsMixin
from cms.links.views import PersonalLinkMixin

RATING_CHOICES = [("1", "1 : pas du tout"), ("2", "2"), ("3", "3"), ("4", "4"), ("5", "5 : tout à fait")]


class QuestionnaireForm(forms.Form):
    """Statements to rate from 1 to 5, followed by the fields of the subclass, which include a `comment`.

    Args:
        statements: The wording of each statement, by field name.
    """

    def __init__(self, *args, statements: dict[str, str], **kwargs):
        super().__init__(*args, **kwargs)
        widget = forms.RadioSelect(attrs={"class": "marks"})
        self.fields = {
            name: forms.TypedChoiceField(label=label, choices=RATING_CHOICES, widget=widget, coerce=int)
            for name, label in statements.items()
        } | self.fields

    def clean_comment(self):
        return normalize_multiline(self.cleaned_data["comment"])


class QuestionnaireView(PersonalLinkMixin, ConcurrentEditsMixin, FormView):
    """A view that shows a questionnaire to the holder of a personal link, then thanks them.

    The target of the link, `self.invitation`, has the attributes `session` and `answered`. A subclass defines
    `save_answers(form)`, which raises BusinessRuleError if the invitation is already answered.
    """

    template_name = "training/registration/questionnaire.html"
    invalid_link_template = "training/registration/invalid_link.html"
    target_name = "invitation"

    def get_context_data(self, **kwargs):
        session = self.invitation.session
        return {
            "course_title": session.course.public_title(),
            "session": session,
            "answered": self.invitation.answered,
        } | super().get_context_data(**kwargs)

    def form_valid(self, form):
        # A person who submits the form twice is thanked again, and their first answers are kept.
        with suppress(BusinessRuleError):
            self.save_answers(form)
        return self.render_to_response(self.get_context_data(form=form, answered=True))
