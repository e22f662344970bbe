"""Who owes how much, and who is late: the same in lists, records, the closing and the member's page."""

import re
from datetime import date
from decimal import Decimal

from association.questions.lists import build_list_url
from association.questions.question import Condition
from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.checks.agreement.figures import Figure, compare, compare_values
from benchmarks.years_drill.checks.screens import (
    NUMBER,
    Row,
    add_up,
    add_up_by,
    open_page,
    parse_number,
    read_export,
    read_number,
    read_table,
    read_text,
)
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.kinds import SUPERUSER
from benchmarks.years_drill.memory import get_memory
from benchmarks.years_drill.pages import Page, get_text, url

LATE = "En retard"
#: The accounts of the dues: those of the year, and those that are called in advance.
DUES_ACCOUNTS = ("756", "487")
#: An imported call has such a number, and is in no journal.
IMPORTED_PREFIX = "H"


def _read_invoices(staff: Browser) -> list[Row]:
    return read_export(staff, url("invoice:index", export="csv"))


def _read_called_dues(staff: Browser) -> list[Row]:
    return [row for row in read_export(staff, url("due:index", export="csv")) if row["N° de l’appel"]]


def _read_aged_balance(staff: Browser) -> list[Row]:
    """Return today's open items. Each has the « Référence » of its customer, as other exports write it."""
    rows = read_export(staff, url("finance_closing", annee=staff.drill.today.year, export="csv"))
    return [row | {"Référence": _pad(row["Compte auxiliaire"])} for row in rows]


def _read_debts(staff: Browser) -> list[Row]:
    """Return the open items that are invoices, and not payments."""
    numbers = {row["Numéro"] for row in _read_invoices(staff)}
    return [row for row in _read_aged_balance(staff) if row["Pièce"] in numbers]


def _pad(account: str) -> str:
    return f"O{account[1:]:0>5}" if re.fullmatch(r"O\d+", account) else account


def check_documents_owed(drill: Drill) -> None:
    staff = drill.as_role(SUPERUSER)
    invoices = add_up_by(_read_invoices(staff), "Numéro", "Reste dû")
    debts = _read_debts(staff)
    readings = {"the invoices": invoices, "the aged balance": add_up_by(debts, "Pièce", "Solde")}
    compare(drill, Figure.OWED_ON_DOCUMENT, readings)

    dues = _read_called_dues(staff)
    by_call = add_up_by(dues, "N° de l’appel", "Reste dû")
    calls = {number: invoices.get(number, 0) for number in by_call}
    compare(drill, Figure.OWED_ON_DOCUMENT, {"the invoices": calls, "the dues": by_call})

    open_calls = [row for row in debts if row["Pièce"] in by_call]
    # Where the export names no debtor, a reader takes the member for it.
    debts_of_dues = [row | {"Débiteur": row.get("Référence du débiteur", row["Référence"])} for row in dues]
    readings = {
        "the aged balance": add_up_by(open_calls, "Référence", "Solde"),
        "the dues": add_up_by(debts_of_dues, "Débiteur", "Reste dû"),
    }
    compare(drill, Figure.DUES_OWED, readings)


def check_customers(drill: Drill) -> None:
    """Compare what each member or former member owes, apart from the credit that it holds."""
    staff = drill.as_role(SUPERUSER)
    balances = add_up_by(_read_debts(staff), "Référence", "Solde")
    for member in read_export(staff, build_list_url("organisation", Condition("membership"), export="csv")):
        reference = member["Référence"]
        pk = int(reference[1:])
        record = open_page(staff, url("organisation:inspect", pk))
        owed = {
            "the aged balance": balances.get(reference, Decimal()),
            "the memberships": parse_number(member["Reste dû"]),
            "its account": _read_account(open_page(staff, url("invoice:organisation_account", pk))),
            "its record": read_number(record, "Reste dû"),
        }
        # The link ends with the role of its reader.
        link = get_memory(drill).member_pages.get(pk)
        if link and (page := drill.visitor().get(link)).status == 200:
            owed["its own page"] = read_number(page, "Reste dû")
        compare_values(drill, Figure.OWED_BY_CUSTOMER, reference, owed)


def _read_account(statement: Page) -> Decimal:
    state = read_text(statement, rf"Compte client : (soldé|{NUMBER} € (?:à recevoir|de ))")
    return parse_number(state.removesuffix(" à recevoir")) if state.endswith("à recevoir") else Decimal()


def check_customers_total(drill: Drill) -> None:
    staff = drill.as_role(SUPERUSER)
    closing = open_page(staff, url("finance_closing", annee=drill.today.year))
    journal = [row for row in _read_journal(staff) if row["CompteNum"].startswith("411")]
    totals = {
        "the aged balance": add_up(_read_aged_balance(staff), "Solde"),
        "its total": parse_number(read_table(closing, "Balance âgée")[-1][-1]),
        "the movements": parse_number(read_table(closing, "Mouvements du compte clients")[-1][-1]),
    }
    if "historique importé (pièces H)" not in closing.text:
        totals["the journal"] = add_up(journal, "Debit") - add_up(journal, "Credit")
    compare_values(drill, Figure.CUSTOMERS_TOTAL, drill.today, totals)


def _read_journal(staff: Browser) -> list[Row]:
    """Return the lines of every year."""
    drill = staff.drill
    period = {"start": date(drill.start.year - 2, 1, 1), "end": drill.today}
    return read_export(staff, url("finance_journal", export="fec", **period), delimiter="\t")


def check_dues_totals(drill: Drill) -> None:
    staff = drill.as_role(SUPERUSER)
    dues = _read_called_dues(staff)
    booked = [row for row in dues if not row["N° de l’appel"].startswith(IMPORTED_PREFIX)]
    income = [row for row in _read_journal(staff) if row["CompteNum"].startswith(DUES_ACCOUNTS)]
    totals = {
        "the dues": add_up(booked, "Montant"),
        "the journal": add_up(income, "Credit") - add_up(income, "Debit"),
    }
    compare_values(drill, Figure.DUES_CALLED, "all years", totals)

    for year, received in add_up_by(dues, "Année", "Reçu").items():
        bar = open_page(staff, url("due:index", year=year))
        owed = add_up_by(dues, "Année", "Reste dû")[year]
        readings = {
            "the export": {f"{year}, received": received, f"{year}, owed": owed},
            "the bar": {
                f"{year}, received": read_number(bar, "€ Payé"),
                f"{year}, owed": read_number(bar, "€ Attendu") + read_number(bar, "€ En retard"),
            },
        }
        compare(drill, Figure.DUES_OF_YEAR, readings)


def check_dues_in_advance(drill: Drill) -> None:
    """Compare what the closing says was called for later years with the dues of those years.

    The closing adds the training that is invoiced in advance, of which the calendar has none.
    """
    staff = drill.as_role(SUPERUSER)
    year = drill.today.year
    closing = open_page(staff, url("finance_closing", annee=year))
    sentences = read_text(closing, r"Cotisations [^.]*? d’avance (.*?) Balance âgée")
    later = [row for row in _read_called_dues(staff) if int(row["Année"]) > year]
    totals = {
        "the dues": add_up(later, "Montant"),
        "the closing": sum(map(parse_number, re.findall(rf"({NUMBER}) €", sentences))),
    }
    compare_values(drill, Figure.DUES_IN_ADVANCE, year, totals)


def check_lateness(drill: Drill) -> None:
    """Compare which invoices are late. One that waits to be deposited on Chorus Pro cannot be paid yet."""
    staff = drill.as_role(SUPERUSER)
    is_late = {row["Numéro"]: row["Statut"] == LATE for row in _read_invoices(staff)}
    chorus = open_page(staff, url("invoice:chorus"))
    waiting = " ".join(map(get_text, chorus.main.xpath(".//tr[.//input[@name='invoices']]")))
    places = {
        "the dues": {row["N° de l’appel"]: row["Statut"] == LATE for row in _read_called_dues(staff)},
        "the list to deposit": {number: False for number in is_late if number in waiting},
    }
    for place, reading in places.items():
        listed = {number: is_late[number] for number in reading}
        compare(drill, Figure.LATENESS, {"the invoices": listed, place: reading})
