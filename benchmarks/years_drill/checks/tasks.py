"""Each open task leads whoever it is shown to, in a few clicks, to a form that accepts to act on it.

The check finds a dead end, but does not prove that the form closes the task.
"""

import re
from urllib.parse import urljoin

from django.urls import Resolver404, resolve, reverse

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.pages import Page, get_text
from cms.backoffice.roles import Role

#: From a task to its form there may be a list, then a detail page.
MAX_CLICKS = 2
#: The links that lead on from a page, best first: its actions, then its rows, then any other.
NEXT_LINKS = (
    ".//nav[@aria-label='Actions possibles']//a/@href",
    ".//table//td//a/@href",
    ".//a[not(ancestor::nav or ancestor::header)]/@href",
)
MAX_LINKS_TRIED = 3


def check_tasks(drill: Drill) -> None:
    """Follow the new tasks of the network's administrator, and all those of one role, each in turn."""
    followed: set[tuple[str, str]] = drill.notes.setdefault("tasks", set())
    roles = list(Role)
    in_turn = roles[drill.month % len(roles)]
    for role in dict.fromkeys([in_turn, Role.NETWORK_ADMINISTRATOR]):
        browser = drill.as_role(role)
        for task in browser.get(reverse("all_tasks")).main.find_class("bo-task"):
            title = get_text(task.find_class("bo-task-title")[0])
            # The first record that is named, or else the list.
            url = next(iter(task.xpath(".//ul//a/@href")), None) or task.xpath("a/@href")[0]
            if url == reverse("launch_checklist"):  # It says what to do on the server.
                continue
            if role == in_turn or (title, url) not in followed:
                followed.add((title, url))
                if not _leads_to_form(drill, browser, url, MAX_CLICKS):
                    subject = re.split(r"\d", title)[0].strip()  # Some titles end with dates.
                    drill.report(f"task leads to no action: {subject}", f"As {role}, from {url}")


def _leads_to_form(drill: Drill, browser: Browser, url: str, clicks_left: int) -> bool:
    page = browser.get(url)
    if page.status != 200 or page.url == reverse("wagtailadmin_home"):  # That is where a refusal leads.
        return False
    if _has_action_form(page):
        return True
    links = dict.fromkeys(urljoin(page.url, link) for path in NEXT_LINKS for link in page.main.xpath(path))
    onward = [link for link in links if link.startswith("/admin/") and link.partition("#")[0] != url][
        :MAX_LINKS_TRIED
    ]
    return clicks_left > 0 and any(_leads_to_form(drill, browser, link, clicks_left - 1) for link in onward)


def _has_action_form(page: Page) -> bool:
    """Return whether a page has a form that acts on records, unlike the one that saves the view of a list."""
    for form in page.forms:
        try:
            if form.buttons and resolve(form.action.partition("?")[0]).view_name != "saved_list_add":
                return True
        except Resolver404:
            continue
    return False
