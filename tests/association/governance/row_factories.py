"""Creates bodies, meetings and their rows in any state, without the services, for the tests of queries."""

from datetime import timedelta
from itertools import count

from association.governance.models import Body, Meeting, Resolution
from tests import factories
from tests.association.row_factories import build_period, days_from_today, noon_in_days

numbers = count(1)


def create_body(kind="committee", **fields):
    name = f"instance-{next(numbers)}"
    row = Body.objects.create(name=name, short_name=name, slug=name, kind=kind, **fields)
    row.rule_sets.create(version=1, effective_on=days_from_today(-90))
    return row


def create_seat(of=None, **fields):
    return (of or create_body()).seats.create(label=f"Siège {next(numbers)}", **build_period() | fields)


def create_mandate(person=None, on=None, **fields):
    return (on or create_seat()).mandates.create(
        person=person or factories.create_person(), **build_period() | fields
    )


def create_meeting(of=None, in_days=10, state="convened", **fields):
    of = of or create_body()
    starts_at = noon_in_days(in_days)
    return Meeting.objects.create(
        body=of,
        rule_set=of.rule_sets.first(),
        title="Séance",
        starts_at=starts_at,
        ends_at=starts_at + timedelta(hours=2),
        state=state,
        **fields,
    )


def create_participant(at=None, **fields):
    """Convene a member. A seat is convened in the name of its holder on the day of the meeting."""
    at = at or create_meeting()
    defaults = {"invited_at": noon_in_days(-30)}
    if "seat" in fields:
        holder = fields["seat"].mandates.active(at.day).filter(kind="holder").first()
        defaults["person"] = holder and holder.person
    return at.participants.create(**defaults | fields)


def create_guest(person, at=None, **fields):
    return create_participant(at, person=person, is_guest=True, vote_weight=0, **fields)


def create_item(at=None, kind="decision", **fields):
    return (at or create_meeting()).items.create(title="Point", kind=kind, **fields)


def create_resolution(of=None, state="adopted", **fields):
    return Resolution.objects.create(item=of or create_item(), text="Texte", state=state, **fields)


def create_ballot(at=None, **fields):
    return create_resolution(create_item(at), "prepared").ballots.create(opened_at=noon_in_days(0), **fields)
