"""Download of the welcome documents linked from convocations, open to anyone who has the URL."""

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, render
from django.urls import path
from django.views.decorators.http import require_safe

from cms.backoffice.uploaded_documents import document_response
from training.quality.models import WelcomeDocument


@require_safe
def download_welcome_document(request: HttpRequest, pk: int) -> HttpResponseBase:
    document = get_object_or_404(WelcomeDocument, pk=pk)
    if not document.in_use:
        return render(request, "training/quality/welcome_document_withdrawn.html", status=404)
    return document_response(document.file, document.title)


urlpatterns = [path("<int:pk>/", download_welcome_document, name="training_welcome_document")]
