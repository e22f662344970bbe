"""The ordinary year of a small network, which is lived again each year with other sizes and dates.

People act through HTTP. They read the database only to find a record, as they would in a list.

From the fourth month, a seed also lives some of the `stories`. What only a step can know, it checks with
`expect()`. A step is skipped if a random action has cancelled or merged what it needs. With `--actions 0`
none should be, and one that is always skipped in several seeds needs mending.
"""

from datetime import date, datetime, time, timedelta
from functools import partial

from django.utils import timezone

from association.governance.models import Body
from benchmarks.years_drill.calendar import (
    customers,
    meetings,
    money,
    network,
    newsletters,
    observatory,
    orders,
    sponsors,
    stories,
    training,
)
from benchmarks.years_drill.calendar.steps import plan_step
from benchmarks.years_drill.engine import Drill


def plan(drill: Drill) -> None:
    """Schedule the founding of the network, then each of its years."""
    plan_founding(drill, member_count=drill.random.randint(7, 9))
    for year in range(drill.start.year, drill.end.year + 1):
        _plan_year(drill, year)
    stories.plan(drill)


def plan_founding(drill: Drill, *, member_count: int) -> None:
    """Schedule what turns the empty site into that of a network, on its first day."""
    for step in (
        network.describe_network,
        network.open_site_sections,
        network.keep_for_the_team,
        money.set_up_invoicing,
        network.create_colleges,
        network.adopt_founding_texts,
        *[network.admit_member] * member_count,
        customers.admit_public_hospital,
        network.open_representative_account,
        meetings.create_bodies,
        training.set_up_provider,
        newsletters.create_newsletter,
        observatory.create_boards,
        observatory.validate_directories,
    ):
        plan_step(drill, drill.start, step)


def _pick_day(drill: Drill, year: int, month: int, first: int = 10, last: int = 26) -> date:
    """Return a weekday of a month, between two of its days."""
    days = [date(year, month, number) for number in range(first, last + 1)]
    return drill.random.choice([day for day in days if day.weekday() < 5])


def _plan_year(drill: Drill, year: int) -> None:
    pick = partial(_pick_day, drill, year)
    if year > drill.start.year:
        plan_step(drill, pick(1, 3, 7), money.close_year, year - 1)
        plan_step(drill, pick(1, 3, 7), observatory.publish_report, year - 1)
        plan_step(drill, pick(1), observatory.add_organ)
        plan_step(drill, pick(1), network.change_college)
    call_day = pick(1)
    plan_step(drill, call_day, money.call_dues)
    plan_step(drill, call_day, customers.send_member_pages)
    plan_step(drill, call_day, customers.deposit_call)
    # No statement comes between it and the checks, which thus see the debt.
    plan_step(drill, pick(4, 1, 7), customers.absorb_member)
    plan_step(drill, pick(12, 10, 20), customers.pay_twice)
    for month in range(1, 13):
        evening = timezone.make_aware(datetime.combine(pick(month, 25, 28), time(17)))
        plan_step(drill, evening, money.import_statement)
    for month in (4, 7, 10):
        plan_step(drill, pick(month), money.remind_debtors)
    plan_step(drill, pick(drill.random.randint(2, 5)), money.deposit_bad_cheque)
    plan_step(drill, pick(5), money.hand_out_receipt)
    plan_step(drill, pick(9), money.invoice_room)

    for month in drill.random.sample(range(2, 12), 2):
        plan_step(drill, pick(month), network.admit_member)
    plan_step(drill, pick(3), network.open_representative_account)
    plan_step(drill, pick(drill.random.randint(4, 11)), network.visit_espace)
    plan_step(drill, pick(9), network.rename_member)
    plan_step(drill, pick(drill.random.randint(2, 11)), network.write_to_members)

    for month, kind in (
        (2, Body.Kind.EXECUTIVE_BOARD),
        (4, Body.Kind.BOARD),
        (10, Body.Kind.EXECUTIVE_BOARD),
    ):
        meetings.plan_board_meeting(drill, kind, pick(month))
    meetings.plan_assembly(drill, pick(6))
    plan_step(drill, pick(2 if year == drill.start.year else 7), meetings.declare_officers)

    for month, price in ((3, 0), (5, 120), (11, drill.random.choice([0, 90]))):
        training.plan_course(drill, pick(month), price=price, seats=drill.random.randint(3, 5))
    plan_step(drill, pick(2), orders.sell_seats_to_employer)
    plan_step(drill, pick(3), sponsors.rent_stands)
    plan_step(drill, pick(12), network.erase_former_trainee)

    for month in (2, 5, 9, 12):
        day = pick(month)
        plan_step(drill, day - timedelta(days=1), newsletters.subscribe)
        plan_step(drill, day, newsletters.send_issue)
        plan_step(drill, day + timedelta(days=1), newsletters.opt_out)
    for month in (3, 6, 12):
        plan_step(drill, pick(month, 24, 28), observatory.upload_counts)
    plan_step(drill, pick(9, 24, 28), observatory.upload_regional_export)
