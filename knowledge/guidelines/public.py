"""Public pages for guidelines."""

from datetime import timedelta

from django import forms
from django.http import Http404
from django.utils.functional import cached_property

from cms.core.cleaners import normalize_line, normalize_multiline
from cms.requests.views import AnswerView
from cms.security.rate_limits import is_rate_limited, too_many_requests
from cms.site.pages.files.references import find_files
from cms.site.pages.files.signed_urls import sign_file_urls
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.public_forms.form_fields import HoneypotForm
from cms.site.pages.public_forms.visitor_forms import VisitorFormView
from knowledge.guidelines import public_page
from knowledge.guidelines.compared_text import compare_guidelines
from knowledge.guidelines.request_kinds import ReviewAnswerForm, ReviewLink
from knowledge.guidelines.services import feedback
from knowledge.models import GuidelineFeedback, GuidelinePage, GuidelineReview

# The feedback form of a guideline (« Donner votre avis ») has its own URL.


class FeedbackForm(HoneypotForm, forms.ModelForm):
    class Meta:
        model = GuidelineFeedback
        fields = ["reader_type", "usefulness", "message", "name", "email"]
        widgets = {
            "message": forms.Textarea(attrs={"rows": 6}),
            "name": forms.TextInput(attrs={"autocomplete": "name"}),
            "email": forms.EmailInput(attrs={"autocomplete": "email"}),
        }
        help_texts = {"message": "N’indiquez aucune information sur un patient."}

    def clean_message(self):
        return normalize_multiline(self.cleaned_data["message"])

    def clean_name(self):
        return normalize_line(self.cleaned_data["name"])

    @property
    def displayed_fields(self):
        """The bound fields that the visitor fills in."""
        return [self[name] for name in self.Meta.fields]


class FeedbackView(VisitorFormView):
    template_name = "knowledge/guidelines/feedback.html"
    form_class = FeedbackForm
    success_url_name = "guideline_feedback_sent"

    def load_object(self, pk):
        # The filter uses `id` because `pk` is a relation to Page, on which an out-of-range number raises an
        # error instead of matching nothing.
        self.page = filter_public_pages(GuidelinePage.objects.filter(id=pk)).first()
        self.lifecycle = public_page.get_guideline_status(self.page) if self.page else None
        if self.lifecycle is None or not self.lifecycle.is_published:
            raise Http404

    def get_context_data(self, **kwargs):
        context = {"guideline": self.page, "version": self.lifecycle.current_version}
        return super().get_context_data(**kwargs) | context

    def process_data(self, data):
        values = {name: data[name] for name in FeedbackForm.Meta.fields}
        feedback.record_feedback(page=self.page, version=self.lifecycle.current_version.number, **values)


class FeedbackSentView(FeedbackView):
    http_method_names = ["get", "head"]
    sent = True


# A reviewer opens a personal link to read a draft guideline and answer.

#: How long the files of a draft stay readable after its page was loaded.
DRAFT_FILES_LIFETIME = timedelta(hours=24)
Answer = GuidelineReview.Answer
REVIEW_ANSWER_CHOICES = [
    (Answer.FAVOURABLE, "Oui, tel quel (favorable)"),
    (Answer.REMARKS, "Oui, avec les remarques ci-dessous (favorable)"),
    (Answer.UNFAVOURABLE, "Non, il doit être repris (défavorable)"),
]


class ReviewerForm(ReviewAnswerForm):
    answer = forms.ChoiceField(
        label="Ce texte peut-il être validé ?",
        choices=REVIEW_ANSWER_CHOICES,
        widget=forms.RadioSelect,
        error_messages={"required": "Choisissez un avis.", "invalid_choice": "Choisissez l’un des avis."},
    )

    def clean(self):
        data = super().clean()
        needs_comment = (Answer.REMARKS, Answer.UNFAVOURABLE)
        if data.get("answer") in needs_comment and not data.get("comment") and not self.has_error("comment"):
            self.add_error("comment", "Indiquez les corrections à apporter.")
        return data


class ReviewGuidelineView(AnswerView):
    """The page where a reviewer reads the submitted text and answers."""

    link_class = ReviewLink

    @cached_property
    def draft(self) -> GuidelinePage:
        return self.asked.page.lifecycle.submitted_revision.as_object()

    def render_to_response(self, context, **kwargs):
        response = super().render_to_response(context, **kwargs).render()
        response.content = sign_file_urls(
            response.content.decode(), DRAFT_FILES_LIFETIME, only=find_files(self.draft)
        )
        return response

    def get_form(self, form_class=None):
        return ReviewerForm(**self.get_form_kwargs())

    def get_context_data(self, **kwargs):
        lifecycle = self.asked.page.lifecycle
        published_text = lifecycle.get_published_text()
        return {
            **super().get_context_data(**kwargs),
            **public_page.page_context(self.draft, preview=True),
            "published": lifecycle.current_version,
            "changes": compare_guidelines(published_text, self.draft).passages if published_text else None,
        }

    def post(self, request, *args, **kwargs):
        if is_rate_limited(request, "guideline_review", key=str(self.asked.pk)):
            return too_many_requests(request)
        return super().post(request, *args, **kwargs)
