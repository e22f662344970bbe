"""The file of a person's data, which is the same from Mon espace and from the back office."""

from django.http import JsonResponse
from django.utils import timezone

from cms.documents.exports import attachment_header


def build_json_response(data: dict) -> JsonResponse:
    response = JsonResponse(
        data,
        content_type="application/json; charset=utf-8",
        json_dumps_params={"ensure_ascii": False, "indent": 2},
    )
    name = f"mes-donnees-{timezone.localdate():%Y-%m-%d}.json"
    response.headers["Content-Disposition"] = attachment_header(name)
    return response
