"""Views behind a sentinel's personal link: answering and handing over. A GET request records nothing."""

from django.contrib import messages
from django.shortcuts import redirect
from django.urls import path
from django.utils.functional import cached_property
from django.views.generic import FormView

from cms.core.errors import BusinessRuleError
from cms.forms.views import ConcurrentEditsMixin
from cms.requests.views import RequestLinkMixin
from cms.security.rate_limits import is_rate_limited, too_many_requests
from observatory.models import Answer, Cycle, ObservatoryPage
from observatory.sentinels import services
from observatory.sentinels.forms import HandOverForm, SurveyAnswerForm
from observatory.sentinels.request_kinds import SentinelLink


class BaseSentinelLinkView(RequestLinkMixin, ConcurrentEditsMixin, FormView):
    link_class = SentinelLink
    target_name = "sentinel"

    def get_context_data(self, **kwargs):
        return super().get_context_data(sentinel=self.sentinel, token=self.kwargs["token"], **kwargs)


class SentinelAnswerView(BaseSentinelLinkView):
    template_name = "observatory/sentinels/answer.html"

    @cached_property
    def cycle(self):
        return Cycle.objects.current()

    def get_form(self):
        if self.cycle is None:
            return None
        return SurveyAnswerForm(
            cycle=self.cycle, organisation=self.sentinel.organisation, **self.get_form_kwargs()
        )

    def get_context_data(self, **kwargs):
        answer = (
            Answer.objects.filter(cycle=self.cycle, organisation=self.sentinel.organisation)
            .exclude(answered_at=None)
            .first()
        )
        return super().get_context_data(**kwargs) | {
            "cycle": self.cycle,
            "answer": answer,
            "asking": answer is None or "modifier" in self.request.GET or self.request.method == "POST",
            "observatory": None if self.cycle else ObservatoryPage.address(),
            "next_on": None if self.cycle else services.get_next_opening_date(),
        }

    def post(self, request, token):
        if is_rate_limited(request, "sentinel_answer", key=str(self.sentinel.pk)):
            return too_many_requests(request)
        # A form left open since an earlier survey must not be recorded against the current one.
        if self.cycle is None or request.POST.get("point") != str(self.cycle.pk):
            messages.warning(request, "Cette enquête est terminée : votre réponse n’a pas été enregistrée.")
            return redirect(request.path)
        return super().post(request, token)

    def form_valid(self, form):
        try:
            services.record_answer(
                cycle=self.cycle,
                organisation=self.sentinel.organisation,
                reported=form.get_difficulties(),
                sentinel=self.sentinel,
            )
        except BusinessRuleError as error:
            messages.warning(self.request, str(error))
        return redirect(self.request.path)


class SentinelHandOverView(BaseSentinelLinkView):
    template_name = "observatory/sentinels/hand_over.html"
    form_class = HandOverForm

    def form_valid(self, form):
        services.hand_over(sentinel=self.sentinel, **form.cleaned_data)
        messages.success(
            self.request,
            "Votre départ est enregistré. Merci pour votre aide. Vous ne recevrez plus ces demandes.",
        )
        return redirect("/")


urlpatterns = [
    path("<str:token>/", SentinelAnswerView.as_view(), name="sentinel_answer"),
    path("<str:token>/relais/", SentinelHandOverView.as_view(), name="sentinel_hand_over"),
]
