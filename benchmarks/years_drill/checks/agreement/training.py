"""Seats, the people on an order and sponsors' amounts are the same for staff, payers and the public."""

import re
from decimal import Decimal
from urllib.parse import urlencode

from django.utils import timezone

from association.finance.models import Invoice, InvoiceLine
from benchmarks.years_drill.checks.agreement.figures import Figure, compare, compare_values
from benchmarks.years_drill.checks.screens import (
    Row,
    add_up,
    add_up_by,
    open_page,
    parse_number,
    read_archive,
    read_export,
    read_number,
    read_pdf,
)
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.kinds import SUPERUSER
from benchmarks.years_drill.memory import get_memory
from benchmarks.years_drill.pages import Page, url
from cms.core.models import AuditEntry
from training.catalogue.models import CourseSession

SEATED = ("Confirmée", "Place proposée", "Présent", "Absent")
REGISTER = "/financement-formations/"
STATEMENT = "Relevé des présences.pdf"


def check_seats_taken(drill: Drill) -> None:
    staff = drill.as_role(SUPERUSER)
    exported = {
        (row["Référence de la formation"], row["Début"]): parse_number(row["Places réservées"])
        for row in read_export(staff, url("coursesession:index", export="csv"))
    }
    for session in CourseSession.objects.exclude(starts_at=None).filter(cancelled_on=None).order_by("pk"):
        start = f"{timezone.localtime(session.starts_at):%d/%m/%Y %H:%M}"
        rows = read_export(staff, url("registration:index", session=session, export="csv"))
        record = open_page(staff, url("coursesession:inspect", session))
        form = open_page(staff, url("coursesession:edit", session)).form(field="external_seats_taken")
        unnamed = parse_number(form.controls["external_seats_taken"].values[0])
        taken = {
            "the sessions": exported[session.course.reference, start],
            "the registrations": sum(row["Statut"] in SEATED for row in rows) + unnamed,
            "the session's record": _read_seats_bars(record, unnamed),
        }
        if session.course.sessions.filter(starts_at=session.starts_at).count() > 1:
            del taken["the sessions"]  # Their export does not tell apart two that start together.
        compare_values(drill, Figure.SEATS_TAKEN, f"session {session.pk}", taken)


def _read_seats_bars(record: Page, unnamed: Decimal) -> Decimal:
    """Return the seats taken. Without an overall limit, only each kind of ticket has a bar."""
    if "Toutes les places Prises" in record.text:
        return read_number(record, "Toutes les places Prises")
    return sum(map(parse_number, re.findall(r"Prises (\d+)", record.text)), unnamed)


def check_orders(drill: Drill) -> None:
    """Compare whom the payer's proof names, once it is ready, with its invoices and the page of the order."""
    # An invoice keeps the name of an erased person, and nothing else does.
    lines = InvoiceLine.objects.filter(seat__isnull=False, seat__registration__person=None)
    erased = " ".join(lines.values_list("label", flat=True)).lower()
    for link, ordered_names in get_memory(drill).orders.items():
        names = [name for name in ordered_names if name.lower() not in erased]
        office = drill.visitor()
        page = office.get(link)
        if page.status != 200 or "Vos justificatifs" not in page.text:
            continue
        files = read_archive(office.download(page, "Télécharger les justificatifs"))
        invoices = [content for name, content in files.items() if name.startswith("Facture ")]
        places = {
            "its invoices": " ".join(map(read_pdf, invoices)),
            "the proof": read_pdf(files[STATEMENT]),
            "its page": page.text,
        }
        readings = {
            place: {name: name.lower() in text.lower() for name in names} for place, text in places.items()
        }
        compare(drill, Figure.PEOPLE_ON_ORDER, readings)


def check_sponsors(drill: Drill) -> None:
    """Compare what the public register gives for each sponsor with its invoices and its course's page."""
    if drill.visitor().get(REGISTER).status != 200:  # Staff may unpublish it.
        return
    lines = read_export(drill.visitor(), f"{REGISTER}financements.csv", delimiter=",")
    registered = add_up_by(lines, "nomAttribuant", "montant")
    invoices = read_export(drill.as_role(SUPERUSER), url("invoice:index", export="csv"))
    for sponsor, slug in get_memory(drill).sponsors.items():
        if sponsor not in registered:  # Its course was withdrawn, or it was renamed.
            continue
        register = open_page(drill.visitor(), f"{REGISTER}?{urlencode({'financeur': sponsor})}")
        amounts = {
            "the register": read_number(register, "Financements"),
            "its export": registered[sponsor],
        }
        if (course := drill.visitor().get(f"/formations/{slug}/")).status == 200:
            amounts["the course's page"] = read_number(course, re.escape(sponsor))
        compare_values(drill, Figure.SPONSORSHIP, sponsor, amounts)
        own = [row for row in invoices if row["Au nom de"] == sponsor]
        if own and not _is_untied(sponsor):
            _compare_with_invoices(drill, sponsor, register, own)


def _is_untied(sponsor: str) -> bool:
    """Return whether staff have said that an invoice of a sponsor is not that of its line."""
    numbers = list(Invoice.objects.filter(customer_name=sponsor).values_list("number", flat=True))
    untyings = AuditEntry.objects.filter(action="charter.untie_invoice").values_list("data", flat=True)
    return any(data["invoice"] in numbers for data in untyings)


def _compare_with_invoices(drill: Drill, sponsor: str, register: Page, invoices: list[Row]) -> None:
    """Compare a sponsor's invoices with what the register says is invoiced, or else with its only amount."""
    billed = {sponsor: add_up(invoices, "Montant")}
    shown = {sponsor: read_number(register, "Financements")}
    if "Facturé :" in register.text:
        billed[f"{sponsor}, paid"] = add_up(invoices, "Payé")
        shown = {
            sponsor: read_number(register, "Facturé"),
            f"{sponsor}, paid": read_number(register, r"€\. Reçu"),
        }
    compare(drill, Figure.SPONSOR_INVOICES, {"the register": shown, "the invoices": billed})
