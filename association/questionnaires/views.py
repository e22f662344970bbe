"""The pages behind the link of a questionnaire: its form, and the one that passes it to a colleague."""

from typing import Any

from django import forms
from django.http import HttpResponse
from django.urls import reverse
from django.views.generic import FormView

from association.questionnaires import services
from association.questionnaires.request_kinds import QuestionnaireLink
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.refusals import shows_refusal_on_form
from cms.requests.services import check_can_answer
from cms.requests.views import AnswerView, RequestLinkMixin
from cms.security.rate_limits import is_rate_limited
from cms.site.pages.public_forms.visitor_forms import EmailAddressForm


class QuestionnaireView(AnswerView):
    """The form. What a colleague saved since it was opened is kept, and a disagreement is asked about."""

    link_class = QuestionnaireLink
    edits_record = True

    @shows_refusal_on_form
    def form_valid(self, form: forms.BaseForm) -> HttpResponse:
        if is_rate_limited(self.request, "questionnaire_answer", key=str(self.asked.pk)):
            raise BusinessRuleError("Ces réponses ont été corrigées trop souvent : réessayez dans une heure.")
        return super().form_valid(form)


class ColleagueForm(EmailAddressForm):
    # Only the holder of a link reaches the form, so it needs no honeypot.
    site_web = None  # type: ignore[assignment]
    email = forms.EmailField(label="Adresse e-mail de votre collègue", max_length=254)


class PassOnView(RequestLinkMixin, FormView):
    link_class = QuestionnaireLink
    form_class = ColleagueForm
    template_name = "association/questionnaires/pass_on.html"

    @property
    def sender(self) -> Any:
        return self.personal_link.recipient if self.personal_link else None

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {
            "title": self.kind.get_title(self.asked),
            "refusal": get_refusal(check_can_answer, self.asked),
            "keeps_link": self.sender != self.asked.address,
            "answer_url": reverse("questionnaire_answer", kwargs=self.kwargs),
        }

    @shows_refusal_on_form
    def form_valid(self, form: forms.BaseForm) -> HttpResponse:
        """Confirm without a redirect, since the link of a colleague who passes it on in turn has ended."""
        if is_rate_limited(self.request, "questionnaire_passing", key=str(self.asked.pk)):
            raise BusinessRuleError("Ce questionnaire a déjà été transmis plusieurs fois : réessayez demain.")
        address = form.cleaned_data["email"]
        services.pass_on(response=self.asked, address=address, sender=self.sender)
        return self.render_to_response(self.get_context_data(form=form, passed_to=address))
