"""The PDFs of a session: the attendance sheet and the certificates."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.conf import settings
from django.urls import reverse
from django.utils.text import Truncator

from cms.core.dated import today
from cms.core.french import agree, french_date, french_time
from cms.documents import pdf
from cms.documents.qr_codes import qr_code_svg
from cms.documents.stored_pdfs import read_file
from cms.site.pages.templatetags.figures import figure
from training.registration.rules.certificate_codes import format_certificate_code
from training.registration.services import attendance
from training.registration.services.links import get_badge_url

if TYPE_CHECKING:
    from training.catalogue.models import CourseSession
    from training.registration.models import Certificate


def attendance_pdf(session: CourseSession) -> bytes:
    """Render the attendance sheet to sign by hand: one page per half-day, with the marks already recorded."""
    presences = attendance.get_presences(session)
    registrations = list(attendance.get_expected_registrations(session).select_related("ticket_type"))
    team = [str(member.trainer) for member in session.course.team.teaching()]
    pages = []
    for slot in session.slots.prefetch_related("trainers__person"):
        rows = []
        for registration in registrations:
            presence = PRESENCE_LABELS[presences.get((registration.pk, slot.pk))]
            if registration.is_remote and slot.venue.modality != slot.Modality.REMOTE:
                if not presence:
                    continue  # They cannot sign in the room.
                presence += ", à distance"
            rows.append([registration.participant.formal_name, registration.workplace_name, presence])
        day = french_date(slot.day, "l j F Y")
        pages.append(
            {
                "name": f"{day}, de {french_time(slot.starts_at)} à {french_time(slot.ends_at)}",
                "where": slot.venue.location_display,
                "trainers": ", ".join(map(str, slot.trainers.all())) or ", ".join(dict.fromkeys(team)),
                "signature": slot.signature.description if hasattr(slot, "signature") else "",
                "rows": rows,
            }
        )
    return pdf.compile(
        "training/registration/documents/attendance.typ",
        {
            "title": session.course.public_title(),
            "provider": session.course.provider.name,
            "timetable": session.timetable.lines,
            "slots": pages,
        },
    )


PRESENCE_LABELS = {True: "Présence enregistrée", False: "Absence enregistrée", None: ""}


def certificate_pdf(certificate: Certificate) -> bytes:
    """Return the stored PDF of a certificate, unless it was revoked or its holder's name verified since."""
    is_verified_since = certificate.content.get("declared", False) and not certificate.has_self_declared_name
    if certificate.file and not certificate.revoked_at and not is_verified_since:
        return read_file(certificate.file)
    return render_certificate(certificate)


def render_certificate(certificate: Certificate) -> bytes:
    """Render a certificate from the content frozen when it was issued.

    The provider's current signatory and stamp are printed. If the signatory has changed since, the document
    is a duplicate dated today. A revoked certificate has no stamp.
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
    data = content | {
        "title": "Certificat de réalisation" if is_training else "Attestation de participation",
        "is_training": is_training,
        "declared": certificate.has_self_declared_name,
        "dates": dates,
        "hours": f"{figure(hours)} {agree(hours, 'heure', 'heures')}",
        "signatory": provider.signatory,
        "city": provider.signing_city,
        "has_stamp": bool(provider.stamp) and not certificate.revoked_at,
        "issued_on": french_date(certificate.issued_at),
        "duplicated_on": french_date(today()) if is_duplicate else "",
        "revoked": f"Retiré le {french_date(certificate.revoked_at)}." if certificate.revoked_at else "",
        "code": code,
        "address": check_url,
        "qr": qr_code_svg(check_url),
    }
    with pdf.temporary_template_folder() as folder:
        if data["has_stamp"]:
            with provider.stamp.storage.open(provider.stamp.name) as stamp:
                (folder / "stamp.png").write_bytes(stamp.read())
        return pdf.compile("training/registration/documents/certificate.typ", data, folder=folder)


def badges_pdf(session: CourseSession) -> bytes:
    """Render a badge per on-site participant, in alphabetical order, with the QR code for check-in."""
    badges = []
    registrations = attendance.get_expected_registrations(session).exclude(ticket_type__is_remote=True)
    for registration in registrations.select_related("profession", "ticket_type").prefetch_related("options"):
        ticket_type = registration.ticket_type
        # A badge shows an invited role, such as a speaker's, but not the price that somebody paid.
        role = ticket_type if ticket_type and not ticket_type.is_public else None
        details = [role, registration.profession, *registration.options.all()]
        badges.append(
            {
                "person": registration.participant.formal_name,
                "organisation": registration.workplace_name,
                "detail": " · ".join(str(detail) for detail in details if detail),
                "qr": qr_code_svg(get_badge_url(registration)),
                "code": "",
            }
        )
    title = session.course.public_title()
    heading = f"{Truncator(title).chars(60)}, {session.when}"
    return pdf.compile(
        "association/governance/meetings/documents/badges.typ",
        {"title": title, "heading": heading, "badges": badges},
    )
