"""Yearly dues. Real members have all paid; only fictitious ones are late, partly paid or exempt."""

from datetime import date, timedelta
from decimal import Decimal
from itertools import chain, cycle, repeat

from django.db.models import prefetch_related_objects

from association.finance.journal.closing import close_year, export_new_entries
from association.finance.models import FinanceSettings, Payment
from association.finance.services.invoices import issue_credit_note
from association.finance.services.payments import record_payment
from association.membership.dues.services.dues import issue_call
from association.membership.models import Due, DuesRate, DuesSettings, Membership
from association.organisations.models import Organisation
from cms.core.dated import today
from demo.association.organisations.organisations import SOURCE, is_invented
from demo.size import by_size
from demo.utils.randomness import seeded_random
from demo.utils.records import update_record

#: Euros a year by college; users' associations pay nothing.
AMOUNTS = {
    "etablissements-autorises": "1500.00",
    "autres-etablissements": "600.00",
    "centres-de-coordination": "0.00",
    "liberaux": "150.00",
    "usagers": "0.00",
    "autres-membres": "250.00",
}
#: Year → (decision, date of the call for dues, due date).
YEARS = {
    2025: ("Assemblée générale du 20 juin 2024, résolution n° 6",
           date(2025, 1, 20), date(2025, 3, 31)),
    2026: ("Assemblée générale du 20 juin 2025, résolution n° 5",
           date(2026, 1, 19), date(2026, 3, 31)),
}  # fmt: skip
#: The statuses given in rotation to the latest dues of fictitious members.
PAYMENT_SCENARIOS = ("paid", "late", "reduced", "partly", "exempt", "paid", "to_call", "called", "paid")
RECENT_CALL_DATES = date(2026, 11, 16), date(2027, 1, 31)
#: A fictitious public body whose recent call is still to deposit on Chorus Pro.
PUBLIC_BUYER = "Centre de santé des Cévennes"


def create_dues(colleges):
    """Create the rates, dues, calls and payments. `colleges` maps slugs to colleges."""
    update_record(
        FinanceSettings.load(),
        siret="00000000000000",
        how_to_pay="Virement au compte du réseau, IBAN FR00 0000 0000 0000 0000 0000 000.\n"
        "Chèque à l’ordre du réseau, à son adresse.",
    )
    update_record(
        DuesSettings.load(),
        arrears_suspend_vote=True,
        article="Article 8 des statuts : « le droit de vote est suspendu tant que "
        "la cotisation n’est pas réglée »",
        grace_days=60,
    )
    Organisation.objects.filter(source=SOURCE, sector=Organisation.Sector.UNKNOWN).update(
        sector=Organisation.Sector.NON_PROFIT
    )
    Organisation.objects.filter(name=PUBLIC_BUYER).update(
        sector=Organisation.Sector.PUBLIC, siret="00000000000018", service_code="FINANCES"
    )
    DuesRate.objects.bulk_create(
        [
            DuesRate(college=colleges[slug], year=year, amount=Decimal(amount), decision=decision)
            for year, (decision, _, _) in YEARS.items()
            for slug, amount in AMOUNTS.items()
        ]
    )
    by_key = {college.pk: slug for slug, college in colleges.items()}
    for year in by_size(small=[max(YEARS)], full=list(YEARS)):
        _, called_on, due_on = YEARS[year]
        _call_year(_create_dues(year, called_on, by_key), called_on, due_on)


def close_first_year():
    export_new_entries(until=date(min(YEARS), 12, 31))
    close_year(year=min(YEARS))


def _create_dues(year, called_on, slugs):
    """Create a year's dues, and return the scenario of each one that has an amount."""
    members = Membership.objects.active(called_on).with_college(called_on).select_related("organisation")
    dues = Due.objects.bulk_create(
        Due(
            membership=row,
            year=year,
            college_id=row.college_id,
            amount=Decimal(AMOUNTS[slugs[row.college_id]]),
        )
        for row in members.order_by("organisation__search_text", "pk")
    )
    prefetch_related_objects(dues, "college")
    scenarios = {due: "paid" for due in dues if due.amount}
    fictitious = [due for due in scenarios if is_invented(due.membership.organisation)]
    latest = by_size(small=chain(PAYMENT_SCENARIOS, repeat("to_call")), full=cycle(PAYMENT_SCENARIOS))
    rotation = latest if year == max(YEARS) else ("paid", "late")
    scenarios |= dict(zip(fictitious, rotation, strict=False))
    if year == max(YEARS):
        scenarios |= {due: "called" for due in fictitious if due.membership.organisation.name == PUBLIC_BUYER}
    return scenarios


def _call_year(scenarios, called_on, due_on):
    """Issue the calls without e-mails, then record the payments in order of date."""
    payments = []
    for due, scenario in sorted(scenarios.items(), key=lambda pair: pair[1] == "called"):
        if scenario == "to_call":
            continue
        if scenario == "reduced":
            due.reduction = due.amount / 2
            due.reduction_reason = "Demi-tarif, décision du bureau"
        if scenario == "called":
            on, deadline = RECENT_CALL_DATES
        else:
            on = called_on
            deadline = due_on
        invoice = issue_call(due, on=on, due_on=deadline, send=False)
        if scenario == "exempt":
            reason = "Association en création, décision du bureau"
            issue_credit_note(invoice=invoice, reason=reason, on=due_on, send=False)
        elif scenario in ("paid", "reduced", "partly"):
            rng = seeded_random(f"{due.membership}{due.year}")
            day = min(called_on + timedelta(days=rng.randint(6, 60)), today())
            means = Payment.Means.CHEQUE if rng.random() < 0.2 else Payment.Means.TRANSFER
            payments.append((day, invoice, invoice.total / (2 if scenario == "partly" else 1), means))
    Due.objects.bulk_update(scenarios, ["invoice", "reduction", "reduction_reason"])
    for day, invoice, amount, means in sorted(payments, key=lambda payment: payment[0]):
        record_payment(invoices=[invoice], amount=amount, received_on=day, means=means, on=day)
