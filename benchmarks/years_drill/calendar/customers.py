"""What befalls the members as customers: a rejection on Chorus Pro, a double payment, an absorption."""

from datetime import timedelta

from association.finance.models import Invoice
from association.involvements.events import EventKind
from association.membership.models import Due, Membership
from benchmarks.years_drill.calendar.money import book
from benchmarks.years_drill.calendar.network import admit_member
from benchmarks.years_drill.calendar.steps import choose, find_link, plan_step, take_step
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.life_events import enter_event
from benchmarks.years_drill.memory import get_memory
from benchmarks.years_drill.pages import url
from cms.backoffice.roles import Role

#: The hospital takes this long to give the right number, which is more than the time to pay.
CORRECTION_TIME = timedelta(days=100)


def admit_public_hospital(drill: Drill) -> None:
    admit_member(drill, sector="public")


def send_member_pages(drill: Drill) -> None:
    for membership in Membership.objects.active().order_by("pk"):
        take_step(drill, send_member_page, membership)


def send_member_page(drill: Drill, membership: Membership) -> None:
    """Send the correspondent of a member the link to its page, which they keep."""
    organisation = membership.organisation
    contacts = organisation.contacts.filter(role="correspondent").exclude(email="")
    address = choose(drill, contacts.order_by("pk")[:1], "correspondent").email
    since = drill.now
    secretary = drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    secretary.submit(url("membership:page_link", organisation), {"addresses": address})
    link = find_link(drill, "/mon-organisation/", since=since, to=address)
    get_memory(drill).member_pages[organisation.pk] = link


def deposit_call(drill: Drill) -> None:
    """Deposit a hospital's call on Chorus Pro, which rejects it."""
    call = choose(drill, Invoice.objects.to_deposit().filter(due__isnull=False).order_by("pk"), "call")
    _deposit(drill, call)
    drill.as_role(Role.ACCOUNTANT).submit(url("invoice:rejet", call), {"reason": "N° d’engagement inconnu"})
    plan_step(drill, drill.today + CORRECTION_TIME, deposit_call_again, call)


def deposit_call_again(drill: Drill, call: Invoice) -> None:
    number = f"EJ-{drill.values.digits(4)}"
    drill.as_role(Role.ACCOUNTANT).submit(url("invoice:references", call), {"order_number": number})
    _deposit(drill, call)


def _deposit(drill: Drill, invoice: Invoice) -> None:
    deposit = {"invoices": [invoice]}
    drill.as_role(Role.ACCOUNTANT).submit(url("invoice:chorus"), deposit, button="Enregistrer le dépôt")


def pay_twice(drill: Drill) -> None:
    """Have a member pay once more a call that is settled. The next statement shows it."""
    dues = Due.objects.filter(year=drill.today.year, membership__in=Membership.objects.active())
    call = choose(drill, dues.in_state("paid").exclude(invoice=None).order_by("pk"), "paid call").invoice
    book(drill, f"VIR SEPA {call.customer_name.upper()} {call.number}", call.total)


def absorb_member(drill: Drill) -> None:
    """Admit a clinic, which pays half of its dues. Another member absorbs it, and takes over the rest."""
    absorber = choose(drill, Membership.objects.active().order_by("pk"), "member").organisation
    membership = admit_member(drill)
    secretary = drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR)
    secretary.submit(url("due:rates", drill.today.year))
    secretary.submit(url("due:call_all", drill.today.year))
    call = Invoice.objects.get(due__membership=membership)
    payment = {"amount": round(call.total / 2, 2), "means": "cheque", "reference": drill.values.digits(7)}
    drill.as_role(Role.ACCOUNTANT).submit(url("invoice:payer", call), payment)
    book(drill, f"REMISE CHEQUE {payment['reference']} {call.number}", payment["amount"])
    merger = {"into": absorber, "on": drill.today + timedelta(days=1)}
    enter_event(secretary, membership.organisation, EventKind.ABSORPTION, merger)
