"""Dues, invoices, the bank's statements and the closing of the year."""

from datetime import date, timedelta
from decimal import Decimal

from django.db.models import QuerySet

from association.finance.models import Invoice, Payment
from association.membership.models import College
from benchmarks.years_drill.calendar.steps import at, choose, plan_step, take_step
from benchmarks.years_drill.checks.documents import note_copy
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.memory import BankOperation, get_memory
from benchmarks.years_drill.pages import Upload, url
from cms.backoffice.roles import Role

#: The chance that an unpaid invoice is paid during a month, and that the payment is only half of it.
PAYMENT_CHANCE = 0.3
PART_PAYMENT_CHANCE = 0.15
#: Each statement repeats this many lines of the previous one.
OVERLAP = 1
#: The details of a customer who has no record.
CUSTOMER = {"customer_address": "2 rue Neuve\n75011 Paris", "email": "comptabilite@client.invalid"}


def set_up_invoicing(drill: Drill) -> None:
    drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR).submit(
        url("wagtailsettings:edit", "finance", "financesettings"),
        {"iban": "FR7630006000011234567890189", "siret": "73282932000074"},
    )


def call_dues(drill: Drill) -> None:
    """Set this year's rates, then call the dues of every member."""
    colleges = College.objects.filter(in_use=True).order_by("pk")
    rates = {f"amount_{college.pk}": drill.random.randrange(200, 900, 25) for college in colleges}
    secretary = drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    secretary.submit(url("due:rates", drill.today.year), rates)
    secretary.submit(url("due:call_all", drill.today.year))


def type_invoice(drill: Drill, customer: str, label: str, amount: int) -> Invoice:
    """Issue a free invoice to a customer who has no record."""
    accountant = drill.as_role(Role.ACCOUNTANT)
    values = CUSTOMER | {"customer_name": customer}
    preview = accountant.submit(url("invoice:free"), values | {"label_1": label, "total_1": amount})
    accountant.submit(preview, button="Établir la facture")
    return Invoice.objects.filter(customer_name=customer).latest("pk")


def invoice_room(drill: Drill) -> None:
    type_invoice(drill, "Association Exemple", "Salle", 1200)


def hand_out_receipt(drill: Drill) -> None:
    payments = Payment.objects.filter(cancelled_on=None, refunded_payment=None)
    record = url("payment:inspect", choose(drill, payments.order_by("pk"), "payment"))
    accountant = drill.as_role(Role.ACCOUNTANT)
    receipt = accountant.download(accountant.get(record), "Télécharger (PDF)")
    note_copy(drill, "receipt", record, receipt.content)


def _get_unpaid_invoices() -> QuerySet[Invoice]:
    """Return the unpaid invoices, but for those that their customer has yet to receive on Chorus Pro."""
    return Invoice.objects.unpaid().exclude(pk__in=Invoice.objects.to_deposit().values("pk")).order_by("pk")


def remind_debtors(drill: Drill) -> None:
    for invoice in Invoice.objects.late().order_by("pk")[:3]:
        take_step(drill, remind_debtor, invoice)


def remind_debtor(drill: Drill, invoice: Invoice) -> None:
    drill.as_role(Role.ACCOUNTANT).submit(url("invoice:relancer", invoice), {"invoices": [invoice]})


def deposit_bad_cheque(drill: Drill) -> None:
    """Record a cheque and take it to the bank, which returns it after the next statement."""
    invoice = choose(drill, _get_unpaid_invoices(), "unpaid invoice")
    number = drill.values.digits(7)
    payment = {"amount": invoice.outstanding, "means": "cheque", "reference": number}
    drill.as_role(Role.ACCOUNTANT).submit(url("invoice:payer", invoice), payment)
    book(drill, f"REMISE CHEQUE {number} {invoice.number}", invoice.outstanding)
    return_day = drill.today + timedelta(days=35)
    plan_step(drill, at(return_day, 8), return_cheque, number, invoice.outstanding)


def return_cheque(drill: Drill, number: str, amount: Decimal) -> None:
    book(drill, f"CHEQUE IMPAYE {number}", -amount)


def book(drill: Drill, label: str, amount: Decimal) -> None:
    get_memory(drill).bank.append(BankOperation(drill.today, label, amount))


def import_statement(drill: Drill, payment_chance: float = PAYMENT_CHANCE) -> None:
    """Let some customers pay, import the statement, and accept the first match of each of its lines."""
    for invoice in _get_unpaid_invoices():
        if drill.random.random() < payment_chance:
            share = 2 if drill.random.random() < PART_PAYMENT_CHANCE else 1
            label = f"VIR SEPA {invoice.customer_name.upper()} {invoice.number}"
            book(drill, label, round(max(invoice.outstanding / share, Decimal("0.01")), 2))
    book(drill, "FRAIS TENUE DE COMPTE", Decimal("-12.50"))

    memory = get_memory(drill)
    accountant = drill.as_role(Role.ACCOUNTANT)
    statement = _write_statement(memory.bank[max(memory.imported_count - OVERLAP, 0) :])
    page = accountant.submit(url("bankline:reconciliation"), {"file": statement}, fill=False)
    if not page.has_acted:  # The site has doubts, and shows what it read.
        page = accountant.submit(page, button="Importer", fill=False)
    memory.imported_count = len(memory.bank)

    form = next(form for form in reversed(page.forms))
    matches = {
        name: next((value for value in control.options if value not in ("", "ignore")), None)
        for name, control in form.controls.items()
        if name.startswith("line-")
    }
    accountant.submit(form, matches | {"confirm": "on"}, fill=False)


def _write_statement(operations: list[BankOperation]) -> Upload:
    rows = [
        f'{day:%d/%m/%Y};"{" ".join(label.replace(chr(34), "").split())}";{str(amount).replace(".", ",")}'
        for day, label, amount in operations
    ]
    return Upload("releve.csv", "\r\n".join(["Date;Libellé;Montant", *rows]).encode("cp1252", "replace"))


def export_journal(drill: Drill, until: date) -> None:
    drill.as_role(Role.ACCOUNTANT).submit(url("finance_journal_new"), {"until": until})


def close_year(drill: Drill, year: int) -> None:
    take_step(drill, export_journal, date(year, 12, 31))
    drill.as_role(Role.ACCOUNTANT).submit(url("finance_close_year", annee=year))
