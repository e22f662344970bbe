"""The PDFs of a session: the attendance sheet and the badges."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.utils.text import Truncator

from cms.core.french import french_date, french_time
from cms.documents import pdf
from cms.documents.qr_codes import qr_code_svg
from training.registration.services import attendance
from training.registration.services.links import get_badge_url

if TYPE_CHECKING:
    from training.catalogue.models import CourseSession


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


def badges_pdf(session: CourseSession) -> bytes:
    """Render a badge per on-site participant, in alphabetical order, with the QR code for check-in."""
    badges = []
    registrations = attendance.get_expected_registrations(session).exclude(ticket_type__is_remote=True)
    registrations = registrations.select_related("profession", "ticket_type")
    for registration in registrations.prefetch_related("options__question"):
        ticket_type = registration.ticket_type
        # A badge shows an invited role, such as a speaker's, but not the price that somebody paid.
        role = ticket_type if ticket_type and not ticket_type.is_public else None
        options = [option.label_with_day for option in registration.sorted_options]
        details = [role, registration.profession, *options]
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
