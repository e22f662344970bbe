"""What quotes, agreements and invoices say about a session, as it stands on their day of issue."""

from __future__ import annotations

import re
from collections.abc import Iterable
from decimal import Decimal
from typing import TYPE_CHECKING

from association.finance.models import FinanceSettings
from association.finance.seller import describe_seller
from association.meetings.schedule import Slot, format_date_and_hours
from association.organisations.models import Region, TerritorySettings
from cms.core.errors import BusinessRuleError
from cms.core.french import (
    elide,
    euros,
    format_count,
    format_hours,
    format_list,
    format_percent,
    french_date,
    french_time,
)
from cms.site.pages.templatetags.figures import figure
from training.billing.models import Fee
from training.catalogue.programme import format_programme
from training.catalogue.timetable import build_timetable, count_hours, get_attended_timetable

if TYPE_CHECKING:
    from training.billing.services.payers import Payer
    from training.catalogue.models import Course, CourseSession

#: What stands between the length and the dates on an invoice. Issued invoices are searched for it.
PER_PERSON = " par personne, "
DECIMAL_HOURS_PATTERN = re.compile(r"(\d+),(\d+)\sheures?")


def build_document_content(session: CourseSession, payer: Payer, settings: FinanceSettings) -> dict:
    """Return the seller, payer, VAT, course and session details to print on a quote or an agreement."""
    course = session.course
    seller = describe_seller(settings) | {
        "declaration": describe_activity_declaration(course),
        "signatory": course.provider.signatory,
    }
    return {
        "seller": seller,
        "payer_kind": payer.kind,
        "employer": payer.employer,
        "order_number": payer.order_number,
        "vat_regime": payer.get_vat_regime(),
        "is_flat": all(fee.is_flat for fee in payer.fees),
        "description": describe_sale(session, payer),
        "course": _get_course_details(session.course) | {"hours": figure(session.hours)},
        "session": get_session_details(session),
        "course_clauses": _get_course_clauses(session),
        "payment_clauses": _get_payment_clauses(payer, settings),
    }


def _get_course_clauses(session: CourseSession) -> list[str]:
    """Return the paragraphs of an agreement on the number of trainees and on the methods."""
    if session.capacity:
        size = f"Effectif : {format_count(session.capacity, 'stagiaire')} au plus."
    else:
        size = f"Effectif : {format_count(session.taken, 'stagiaire')} à ce jour, sans limite de places."
    remote_slots = [slot for slot in session.slots.all() if slot.venue.modality == slot.Modality.REMOTE]
    if percent := round(100 * count_hours(remote_slots) / session.hours):
        share = format_percent(percent)
        size += f" Les enseignements à distance, en visioconférence, représentent {share} de la durée."
    methods = session.course.teaching_methods.rstrip(".")
    return [size, f"Méthodes et moyens pédagogiques et techniques : {methods}."]


def _get_payment_clauses(payer: Payer, settings: FinanceSettings) -> list[str]:
    days = settings.training_payment_days
    options = ", et les options en entier" if any(fee.options_price for fee in payer.fees) else ""
    return [
        f"La facture se règle sous {days} jours, par l’un des moyens qu’elle indique.",
        "En cas de cessation anticipée de la formation ou d’abandon, le prix est dû au prorata des heures "
        f"suivies{options}.",
    ]


def get_session_details(session: CourseSession) -> dict:
    """Return when and where a session takes place. A document is outdated once this differs from its own."""
    return {
        "when": _format_session(session),
        "modality": session.get_modality_display(),
        "slots": [
            f"{french_date(slot.day, 'l j F Y')}, de {french_time(slot.starts_at)} à "
            f"{french_time(slot.ends_at)}"
            for slot in session.slots.all()
        ],
    }


def describe_activity_declaration(course: Course) -> str:
    """Return the provider's number as sales documents must state it (Code du travail, R6351-6), or "".

    A number begins with the code of the region that registered it. Those of the regions that merged in 2016
    are taken to be from the network's region.

    Raises:
        BusinessRuleError: The region is unknown.
    """
    number = course.provider.nda_number
    if not (number and course.is_training):
        return ""
    region = (
        Region.objects.filter(code=number[:2]).first()
        or Region.objects.filter(pk__in=TerritorySettings.objects.values("region")).first()
    )
    if region is None:
        raise BusinessRuleError(
            "Le document doit nommer la région de la déclaration d’activité : indiquez la région du réseau "
            "dans les paramètres."
        )
    return (
        f"Déclaration d’activité enregistrée sous le numéro {number} auprès du préfet de région "
        f"{elide('de', region.name)}."
    )


def list_missing_agreement_details(course: Course) -> list[str]:
    """Name what an agreement must state and the course does not (Code du travail, L6353-4 and D6353-1)."""
    details = {
        "les objectifs": course.objectives.strip(),
        "le programme": format_programme(course),
        "les méthodes pédagogiques": course.teaching_methods,
        "l’évaluation": course.evaluation,
        "les intervenants": course.team.teaching().exists(),
    }
    return [name for name, value in details.items() if not value]


def describe_sale(session: CourseSession, payer: Payer, is_prorated: bool = False) -> list[str]:
    """Return the sentences that a quote or an invoice prints above its lines.

    Args:
        is_prorated: Each line states the hours and days of its person, so they are not stated once for all.
    """
    nature = "Action de formation" if session.course.is_training else "Participation à l’événement"
    if is_prorated:
        sentences = [f"{nature}. Seules les heures suivies sont facturées."]
    else:
        sentences = [f"{nature}, {format_hours(session.hours)}{PER_PERSON}{_format_session(session)}."]
    if payer.kind == Fee.Payer.FUND:
        siret = f", SIRET {payer.siret}" if payer.siret else ""
        sentences.append(f"Pour les salariés de {', '.join(payer.employer)}{siret}.")
    return sentences


def list_schedule_phrases(session: CourseSession) -> list[str]:
    """Return the words with which `describe_sale()` would give the length, days and hours of a session."""
    days = [format_date_and_hours(Slot(sitting.starts_at, sitting.ends_at)) for sitting in session.sittings]
    return [f", {format_hours(session.hours)}{PER_PERSON}", *days]


def states_other_schedule(notes: str, phrases: Iterable[str]) -> bool:
    """Return whether the notes of an invoice give a schedule, and it is not that of some phrases.

    An invoice for the hours attended has none in its notes. See `list_schedule_phrases()`.
    """
    if PER_PERSON not in notes:
        return False
    # An issued invoice never changes, and some give their length as « 1,5 heure ».
    notes = DECIMAL_HOURS_PATTERN.sub(lambda match: format_hours(Decimal(f"{match[1]}.{match[2]}")), notes)
    return any(phrase not in notes for phrase in phrases)


def format_attended_hours(fee: Fee) -> str:
    """Return, for example, « 7 heures suivies sur 14 »."""
    hours = fee.attended_hours or 0
    attended = "suivie" if hours in (0, 1) else "suivies"
    planned = fee.registration.session.hours
    total = format_hours(planned) if hours % 1 or planned % 1 else figure(planned)
    return f"{format_hours(hours)} {attended} sur {total}"


def describe_attended_days(fee: Fee) -> str:
    """Describe the hours and days that a person attended, for their line of an invoice."""
    registration = fee.registration
    slots = registration.session.slots.all()
    timetable = get_attended_timetable(
        slots, registration.get_attended_slots(), registration.attends_remotely
    )
    price = fee.price - min(fee.options_price, fee.price)
    options = f" (options : {euros(fee.price - price)} en sus)" if price < fee.price else ""
    prorated = f", au prorata du prix convenu de {euros(price)}{options}" if fee.is_partly_attended else ""
    hours = format_attended_hours(fee)
    return f"{_describe_ticket(fee)}{hours}{prorated} : {_format_dates_and_place(timetable)}."


def describe_options(fee: Fee) -> str:
    """Name the ticket, and split the agreed price between the seat and its paid options. It may be empty."""
    price = min(fee.options_price, fee.price)
    ticket = _describe_ticket(fee)
    if not price:
        return ticket.strip()
    # An option that has become free since is no longer named.
    labels = [option.label for option in fee.registration.options.all() if option.price]
    names = format_list(labels or ["options"])
    return f"{ticket}Prix convenu : inscription {euros(fee.price - price)}, {names} {euros(price)}."


def _describe_ticket(fee: Fee) -> str:
    """Return a sentence such as « Billet : À distance. », followed by a space, or ""."""
    ticket_type = fee.registration.ticket_type
    return f"Billet : {ticket_type}. " if ticket_type else ""


def _format_session(session: CourseSession) -> str:
    if not session.starts_at:
        return "à une date à fixer"
    # Issued documents are compared with this text: any other wording would make them all outdated.
    return _format_dates_and_place(build_timetable(session.sittings, with_time_zone=False))


def _format_dates_and_place(timetable):
    """Return, for example, « jeudi 28 janvier 2027, de 9 h à 17 h, Salle Garonne, Albi »."""
    return ", ".join(filter(None, (format_list(timetable.days), timetable.place)))


def _get_course_details(course: Course) -> dict:
    """Return the course details that an agreement must state (Code du travail, L6353-1 and L6353-4)."""
    trainers = [member.trainer for member in course.team.teaching()]
    objectives = [line.strip() for line in course.objectives.splitlines() if line.strip()]
    return {
        "title": course.public_title(),
        "objectives": objectives,
        "programme": format_programme(course),
        "prerequisites": course.prerequisites,
        "professions": [str(profession) for profession in course.professions.all()],
        "evaluation": course.evaluation,
        "trainers": [f"{trainer.person.formal_name}, {trainer.qualifications}" for trainer in trainers],
        "accessibility": course.accessibility_contact,
    }
