"""The steps of the ordinary year. One that the site refuses is skipped and counted, and the year goes on."""

from collections.abc import Callable, Iterable
from datetime import date, datetime, time
from typing import Any

from django.utils import timezone

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.pages import Page, Refused


def plan_step(drill: Drill, when: date | datetime, step: Callable[..., object], *arguments: object) -> None:
    """Schedule `step(drill, *arguments)`."""
    drill.schedule(when, lambda drill: take_step(drill, step, *arguments))


def take_step(drill: Drill, step: Callable[..., object], *arguments: object) -> None:
    """Call `step(drill, *arguments)` now, and count it as done or skipped."""
    outcome = drill.skipped_steps
    with drill.surviving():
        step(drill, *arguments)
        outcome = drill.done_steps
    outcome[step.__name__] += 1


def expect(drill: Drill, holds: object, kind: str, detail: str) -> None:
    """Report a violation unless something holds that only the step in progress can know."""
    if not holds:
        drill.report(kind, detail)


def hand_over(drill: Drill, *paths: str) -> None:
    """Let the random actions try what these pages offer. They may leave the records in any state."""
    for path in paths:
        for explore in drill.explorers:
            explore(path)


def at(day: date, hour: int) -> datetime:
    return timezone.make_aware(datetime.combine(day, time(hour)))


def press(browser: Browser, path: str, data: dict[str, Any]) -> Page:
    """Post what a button of the page would, and raise `Refused` unless the site accepts it."""
    page = browser.post(path, data)
    if page.errors:
        raise Refused(f"{path}: {' '.join(page.errors)}")
    return page


def choose[Item](drill: Drill, items: Iterable[Item], what: str) -> Item:
    """Return one of these ordered items at random, or raise `Refused` if there is none."""
    if not (candidates := list(items)):
        raise Refused(f"There is no {what}.")
    return drill.random.choice(candidates)


def find_links(drill: Drill, prefix: str, *, since: datetime, to: str = "") -> dict[str, str]:
    """Return, by recipient, the last link that starts with this path in the e-mails received since a time."""
    drill.send_mail()
    mails = [mail for mail in drill.mailbox if mail.sent_at >= since and to in ("", mail.to)]
    links = [(mail.to, link) for mail in mails for link in reversed(mail.links) if link.startswith(prefix)]
    # The prefix alone is the page where a personal link is asked for.
    return {address: link for address, link in links if link != prefix}


def find_link(drill: Drill, prefix: str, *, since: datetime, to: str) -> str:
    """Return the link of `find_links()` for one address, or raise `Refused`."""
    if link := find_links(drill, prefix, since=since, to=to).get(to):
        return link
    raise Refused(f"{to} received no link to {prefix}")
