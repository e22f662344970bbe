"""The PDF documents of a member: the proof of an online signature, and the membership certificate."""

from django.utils import timezone
from wagtail import hooks

from association.membership.dues.rules import DueState
from association.membership.models import Due, Membership, OnlineSignature
from association.organisations.models import Organisation
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import UNKNOWN_DATE, format_start_date, format_time_zone, french_date
from cms.core.modules import Module, is_enabled
from cms.documents import pdf

CERTIFICATE_FILENAME = "attestation-adhesion.pdf"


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


def render_certificate(data: dict) -> bytes:
    return pdf.compile("association/membership/documents/certificate.typ", data)


def get_certificate_data(organisation: Organisation) -> dict:
    """Return what the certificate of today's membership says. It states the latest year of dues paid in full.

    Raises:
        BusinessRuleError: The organisation is not a member today, or is suspended.
    """
    membership = Membership.objects.active().with_college().filter(organisation=organisation).first()
    if membership is None:
        raise BusinessRuleError(f"« {organisation} » n’a pas d’adhésion active aujourd’hui.")
    day = today()
    since = "" if membership.active_from == UNKNOWN_DATE else format_start_date(membership.active_from)
    paid = Due.objects.filter(membership=membership).in_state(DueState.PAID).order_by("year").last()
    numbers = {"SIRET": organisation.siret, "FINESS": organisation.finess}
    number_lines = [f"N° {name} : {number}" for name, number in numbers.items() if number]
    return {
        "title": "Attestation d’adhésion",
        "reference": f"Réf. {organisation.reference}",
        "name": str(organisation),
        "details": [*organisation.address_lines, *number_lines],
        "since": since,
        "until": french_date(membership.last_day),
        "college": membership.college_name or "",
        "paid_year": str(paid.year) if paid and is_enabled(Module.BILLING) else "",
        "signatory": "".join(hook() for hook in hooks.get_hooks("get_network_signatory")),
        "day": french_date(day),
    }
