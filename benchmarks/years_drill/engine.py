"""The state of one seed: its clock, its agenda, its staff, its steps and its violations."""

import heapq
import itertools
import random
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from datetime import UTC, date, datetime, timedelta
from datetime import time as time_of_day
from hashlib import sha256
from typing import Any

from allauth.account.models import EmailAddress
from django.core.exceptions import ObjectDoesNotExist
from django.db import connection
from django.test.client import ClientHandler
from django.utils import timezone

from association.people.models import Person, User
from association.people.services import staff
from association.people.services.public_profiles import confirm_identity
from benchmarks.years_drill.background import MORNING_HOUR, Background, ErrorLog, Mail, format_error, locate
from benchmarks.years_drill.browser import PASSWORD, Browser
from benchmarks.years_drill.kinds import SUPERUSER, find_kinds
from benchmarks.years_drill.pages import Refused
from benchmarks.years_drill.probe import install_probe
from benchmarks.years_drill.values import Values
from cms.backoffice.roles import Role

Event = Callable[["Drill"], object]
#: How many of the steps that led to a violation are printed with it.
PRINTED_STEPS = 12


def add_months(day: date, count: int) -> date:
    """Return the same day of the month, `count` months later. The day must exist in every month."""
    year, month = divmod(day.year * 12 + day.month - 1 + count, 12)
    return day.replace(year=year, month=month + 1)


def _get_next_morning() -> datetime:
    now = timezone.localtime()
    day = now.date() if now.hour < MORNING_HOUR else now.date() + timedelta(days=1)
    return timezone.make_aware(datetime.combine(day, time_of_day(MORNING_HOUR)))


class Drill:
    """One life of the network. The same seed always takes the same steps.

    Attributes:
        random: The only source of chance that events may use.
        month: The number of the current month, from 1.
        mailbox: What the sender has handed to the mail server, oldest first.
        posted_at: When each form was sent, oldest first. The clock stands still during a request.
        first_posts: When a form was first sent to each URL.
        notes: What events and checks need to remember, under keys of their own.
        listeners: Functions that are called with "before_backup" and "after_restore".
        explorers: Functions that try the actions of a page, given its URL. The random actions add theirs.
        performed: How many times each kind of action was accepted.
        backdatings: How many forms were sent with a date of each past year, or an earlier one.
        comparisons: How many pairs of readings were compared for each figure and each kind of document.
        done_steps: How many times each step of the ordinary year went to its end.
        skipped_steps: How many times the site refused each.
    """

    def __init__(self, *, seed: int, months: int, clock: Any, verbose: bool = False) -> None:
        self.seed = seed
        self.months = months
        self.clock = clock
        self.verbose = verbose
        self.random = random.Random(seed)
        self.values = Values(self.random)
        self.start = self.today
        self.end = add_months(self.start, months)
        self.month = 1
        self.mailbox: list[Mail] = []
        self.posted_at: list[datetime] = []
        self.first_posts: dict[str, datetime] = {}
        self.notes: dict[str, Any] = {}
        self.listeners: list[Callable[[str], object]] = []
        self.explorers: list[Callable[[str], object]] = []
        self.steps: list[str] = []
        self.violations: Counter[str] = Counter()
        self.kinds = find_kinds()
        self.performed: Counter[str] = Counter()
        self.backdatings: Counter[int] = Counter()
        self.comparisons: Counter[str] = Counter()
        self.done_steps: Counter[str] = Counter()
        self.skipped_steps: Counter[str] = Counter()
        self.action_count = self.refused_event_count = 0
        self.handler = ClientHandler()
        self._agenda: list[tuple[datetime, int, Event]] = []
        self._numbers = itertools.count(1)
        self._staff: dict[str, User] = {}
        self._browsers: dict[int, Browser] = {}
        install_probe()
        ErrorLog.install(self.report)
        self.background = Background(self.mailbox)
        for role in (SUPERUSER, *Role):
            self._hire(role)

    # Time.

    @property
    def now(self) -> datetime:
        return timezone.localtime()

    @property
    def today(self) -> date:
        return timezone.localdate()

    def schedule(self, when: date | datetime, event: Event) -> None:
        """Call `event(drill)` at a time, or at 9 o'clock on a date. A past time means as soon as possible."""
        if not isinstance(when, datetime):
            when = timezone.make_aware(datetime.combine(when, time_of_day(9)))
        heapq.heappush(self._agenda, (when.astimezone(UTC), next(self._numbers), event))

    def tick(self, seconds: int = 2) -> None:
        """Move the clock a little, and run nothing."""
        self.clock.shift(seconds)

    def wait(self, duration: timedelta) -> None:
        """Move the clock, then run what has become due.

        It stops on each morning in between, so that no reminder is late and comes close to the next one.
        """
        end = timezone.now() + duration
        while (morning := _get_next_morning()).date() < timezone.localdate(end):
            self.clock.shift(morning - timezone.now())
            self.background.run_morning_jobs()
            self.send_mail()
        self.clock.shift(end - timezone.now())
        self.run_jobs()

    def run_jobs(self, *, with_slow_jobs: bool = False) -> None:
        """Run each periodic job that is due, once, then the tasks and the mail sender."""
        self.background.run_due_jobs(with_slow_jobs=with_slow_jobs)
        self.send_mail()

    def send_mail(self) -> None:
        """Run the queued tasks, then the mail sender."""
        self.tick(1)
        self.background.run_tasks_and_send()

    # People.

    def as_role(self, role: str) -> Browser:
        """Return the browser of the person who has a role, or of the "superuser".

        If an action has closed their account or ended their role, somebody else is hired.
        """
        holder = User.objects.filter(pk=self._staff[role].pk, is_active=True)
        if role == SUPERUSER:
            holder = holder.filter(is_superuser=True)
        else:
            holder = holder.filter(groups__name=Role(role).label)
        user = holder.first()
        if user is None or (role != SUPERUSER and staff.get_expired_role_groups(user)):
            user = self._hire(role)
        return self.as_user(user, name=str(role))

    def as_user(self, user: User, name: str = "") -> Browser:
        """Return the browser of an account, which gets the password of the drill."""
        if not user.check_password(PASSWORD):
            user.set_password(PASSWORD)
            user.save(update_fields=["password"])
        if user.pk not in self._browsers:
            self._browsers[user.pk] = Browser(self, name or f"account {user.pk}", next(self._numbers))
        self._browsers[user.pk].email = user.email
        return self._browsers[user.pk]

    def visitor(self) -> Browser:
        """Return a new browser, with no account and an IP address of its own."""
        return Browser(self, "visitor", next(self._numbers))

    def _hire(self, role: str) -> User:
        first_name, last_name, email = self.values.person()
        user = User(email=email, first_name=first_name, last_name=last_name)
        user.is_superuser = role == SUPERUSER
        user.set_password(PASSWORD)
        user.save()
        EmailAddress.objects.create(user=user, email=email, verified=True, primary=True)
        if role != SUPERUSER:
            staff.grant_role(user=user, role=role, by=None)
        for person in Person.objects.filter(user=user, to_confirm=Person.ToConfirm.IDENTITY):
            confirm_identity(person=person)
        self._staff[role] = user
        self.note(f"{email} is hired as {role}")
        return user

    # What happened.

    def note(self, text: str) -> None:
        """Add a line to the steps."""
        self.steps.append(f"{self.now:%Y-%m-%d %H:%M:%S} {text}")
        if self.verbose:
            print(self.steps[-1])

    def count_action(self, view_name: str) -> None:
        """Count a form that the site accepted."""
        self.action_count += 1
        if view_name in self.kinds:
            self.performed[view_name] += 1

    def report(self, kind: str, detail: str) -> None:
        """Record a violation. The first of each kind is printed, with the steps that led to it."""
        self.violations[kind] += 1
        if self.violations[kind] == 1:
            print(f"\nVIOLATION {kind}", detail.rstrip(), sep="\n")
            print(f"Seed {self.seed}, month {self.month}, after step {len(self.steps)}:")
            print(*(f"  {step[:400]}" for step in self.steps[-PRINTED_STEPS:]), sep="\n")
            print(f"To replay it, run the same command with --seeds {self.seed} --verbose.\n")
        self.note(f"violation: {kind}")

    def get_result(self) -> dict[str, Any]:
        return {
            "seed": self.seed,
            "actions": self.action_count,
            "kinds": list(self.kinds),
            "performed": sorted(self.performed),
            "done_steps": dict(self.done_steps),
            "skipped_steps": dict(self.skipped_steps),
            "comparisons": dict(self.comparisons),
            "violations": dict(self.violations),
            "digest": sha256("\n".join(self.steps).encode()).hexdigest()[:12],
        }

    # The life of the network.

    def live(self, checks: Iterable[Event]) -> None:
        """Play the agenda month by month, and run the checks after each month."""
        for self.month in range(1, self.months + 1):  # noqa: B020
            end = timezone.make_aware(datetime.combine(add_months(self.start, self.month), time_of_day(8)))
            while self._agenda and self._agenda[0][0] < end:
                when, _, event = heapq.heappop(self._agenda)
                self._play(when, event)
            self._play(end, lambda drill: drill.run_jobs(with_slow_jobs=True))
            for check in checks:
                with self.checking():
                    check(self)
            print(
                f"Seed {self.seed}, month {self.month:2}: {self.action_count} actions of "
                f"{len(self.performed)} kinds out of {len(self.kinds)}, {len(self.mailbox)} e-mails, "
                f"{self.refused_event_count} events given up, {len(self.violations)} violations, "
                f"{time.process_time():.0f} s of CPU"
            )

    def _play(self, when: datetime, event: Event) -> None:
        with self.checking():
            if when > self.now or not self.background.has_run:
                self.wait(max(when - timezone.now(), timedelta()))
        with self.surviving():
            event(self)
        with self.checking():
            self.send_mail()

    @contextmanager
    def surviving(self) -> Iterator[None]:
        """Let the drill go on after the block. The site may refuse it; any other error is a violation."""
        with self.checking():
            try:
                yield
            except (Refused, ObjectDoesNotExist) as error:
                self.refused_event_count += 1
                self.note(f"given up: {error}")

    @contextmanager
    def checking(self) -> Iterator[None]:
        """Let the drill go on after a block that must reach its end. Any error is a violation."""
        try:
            yield
        except Exception as error:  # noqa: BLE001
            self.report(f"drill: {locate(error)}", format_error(error))
            connection.close_if_unusable_or_obsolete()
