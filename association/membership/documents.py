"""The PDF proof of an online signature."""

from django.utils import timezone

from association.membership.models import OnlineSignature
from cms.core.french import format_time_zone, french_date
from cms.documents import pdf


def render_signature_proof(online: OnlineSignature) -> bytes:
    """Render the proof of an online signature as a PDF."""
    signature = online.signature
    organisation = signature.membership.organisation
    return pdf.compile(
        "association/membership/documents/signature_proof.typ",
        {
            "title": "Preuve de signature",
            "reference": f"Réf. {online.reference}",
            "text": str(signature.text),
            "organisation": [str(organisation), *organisation.address_lines],
            "signatory": f"{signature.signatory}, {signature.capacity}",
            "at": french_date(online.signed_at, "j F Y à H:i:s"),
            "time_zone": format_time_zone(),
            "statement": online.statement,
            "address": online.email,
            "account": str(online.user or ""),
            "scan": bool(signature.scan),
        },
        made_on=timezone.localdate(online.signed_at),
    )
