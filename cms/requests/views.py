"""The page behind the link of a request, where its recipient answers."""

from typing import Any

from django.forms import BaseForm
from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.generic import FormView

from cms.core.errors import get_refusal
from cms.core.refusals import shows_refusal_on_form
from cms.forms.views import ConcurrentEditsMixin
from cms.links.tokens import PersonalLink
from cms.links.views import PersonalLinkMixin
from cms.requests import services
from cms.requests.kinds import AnswerLink, RequestKind, find_kind, get_kind


class RequestLinkMixin(PersonalLinkMixin):
    """Load the request of a link as `self.asked`. A view that has a URL of its own sets `link_class`."""

    asked: Any
    link_class: type[PersonalLink] = AnswerLink
    target_name = "asked"
    invalid_link_template: str | None = "cms/requests/link_expired.html"
    invalid_link_status = 410

    def load_link(self, token: str) -> PersonalLink | None:
        if self.link_class is not AnswerLink:
            return super().load_link(token)
        code, _, signed = token.partition(".")
        kind = find_kind(code)
        # A kind that has a page of its own is only answered there.
        if kind is None or not issubclass(kind.link_class, AnswerLink):
            return None
        return kind.link_class.load(signed)

    @property
    def kind(self) -> RequestKind:
        return get_kind(type(self.asked))


class AnswerView(RequestLinkMixin, ConcurrentEditsMixin, FormView):
    """The form of a kind. An answer that is refused, even after the close, is shown again as it was typed."""

    def get_template_names(self) -> list[str]:
        return [self.kind.answer_template]

    def get_form(self, form_class: type[BaseForm] | None = None) -> BaseForm:
        return self.kind.get_form(self.asked, **self.get_form_kwargs())

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {
            "kind": self.kind,
            "asked": self.asked,
            "campaign": self.kind.get_campaign(self.asked),
            "title": self.kind.get_title(self.asked),
            "can_answer": not get_refusal(services.check_can_answer, self.asked),
        }

    @shows_refusal_on_form
    def form_valid(self, form: BaseForm) -> HttpResponse:
        is_double_click = self.asked.answered_at and not form.fields
        if not is_double_click:
            services.record_answer(request=self.asked, values=form.cleaned_data)
        return redirect(self.request.path)
