"""Public URLs that are not Wagtail pages."""

from django.urls import path, re_path

from knowledge.following.public import ConfirmFollowingView, FollowView, UnfollowView
from knowledge.guidelines.public import FeedbackSentView, FeedbackView, ReviewGuidelineView
from knowledge.library.serving import serve_document

urlpatterns = [
    # This replaces Wagtail's view of a document.
    re_path(r"^documents/(\d+)/(.*)$", serve_document),
    path("avis/referentiel/<int:pk>/", FeedbackView.as_view(), name="guideline_feedback"),
    path("avis/referentiel/<int:pk>/merci/", FeedbackSentView.as_view(), name="guideline_feedback_sent"),
    path("avis/relecture/<str:token>/", ReviewGuidelineView.as_view(), name="guideline_review"),
    path("suivre/<int:pk>/", FollowView.as_view(), name="follow_page"),
    path("suivre/<int:pk>/merci/", FollowView.as_view(sent=True), name="follow_page_requested"),
    path("suivre/confirmer/<str:token>/", ConfirmFollowingView.as_view(), name="follow_page_confirm"),
    path("suivre/stop/<str:token>/", UnfollowView.as_view(), name="unfollow_page"),
]
