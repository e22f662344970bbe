"""The JSON snapshot stored in `BillingDocument.content` when a billing document is issued."""

from __future__ import annotations

from typing import TYPE_CHECKING

from cms.core.french import euros, format_list, french_date, french_time
from cms.site.pages.models import NetworkSettings
from cms.site.pages.templatetags.figures import figure, plural
from training.billing.models import BillingSettings, Fee
from training.billing.rules import VAT_LEGAL_NOTICES, VAT_RATES, VatRegime
from training.catalogue.rules import as_text
from training.catalogue.timetable import get_attended_timetable

if TYPE_CHECKING:
    from training.billing.services.payers import Payer
    from training.catalogue.models import Course, CourseSession


def build_document_content(session: CourseSession, payer: Payer, settings: BillingSettings) -> dict:
    """Return the seller, payer, VAT, course and session details to print on a billing document."""
    network, provider = NetworkSettings.current(), session.course.provider
    return {
        "seller": {
            "name": network.name,
            "legal": network.legal_line(),
            "address": network.address.split("\n"),
            "activity_number": provider.nda_number,
            "vat_number": settings.vat_number,
            "signatory": settings.signatory,
        },
        "payer_kind": payer.kind,
        "employer": payer.employer,
        "order_number": payer.order_number,
        "vat_mention": VAT_LEGAL_NOTICES[VatRegime(settings.vat)],
        "taxed": VAT_RATES[VatRegime(settings.vat)] > 0,
        "how_to_pay": settings.get_payment_instructions(),
        "course": _get_course_details(session.course) | {"hours": figure(session.hours)},
        "session": {
            "when": _format_dates_and_place(session.timetable) if session.starts_at else "à une date à fixer",
            "modality": session.get_modality_display(),
            "slots": [
                f"{french_date(slot.day, 'l j F Y')}, de {french_time(slot.starts_at)} à "
                f"{french_time(slot.ends_at)}"
                for slot in session.slots.all()
            ],
        },
    }


def describe_attendance(fees: list[Fee]) -> dict[str, str]:
    """Describe the hours and days that each person on an invoice attended.

    Returns:
        French text by registration id. It is empty when everybody attended the whole session, because the
        invoice then states the hours and days once for all.
    """
    if not any(fee.is_partly_attended for fee in fees):
        return {}
    return {str(fee.registration_id): _describe_attended_days(fee) for fee in fees if fee.attended_hours}


def format_attended_hours(fee: Fee) -> str:
    """Return, for example, « 7 heures suivies sur 14 »."""
    hours = fee.attended_hours
    ending = plural(hours)
    return f"{figure(hours)} heure{ending} suivie{ending} sur {figure(fee.registration.session.hours)}"


def _describe_attended_days(fee: Fee) -> str:
    registration = fee.registration
    timetable = get_attended_timetable(registration.session.slots.all(), registration.get_attended_slots())
    prorated = f", au prorata du prix convenu de {euros(fee.price)}" if fee.is_partly_attended else ""
    return f"{format_attended_hours(fee)}{prorated} : {_format_dates_and_place(timetable)}."


def _format_dates_and_place(timetable):
    """Return, for example, « jeudi 28 janvier 2027, de 9 h à 17 h, Salle Garonne, Albi »."""
    return ", ".join(filter(None, (format_list(timetable.days), timetable.place)))


def _get_course_details(course: Course) -> dict:
    """Return the course details that an agreement must state (Code du travail, L6353-1 and L6353-4)."""
    team = course.team.teaching()
    return {
        "title": course.public_title(),
        "objectives": [line.strip() for line in course.objectives.splitlines() if line.strip()],
        "programme": as_text(course.programme),
        "prerequisites": course.prerequisites,
        "professions": [str(profession) for profession in course.professions.all()],
        "evaluation": course.evaluation,
        "trainers": [
            f"{member.trainer.person.formal_name}, {member.trainer.qualifications}" for member in team
        ],
        "accessibility": course.accessibility_contact,
    }
