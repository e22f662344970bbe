"""The PDF of a certificate."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.conf import settings
from django.urls import reverse
from django.utils import timezone

from cms.core.dated import today
from cms.core.french import format_hours, french_date
from cms.documents import pdf
from cms.documents.qr_codes import qr_code_svg
from training.catalogue.models.venues import Venue
from training.registration.rules.certificate_codes import format_certificate_code

if TYPE_CHECKING:
    from training.registration.models import Certificate

TEMPLATE = "training/registration/documents/certificate.typ"


def get_certificate_file_name(certificate: Certificate) -> str:
    kind = "certificat" if certificate.content.get("is_training", True) else "attestation"
    return f"{kind}-{format_certificate_code(certificate.code)}.pdf"


def render_certificate(certificate: Certificate, replacement: str = "") -> bytes:
    """Render a certificate from the content frozen when it was issued.

    The provider's current signatory and stamp are printed. If the signatory has changed since, the document
    is a duplicate dated today.

    Args:
        replacement: The sentence that names the version that this one corrects.
    """
    content = certificate.content
    code = format_certificate_code(certificate.code)
    check_url = f"{settings.SITE_URL}{reverse('certificate_check', args=[code])}"
    hours = Decimal(content["hours"])
    first = date.fromisoformat(content["from"])
    last = date.fromisoformat(content["to"])
    dates = f"le {french_date(first)}" if first == last else f"du {french_date(first)} au {french_date(last)}"
    provider = certificate.registration.session.course.provider
    is_training = content.get("is_training", True)
    is_duplicate = provider.signatory != content.get("signatory", "")
    where = content["where"]
    data = content | {
        "title": "Certificat de réalisation" if is_training else "Attestation de participation",
        "is_training": is_training,
        "declared": certificate.has_self_declared_name,
        "dates": dates,
        "where": where.lower() if where in Venue.Modality.labels else where,
        "hours": format_hours(hours),
        "signatory": provider.signatory,
        "issued_by": content.get("issued_by", ""),
        "city": provider.signing_city,
        "has_stamp": bool(provider.stamp),
        "issued_on": french_date(certificate.issued_at),
        "duplicated_on": french_date(today()) if is_duplicate else "",
        "replacement": replacement or content.get("replacement", ""),
        "code": code,
        "address": check_url,
        "qr": qr_code_svg(check_url),
    }
    with pdf.temporary_template_folder() as folder:
        if data["has_stamp"]:
            with provider.stamp.storage.open(provider.stamp.name) as stamp:
                (folder / "stamp.png").write_bytes(stamp.read())
        return pdf.compile(TEMPLATE, data, folder=folder, made_on=timezone.localdate(certificate.issued_at))
