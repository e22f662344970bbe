"""The feedback form that a trainer or an employer opens from an e-mailed link."""

from django.urls import path

from cms.requests.views import AnswerView
from training.quality.request_kinds import PartnerOpinionLink


class PartnerOpinionPage(AnswerView):
    link_class = PartnerOpinionLink


urlpatterns = [path("<str:token>/", PartnerOpinionPage.as_view(), name="training_partner_opinion")]
