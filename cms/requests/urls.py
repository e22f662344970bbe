"""The page where a request is answered, unless its kind has a URL of its own."""

from django.urls import path

from cms.requests.views import AnswerView

urlpatterns = [path("votre-reponse/<str:token>/", AnswerView.as_view(), name="request_answer")]
