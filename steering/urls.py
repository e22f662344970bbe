"""The URL of the read acknowledgement link, the app's only URL outside Wagtail pages and the back office."""

from django.urls import path

from cms.requests.views import AnswerView
from steering.acknowledgements.request_kinds import AcknowledgementLink


class AcknowledgementView(AnswerView):
    model = AcknowledgementLink.model  # It ties the URL to the module.
    link_class = AcknowledgementLink


urlpatterns = [path("lecture/<str:token>/", AcknowledgementView.as_view(), name="acknowledgement_link")]
