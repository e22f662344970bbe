"""What touches everything in a network: life events, merges, erasures, modules, a restore."""

import io
import shutil
from collections.abc import Callable
from datetime import timedelta
from functools import partial

from django.conf import settings
from django.core.management import call_command
from django.test.client import ClientHandler
from django.urls import reverse

from benchmarks.years_drill import life_events
from benchmarks.years_drill.checks.erasure import remember_people
from benchmarks.years_drill.checks.public_pages import draw_pages, watching
from benchmarks.years_drill.engine import Drill, add_months
from benchmarks.years_drill.random_actions import Wanderer
from cms.backoffice.roles import Role
from cms.core.modules import Module
from cms.ops.backup.services import back_up

#: Each upheaval happens once in each period of this many months, and once in a shorter life.
LIFE_EVENTS_MONTHS = 1
MERGE_MONTHS = 3
ERASURE_MONTHS = 4
MODULES_MONTHS = 8
RESTORE_MONTHS = 12
EVENTS_AT_A_TIME = 3


def enter_life_events(drill: Drill, wanderer: Wanderer) -> None:
    """Decide what the last events left as tasks, and enter new ones."""
    life_events.decide_tasks(drill)
    for _ in range(EVENTS_AT_A_TIME):
        with drill.surviving():
            life_events.draw_event(drill)


def merge(drill: Drill, wanderer: Wanderer) -> None:
    """Merge a person or an organisation with another."""
    records = reverse(drill.random.choice(["person:index", "organisation:index"]))
    wanderer.seek("merging_with", records, through="Signaler un changement")


def erase(drill: Drill, wanderer: Wanderer) -> None:
    """Receive somebody's request for erasure, and grant it."""
    remember_people(drill)
    drill.as_role(Role.NETWORK_ADMINISTRATOR).submit(reverse("erasure_receive"))
    wanderer.pursue(drill.kinds["erasurerequest:effacer"])


def switch_modules(drill: Drill, wanderer: Wanderer) -> None:
    """Switch some modules off, work for a few hours, and switch them on again."""
    with watching(drill, *draw_pages(drill)):
        _set_modules(drill, off=drill.random.sample(list(Module), drill.random.randint(1, 4)))
    try:
        drill.wait(timedelta(hours=2))
        drill.as_role(Role.NETWORK_ADMINISTRATOR).get("/admin/")
        drill.visitor().get("/")
        wanderer.work(3)
    finally:
        _set_modules(drill, off=[])


def _set_modules(drill: Drill, off: list[Module]) -> None:
    browser = drill.as_role(Role.NETWORK_ADMINISTRATOR)
    page = browser.submit(reverse("modules"), {module.value: module not in off for module in Module})
    if not page.has_acted:
        browser.submit(page)


def back_up_and_restore(drill: Drill, wanderer: Wanderer) -> None:
    """Back up the site, lose its files, restore it and start it again."""
    for listener in drill.listeners:
        listener("before_backup")
    drill.note("backup, then restore")
    archive = back_up(to=settings.DATA_DIR / "backups").path
    for folder in (settings.MEDIA_ROOT, settings.PRIVATE_DIR):
        shutil.rmtree(folder, ignore_errors=True)
    call_command("restore", archive, force=True, stdout=io.StringIO())
    archive.unlink()
    drill.handler = ClientHandler()  # Its middleware starts afresh, as after a restart.
    drill.visitor().get("/")
    for listener in drill.listeners:
        listener("after_restore")


def _watch(upheaval: Callable[[Drill, Wanderer], None], wanderer: Wanderer, drill: Drill) -> None:
    with watching(drill, *draw_pages(drill)):
        upheaval(drill, wanderer)


def plan(drill: Drill, wanderer: Wanderer) -> None:
    """Schedule each upheaval on a random day of the second half of each of its periods."""
    periods = {
        enter_life_events: LIFE_EVENTS_MONTHS,
        merge: MERGE_MONTHS,
        erase: ERASURE_MONTHS,
        switch_modules: MODULES_MONTHS,
        back_up_and_restore: RESTORE_MONTHS,
    }
    for upheaval, months in periods.items():
        for first in range(0, drill.months, months):
            start = add_months(drill.start, first)
            end = min(add_months(drill.start, first + months), drill.end)
            days = drill.random.randrange((end - start).days // 2, (end - start).days)
            drill.schedule(start + timedelta(days=days), partial(_watch, upheaval, wanderer))
