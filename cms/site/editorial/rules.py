"""Rules that decide when an external link is dead and when to check it again."""

from dataclasses import dataclass
from datetime import timedelta

#: A link is dead after this many consecutive daily failures, because a site may be down for one night.
FAILURES_BEFORE_DEAD = 3
RECHECK_INTERVAL = timedelta(days=7)
RETRY_INTERVAL = timedelta(days=1)

#: These statuses mean that the page exists, but the site blocks robots, requires a sign-in or limits the
#: request rate.
ROBOT_BLOCKED_STATUSES = frozenset({401, 402, 403, 405, 407, 429, 451, 999})


def describe_http_failure(status: int) -> str:
    """Return a short French description of a failing HTTP status, or "" if the link works.

    404 and 410 mean that the page no longer exists (RFC 9110 §15.5), and 5xx that the site is down. A status
    that blocks robots is taken as proof that the page exists.
    """
    if status < 400 or status in ROBOT_BLOCKED_STATUSES:
        return ""
    if status in (404, 410):
        return f"La page n’existe plus (réponse {status})."
    return f"Le site répond par une erreur ({status})."


@dataclass(frozen=True)
class CheckPlan:
    """The state of a link after a check: its consecutive failures, and the delay until the next check."""

    failures: int
    is_dead: bool
    delay: timedelta


def plan_next_check(failures: int, failed: bool) -> CheckPlan:
    """Take a check into account. `failures` is the number of consecutive failures before it."""
    if not failed:
        return CheckPlan(failures=0, is_dead=False, delay=RECHECK_INTERVAL)
    failures += 1
    is_dead = failures >= FAILURES_BEFORE_DEAD
    delay = RECHECK_INTERVAL if is_dead else RETRY_INTERVAL
    return CheckPlan(failures, is_dead, delay)
