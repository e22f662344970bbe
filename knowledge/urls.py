"""Public URLs that are not Wagtail pages."""

from django.urls import path

from knowledge.guidelines.public import FeedbackSentView, FeedbackView, ReviewGuidelineView

urlpatterns = [
    path("referentiel/<int:pk>/", FeedbackView.as_view(), name="guideline_feedback"),
    path("referentiel/<int:pk>/merci/", FeedbackSentView.as_view(), name="guideline_feedback_sent"),
    path("relecture/<str:token>/", ReviewGuidelineView.as_view(), name="guideline_review"),
]
