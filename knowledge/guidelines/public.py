"""Public pages for guidelines."""

from datetime import timedelta

from django import forms
from django.http import Http404
from django.shortcuts import redirect
from django.utils.functional import cached_property
from django.views.generic import TemplateView

from cms.core.cleaners import normalize_line, normalize_multiline
from cms.core.errors import BusinessRuleError
from cms.links.views import PersonalLinkMixin
from cms.security.rate_limits import is_rate_limited, too_many_requests
from cms.site.pages.files.references import find_files
from cms.site.pages.files.signed_urls import sign_file_urls
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.pages.public_forms.form_fields import HoneypotForm
from cms.site.pages.public_forms.visitor_forms import VisitorFormView
from knowledge.guidelines import public_page
from knowledge.guidelines.compared_text import compare_guidelines
from knowledge.guidelines.services import feedback
from knowledge.guidelines.services.review_links import ReviewLink
from knowledge.guidelines.services.review_requests import answer_by_link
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

MAX_COMMENT_LENGTH = 5000
#: How long the files of a draft stay readable after its page was loaded.
DRAFT_FILES_LIFETIME = timedelta(hours=24)
Answer = GuidelineReview.Answer
REVIEW_ANSWER_CHOICES = [
    (Answer.FAVOURABLE, "Oui, tel quel (favorable)"),
    (Answer.REMARKS, "Oui, avec les remarques ci-dessous (favorable)"),
    (Answer.UNFAVOURABLE, "Non, il doit être repris (défavorable)"),
]


class ReviewerForm(forms.Form):
    answer = forms.ChoiceField(
        label="Ce texte peut-il être validé ?",
        choices=REVIEW_ANSWER_CHOICES,
        widget=forms.RadioSelect,
        error_messages={"required": "Choisissez un avis.", "invalid_choice": "Choisissez l’un des avis."},
    )
    comment = forms.CharField(
        label="Remarques",
        required=False,
        max_length=MAX_COMMENT_LENGTH,
        widget=forms.Textarea(attrs={"rows": 8}),
        help_text="Corrections à apporter, transmises aux auteurs et à l’équipe du réseau. N’indiquez "
        "aucune information sur un patient.",
    )

    def clean_comment(self):
        return normalize_multiline(self.cleaned_data["comment"])

    def clean(self):
        data = super().clean()
        needs_comment = (Answer.REMARKS, Answer.UNFAVOURABLE)
        if data.get("answer") in needs_comment and not data.get("comment") and not self.has_error("comment"):
            self.add_error("comment", "Indiquez les corrections à apporter.")
        return data


class ReviewGuidelineView(PersonalLinkMixin, TemplateView):
    """The page where a reviewer reads the submitted text and answers.

    A GET request records nothing. The link is personal and expires when the review ends.
    """

    template_name = "knowledge/guidelines/reviewing.html"
    link_class = ReviewLink
    target_name = "review"
    invalid_link_template = "knowledge/guidelines/review_link_expired.html"

    @cached_property
    def draft(self) -> GuidelinePage:
        return self.review.page.lifecycle.submitted_revision.as_object()

    def render_to_response(self, context, **kwargs):
        response = super().render_to_response(context, **kwargs).render()
        response.content = sign_file_urls(
            response.content.decode(), DRAFT_FILES_LIFETIME, only=find_files(self.draft)
        )
        return response

    def get_context_data(self, **kwargs):
        guideline_context = public_page.page_context(self.draft, preview=True)
        form = None if self.review.answered_on else ReviewerForm()
        lifecycle = self.review.page.lifecycle
        published_text = lifecycle.get_published_text()
        return {
            **super().get_context_data(**kwargs),
            **guideline_context,
            "review": self.review,
            "form": form,
            "published": lifecycle.current_version,
            "changes": compare_guidelines(published_text, self.draft).passages if published_text else None,
            **kwargs,
        }

    def post(self, request, token):
        if is_rate_limited(request, "guideline_review", key=str(self.review.pk)):
            return too_many_requests(request)
        form = ReviewerForm(request.POST)
        if form.is_valid():
            try:
                answer_by_link(review=self.review, **form.cleaned_data)
            except BusinessRuleError as error:
                form.add_error(None, str(error))
            else:
                return redirect("guideline_review", token=token)
        return self.render_to_response(self.get_context_data(form=form))
