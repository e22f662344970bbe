"""What happens to people and organisations, through « Signaler un changement », with outcomes at random."""

from collections.abc import Mapping
from datetime import timedelta
from functools import partial
from typing import Any

from django.db.models import Model

from association.involvements.events import PERSON_EVENTS, EventKind
from association.life_events.backoffice.choices import PREFIX
from association.life_events.backoffice.entry import URL_NAMES
from association.life_events.models import LifeEvent, Step
from association.organisations.models import Organisation
from association.people.models import Person
from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.kinds import SUPERUSER
from benchmarks.years_drill.pages import Page, Refused, url
from cms.backoffice.roles import Role

CONFIRM = "Confirmer le changement"
#: How many days after today an event takes effect. Some are entered late, and some are planned.
DELAYS = (-20, 0, 0, 0, 10, 45)
#: The events that take a member away are drawn less often, so that the network keeps some.
WEIGHTS = {EventKind.LEAVING: 0.4, EventKind.ABSORPTION: 0.4}


def enter_event(browser: Browser, record: Model, kind: EventKind, values: Mapping[str, Any]) -> Page:
    """Enter an event with its usual outcomes, and return its page."""
    preview = browser.submit(_get_entry_url(record, kind), values)
    return browser.submit(preview, button=CONFIRM, fill=False)


def _get_entry_url(record: Model, kind: EventKind) -> str:
    return url(URL_NAMES[record._meta.label], record, evenement=kind.value)


def draw_event(drill: Drill) -> None:
    """Enter any event. It is sometimes corrected or taken back a few days later."""
    [kind] = drill.random.choices(list(EventKind), [WEIGHTS.get(kind, 1) for kind in EventKind])
    # The administrator of members leaves to a colleague what they may not decide.
    browser = drill.as_role(drill.random.choice([SUPERUSER, Role.MEMBERSHIP_ADMINISTRATOR]))
    preview = browser.submit(_get_entry_url(_draw_record(drill, kind), kind), _draw_values(drill, kind))
    _submit_choices(drill, browser, preview, CONFIRM)
    event = LifeEvent.objects.latest("pk")
    if follow_up := drill.random.choice([None, None, _correct, _take_back]):
        day = drill.today + timedelta(days=drill.random.randint(0, 15))
        drill.schedule(day, partial(follow_up, event=event))


def _draw_record(drill: Drill, kind: EventKind) -> Model:
    records: Any = Organisation.objects.members()
    if kind in PERSON_EVENTS:
        records = Person.objects.filter(
            departed_on=None, affiliations__isnull=False, affiliations__end_on=None
        )
    if not (candidates := list(records.distinct().order_by("pk"))):
        raise Refused(f"Nobody is left for « {kind.label} ».")
    return drill.random.choice(candidates)


def _draw_values(drill: Drill, kind: EventKind) -> dict[str, Any]:
    """Return the date, and what the form of a kind needs although none of its fields is required."""
    delay = drill.random.choice(DELAYS)
    first_name, last_name, email = drill.values.person()
    member = _draw_record(drill, EventKind.ABSORPTION)
    values: dict[EventKind, dict[str, Any]] = {
        EventKind.EMPLOYER: {"new_organisation": member, "address": drill.random.choice(["", email])},
        EventKind.FUNCTION: {"function": f"Chef du service {last_name}"},
        EventKind.NAME: {"last_name": last_name},
        EventKind.DIRECTOR: {"first_name": first_name, "last_name": last_name, "email": email},
        EventKind.RENAMING: {"name": f"Hôpital {last_name}", "display_name": f"Hôpital {last_name}"},
        EventKind.ABSORPTION: {"into": member},
    }
    if kind == EventKind.DEATH:
        delay = min(delay, 0)
    return values.get(kind, {}) | {"on": drill.today + timedelta(days=delay)}


def _submit_choices(drill: Drill, browser: Browser, page: Page, button: str) -> None:
    """Choose another outcome than the usual one for some rows, with somebody to take them over."""
    choices: dict[str, Any] = {}
    for name, control in page.form(button).controls.items():
        if name.startswith(PREFIX) and name.endswith("-successor"):
            choices[name] = _draw_record(drill, EventKind.POST_END)
        elif name.startswith(PREFIX) and control.options and drill.random.random() < 0.3:
            choices[name] = drill.random.choice(list(control.options))
    try:
        browser.submit(page, choices, button=button, fill=False)
    except Refused:  # Whoever was drawn may not take the row over.
        browser.submit(page, button=button, fill=False)


def _correct(drill: Drill, event: LifeEvent) -> None:
    browser = drill.as_role(SUPERUSER)
    form = browser.submit(event.get_backoffice_url(), button="Corriger", fill=False)
    preview = browser.submit(form, {"on": drill.today}, fill=False)
    browser.submit(preview, button=CONFIRM, fill=False)


def _take_back(drill: Drill, event: LifeEvent) -> None:
    drill.as_role(SUPERUSER).submit(url("life_event_cancel", event), fill=False)


def decide_tasks(drill: Drill) -> None:
    browser = drill.as_role(SUPERUSER)
    for event in LifeEvent.objects.filter(steps__state=Step.State.TO_DECIDE).distinct().order_by("pk"):
        with drill.surviving():
            _submit_choices(
                drill, browser, browser.get(event.get_backoffice_url()), "Enregistrer la décision"
            )
