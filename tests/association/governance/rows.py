"""Creates bodies, meetings and their rows in any state, without the services, for the tests of queries."""

from datetime import timedelta
from itertools import count

from association.governance.models import Body, Meeting, Resolution
from tests import factories
from tests.association.scoping import day, noon, period

numbers = count(1)


def body(kind="committee", **fields):
    name = f"instance-{next(numbers)}"
    row = Body.objects.create(name=name, short_name=name, slug=name, kind=kind, **fields)
    row.rule_sets.create(version=1, effective_on=day(-90))
    return row


def seat(of=None, **fields):
    return (of or body()).seats.create(label=f"Siège {next(numbers)}", **period() | fields)


def mandate(person=None, on=None, **fields):
    return (on or seat()).mandates.create(person=person or factories.person(), **period() | fields)


def meeting(of=None, in_days=10, state="convened", **fields):
    of = of or body()
    starts_at = noon(in_days)
    return Meeting.objects.create(
        body=of,
        rule_set=of.rule_sets.first(),
        title="Séance",
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=2),
        state=state,
        **fields,
    )


def participant(at=None, **fields):
    """Convene a member. A seat is convened in the name of its holder on the day of the meeting."""
    at = at or meeting()
    defaults = {"invited_at": noon(-30)}
    if "seat" in fields:
        holder = fields["seat"].mandates.active(at.day).filter(kind="holder").first()
        defaults["person"] = holder and holder.person
    return at.participants.create(**defaults | fields)


def guest(person, at=None, **fields):
    return participant(at, person=person, is_guest=True, vote_weight=0, **fields)


def item(at=None, kind="decision", **fields):
    return (at or meeting()).items.create(title="Point", kind=kind, **fields)


def resolution(of=None, state="adopted", **fields):
    return Resolution.objects.create(item=of or item(), text="Texte", state=state, **fields)


def ballot(at=None, **fields):
    return resolution(item(at), "prepared").ballots.create(opened_at=noon(0), **fields)
