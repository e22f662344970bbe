"""The page of somebody's link: the text, and « Je l’ai lu »."""

from django.shortcuts import redirect
from django.views.generic import TemplateView

from cms.pages.personal_link_pages import LinkPage
from steering.models import ReadingRound
from steering.readings import services


class ReadingPage(LinkPage, TemplateView):
    template_name = "steering/reading.html"
    over_template = "steering/reading_over.html"
    over_status = 410

    def opens(self, token):
        self.reading = services.reading_of(token)
        if self.reading:
            self.round = ReadingRound.objects.with_texts().get(pk=self.reading.round_id)
            self.sent_to = self.reading.person
        return self.reading is not None

    def get_context_data(self, **kwargs):
        return {"reading": self.reading, "round": self.round}

    def post(self, request, token):
        if self.round.is_open:
            services.acknowledge(round=self.round, readings=[self.reading])
        return redirect(request.path)
