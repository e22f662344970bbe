"""The page behind a reader's personal link, where they open a text and confirm having read it."""

from functools import cached_property

from django.shortcuts import redirect
from django.views.generic import TemplateView

from cms.links.views import PersonalLinkMixin
from steering.acknowledgements import services
from steering.acknowledgements.services import AcknowledgementLink
from steering.models import AcknowledgementRound


class AcknowledgementLinkView(PersonalLinkMixin, TemplateView):
    template_name = "steering/acknowledgements/acknowledgement.html"
    link_class = AcknowledgementLink
    target_name = "acknowledgement"
    invalid_link_template = "steering/acknowledgements/acknowledgement_link_expired.html"
    invalid_link_status = 410

    @cached_property
    def round(self):
        return AcknowledgementRound.objects.with_texts().get(pk=self.acknowledgement.round_id)

    def get_context_data(self, **kwargs):
        return {"acknowledgement": self.acknowledgement, "round": self.round}

    def post(self, request, token):
        if self.round.is_open:
            services.acknowledge(round=self.round, acknowledgements=[self.acknowledgement])
        return redirect(request.path)
