"""Issuing, replacing and verifying training certificates, which are based on attendance alone."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any

from django.db import transaction
from django.db.models import QuerySet
from django.tasks import task
from django.utils import timezone

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.documents.services import add_version, store_document
from cms.mail.services import AttachmentFile
from cms.ops.jobs.recovery import resumable
from training.catalogue.models import Course, CourseSession, SessionSlot
from training.catalogue.timetable import count_hours, get_attended_timetable
from training.charter.rules.checksum import compute_checksum
from training.registration.certificate_files import (
    get_certificate_file_name,
)
from training.registration.document_kinds import certificate_pdf, get_certificate_kind, render_next_version
from training.registration.models import Certificate, Registration, SignUpRequest
from training.registration.rules import certificate_codes
from training.registration.services.notifications import send_registration_email
from training.registration.services.transitions import lock_and_reload

if TYPE_CHECKING:
    from association.people.models import User


@transaction.atomic
def sync_certificate(
    *, registration: Registration, slots: list[SessionSlot], user: User | None = None
) -> Certificate | None:
    """Issue the certificate for the half-days attended, and revoke one that states other hours.

    A person who already had a certificate is notified of the correction, at most once a day.

    Returns:
        The valid certificate, or None if the person did not attend.
    """
    current = get_valid_certificate(registration)
    if current and current.hours == count_hours(slots):
        return current
    if current:
        _revoke(current, "Présence corrigée.", user)
    is_correction = registration.certificates.exists()
    certificate = _issue(registration, slots, user) if slots else None
    if is_correction:
        _notify_of_correction(registration)
    return certificate


def get_valid_certificate(registration: Registration) -> Certificate | None:
    """Return the registration's unrevoked certificate, if any."""
    return registration.certificates.filter(revoked_at=None).first()


def is_outdated(certificate: Certificate) -> bool:
    """Return whether the name of the person or of their organisation differs from the certificate's."""
    if certificate.registration.person is None:  # The person has been erased.
        return False
    names = get_holder_names(certificate.registration)
    return any(certificate.content.get(key) != name for key, name in names.items())


def get_session_certificates(session: CourseSession) -> QuerySet[Certificate]:
    """Return the session's unrevoked certificates."""
    return Certificate.objects.filter(registration__session=session, revoked_at=None)


def get_partly_present_ids(order: SignUpRequest) -> set[int]:
    """Return the IDs of an order's registrations whose certificate states only a part of the hours."""
    certificates = get_session_certificates(order.session).filter(registration__order=order)
    if not certificates:
        return set()
    hours = order.session.hours
    return {certificate.registration_id for certificate in certificates if certificate.hours < hours}


def get_outdated_certificates(session: CourseSession) -> list[Certificate]:
    """Return the session's valid certificates that show a name which has since been corrected."""
    valid = get_session_certificates(session)
    certificates = valid.select_related("registration__person", "registration__organisation").order_by("pk")
    return [certificate for certificate in certificates if is_outdated(certificate)]


def get_certificate_to_reissue(registration: Registration) -> Certificate:
    """Return the valid certificate, or raise BusinessRuleError unless it shows an outdated name."""
    current = get_valid_certificate(registration)
    if current is None or not is_outdated(current):
        raise BusinessRuleError("Le certificat porte déjà le nom et l’organisation actuellement enregistrés.")
    return current


@transaction.atomic
def reissue_certificate(*, registration: Registration, user: User | None = None) -> Certificate:
    """Replace a certificate after a name, title or organisation was corrected.

    The holder is notified the next day.

    Raises:
        BusinessRuleError: There is no outdated certificate, or no attendance is recorded.
    """
    registration = lock_and_reload(registration)
    current = get_certificate_to_reissue(registration)
    if not (slots := registration.get_attended_slots()):
        raise BusinessRuleError(
            "Aucune présence n’est enregistrée pour cette personne. Complétez d’abord l’émargement."
        )
    _revoke(current, "Nom ou organisation corrigés.", user)
    certificate = _issue(registration, slots, user)
    _notify_of_correction(registration)
    return certificate


@transaction.atomic
def record_verified_names() -> None:
    """Take the warning off the certificates whose self-declared name staff have since verified.

    Their PDF gets a new version. A certificate that no longer matches its checksum is left as it is.
    """
    declared = Certificate.objects.filter(content__declared=True, revoked_at=None)
    for code in declared.exclude(registration__person__to_confirm="identity").values_list("code", flat=True):
        certificate = find_certificate(code)
        if certificate and not certificate.has_self_declared_name:
            certificate.content["declared"] = False
            certificate.checksum = compute_checksum(certificate.content)
            certificate.save(update_fields=["content", "checksum"])
            add_version(
                kind=get_certificate_kind(certificate),
                record=certificate,
                content=render_next_version(certificate),
                reason="Nom vérifié",
            )


def _revoke(certificate: Certificate, reason: str, user: User | None) -> None:
    certificate.revoked_at = timezone.now()
    certificate.revocation_reason = reason
    certificate.save(update_fields=["revoked_at", "revocation_reason"])
    audit.record(certificate.registration, "registration.revoke_certificate", user=user)


def _issue(registration: Registration, slots: list[SessionSlot], user: User | None) -> Certificate:
    content = build_certificate_content(registration, slots)
    if user and not content["signatory"]:
        content["issued_by"] = str(user)
    if former := registration.certificates.first():
        code = certificate_codes.format_certificate_code(former.code)
        content["replacement"] = f"Ce document remplace celui qui porte le code {code}."
    certificate = Certificate.objects.create(
        registration=registration,
        code=certificate_codes.generate_code(),
        content=content,
        checksum=compute_checksum(content),
    )
    audit.record(registration, "registration.certify", user=user)
    return certificate


def _notify_of_correction(registration: Registration) -> None:
    """Queue a single e-mail for the next morning, covering all of today's corrections."""
    send_correction_later.using(run_after=_get_tomorrow_morning()).enqueue(
        registration.pk, today().isoformat()
    )


@resumable
@task(backend="background")
def send_correction_later(registration_id: int, day: str) -> None:
    """E-mail a person the certificate that they have after the corrections of a day, if any."""
    send_certificate_email(Registration.objects.get(pk=registration_id), "corrected", day)


def send_certificate_email(
    registration: Registration, template: str, key_suffix: str, **context: Any
) -> None:
    """Queue an e-mail with the valid certificate attached. Only the worker calls it: it renders a PDF."""
    if registration.person is None:
        return
    attachments = []
    if certificate := get_valid_certificate(registration):
        store_document(kind=get_certificate_kind(certificate), record=certificate)
        name = get_certificate_file_name(certificate)
        attachments.append(AttachmentFile(name, "application/pdf", certificate_pdf(certificate)))
    send_registration_email(
        registration, template, key_suffix, attachments=attachments, certificate=certificate, **context
    )


def _get_tomorrow_morning() -> datetime:
    return timezone.localtime().replace(hour=8, minute=0, second=0, microsecond=0) + timedelta(days=1)


def get_holder_names(registration: Registration) -> dict[str, str]:
    """Return the current names of the person and their organisation, as a certificate stores them."""
    return {
        "person": registration.participant.formal_name,
        "organisation": registration.workplace_name,
    }


def build_certificate_content(registration: Registration, slots: list[SessionSlot]) -> dict:
    """Build the JSON content of a certificate for a registration.

    The title is that of the signed programme, or of the course if none is signed.

    The dates, places and hours are those of `slots`, the half-days attended, in order. The key "declared" is
    true if the name is self-declared and not verified by staff.
    """
    session = registration.session
    person = registration.participant
    all_slots = list(session.slots.all())
    timetable = get_attended_timetable(all_slots, slots, registration.attends_remotely)
    course = session.course
    first_day = timezone.localdate(session.starts_at)
    courses = Course.objects.filter(pk=course.pk)
    programme = (courses.signed_programmes(first_day) or courses.signed_programmes()).get(course.pk)
    return get_holder_names(registration) | {
        "declared": person.has_unverified_identity,
        "course": programme.title if programme else course.title,
        "kind": course.get_kind_display(),
        "is_training": course.is_training,
        "signatory": course.provider.signatory,
        "provider": course.provider.name,
        "activity_number": course.provider.nda_number,
        "from": slots[0].day.isoformat(),
        "to": slots[-1].day.isoformat(),
        "where": timetable.place,
        "days": timetable.days if len(timetable.days) > 1 or slots != all_slots else [],
        "hours": str(count_hours(slots)),
    }


def find_certificate(text: str) -> Certificate | None:
    """Return the certificate for a typed code.

    The result is None if the code is unknown, the holder was erased, or the content fails its checksum.
    """
    code = certificate_codes.normalize_code(text)
    if not code:
        return None
    certificate = Certificate.objects.filter(code=code, registration__person__isnull=False).first()
    if certificate is None or compute_checksum(certificate.content) != certificate.checksum:
        return None
    return certificate
