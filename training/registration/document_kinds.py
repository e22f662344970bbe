"""The certificates of participants."""

from datetime import date

from django.db.models import Q
from django.utils import timezone

from cms.documents.kinds import IssuedKind, declare_issued, has_permission
from cms.documents.services import describe_replacement, get_current_version, read_document
from training.registration.certificate_files import render_certificate
from training.registration.models import Certificate

NOBODY_SIGNS = Q(registration__session__course__provider__signatory="")


def _get_issue_date(certificate: Certificate) -> date:
    return timezone.localdate(certificate.issued_at)


CERTIFICATE = declare_issued(
    "registration.certificate",
    "Certificat",
    render=render_certificate,
    can_read=has_permission("registration.view_registration"),
    find_records=lambda: Certificate.objects.filter(revoked_at=None).exclude(NOBODY_SIGNS),
    get_issue_date=_get_issue_date,
)
#: Once the provider names a signatory, the certificate is issued again, as a signed duplicate.
UNSIGNED_CERTIFICATE = declare_issued(
    "registration.unsigned_certificate",
    "Certificat sans signataire",
    render=render_certificate,
    can_read=CERTIFICATE.can_read,
    find_records=lambda: Certificate.objects.filter(NOBODY_SIGNS, revoked_at=None).exclude(
        issued_documents__kind=CERTIFICATE.code
    ),
    get_issue_date=_get_issue_date,
)


def get_certificate_kind(certificate: Certificate) -> IssuedKind:
    has_signatory = bool(certificate.registration.session.course.provider.signatory)
    is_signed = has_signatory or get_current_version(CERTIFICATE, certificate)
    return CERTIFICATE if is_signed else UNSIGNED_CERTIFICATE


def render_next_version(certificate: Certificate) -> bytes:
    former = get_current_version(get_certificate_kind(certificate), certificate)
    return render_certificate(certificate, describe_replacement(former))


def certificate_pdf(certificate: Certificate) -> bytes:
    """Return the PDF of a valid certificate, as it was issued.

    Once staff have verified the holder's name, it is the next version, which the worker is about to store.
    """
    if certificate.content.get("declared", False) and not certificate.has_self_declared_name:
        return render_next_version(certificate)
    return read_document(get_certificate_kind(certificate), certificate)
