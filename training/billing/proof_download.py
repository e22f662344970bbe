"""The download of a payer's proof, which the order, the invoice, Mon espace and the back office all offer."""

from django.http import Http404, HttpRequest, HttpResponse
from django.utils import timezone

from cms.backoffice.private_files import generated_file_response
from cms.security.rate_limits import is_rate_limited, too_many_requests
from training.billing.payer_proof import PayerProof


def get_proof_response(request: HttpRequest, *, proof: PayerProof, key: str) -> HttpResponse:
    """Return the ZIP of the year `?annee=` or of the session `?session=`, or else of the latest session.

    Args:
        key: Who downloads, for the rate limit.
    """
    year = request.GET.get("annee")
    pk = request.GET.get("session")
    if year:
        sessions = {str(number): rows for number, rows in proof.get_sessions_by_year().items()}.get(year, [])
    else:
        sessions = [session for session in proof.get_sessions() if pk in (None, str(session.pk))][:1]
    if not sessions:
        raise Http404
    if is_rate_limited(request, "payer_proof", key=key):
        return too_many_requests(request)
    period = year or timezone.localdate(sessions[0].starts_at)
    return generated_file_response(
        proof.build_zip(sessions), f"justificatifs-{period}.zip", "application/zip"
    )
