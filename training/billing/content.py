"""What a paper says beside its lines, as plain data: frozen the day it is issued."""

from cms.bank_accounts import unless_iban
from cms.french import enumeration, french_date, french_hour
from cms.pages.models import NetworkSettings
from training.billing.rules.amounts import MENTIONS, RATES, Vat
from training.catalogue.rules.programme_text import as_text


def content_of(session, payer, settings):
    """Of a session, for a Payer, under the BillingSettings of that day."""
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
        "vat_mention": MENTIONS[Vat(settings.vat)],
        "taxed": RATES[Vat(settings.vat)] > 0,
        "how_to_pay": settings.payment_in_words(),
        "course": _programme(session.course),
        "session": {
            "when": _when_and_where(session.timetable) if session.starts_at else "à une date à fixer",
            "modality": session.get_modality_display(),
            "slots": [
                f"{french_date(slot.day, 'l j F Y')}, de {french_hour(slot.starts_at)} à "
                f"{french_hour(slot.ends_at)}"
                for slot in session.slots.all()
            ],
        },
    }


def _when_and_where(timetable):
    """« jeudi 28 janvier 2027, de 9 h à 17 h, Salle Garonne, Albi »."""
    days = unless_iban(enumeration(timetable.days), "aux dates de la session")  # each may have its place
    return ", ".join(filter(None, (days, unless_iban(timetable.place))))


def _programme(course):
    """What the law wants in an agreement (Code du travail, L6353-1 and L6353-4), as it is taught that day."""
    team = course.team.running()
    return {
        "title": unless_iban(course.public_title(), "Formation"),
        "objectives": [line.strip() for line in course.objectives.splitlines() if line.strip()],
        "programme": as_text(course.programme),
        "prerequisites": course.prerequisites,
        "professions": [str(one) for one in course.professions.all()],
        "hours": str(course.hours.normalize()),
        "evaluation": course.evaluation,
        "trainers": [f"{one.trainer.person.formal_name}, {one.trainer.qualifications}" for one in team],
        "accessibility": course.accessibility_contact,
    }
