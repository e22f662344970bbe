"""The URL of the read acknowledgement link, the app's only URL outside Wagtail pages and the back office."""

from django.urls import path

from steering.acknowledgements.views import AcknowledgementLinkView

urlpatterns = [path("lecture/<str:token>/", AcknowledgementLinkView.as_view(), name="acknowledgement_link")]
