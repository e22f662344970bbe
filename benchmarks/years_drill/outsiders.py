"""People outside the staff, who follow the links of their e-mails and fill the forms of the public site.

They make the records that only they can make: applications, answers, signatures, reports of errors.
"""

from collections import Counter, defaultdict

from django.urls import Resolver404, resolve

from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.kinds import read_allowed_roles
from benchmarks.years_drill.pages import Page
from tests.project.routes import get_routes

#: Signing in is the business of `Browser`, and the rest is not for people.
IGNORED_PATHS = ("/admin/", "/compte/", "/espace/", "/api/", "/static/", "/media/", "/_util/", "/helloasso/")
#: How many forms in a row one visitor fills.
MAX_FORMS = 3


class Outsiders:
    """Visitors who prefer the kinds of page that were visited least, and those where something can be done.

    Attributes:
        urls: The URLs that nobody has opened yet, by section and view, oldest first.
    """

    def __init__(self, drill: Drill) -> None:
        self.drill = drill
        self.random = drill.random
        self.urls: dict[str, list[str]] = defaultdict(list)
        self.visits: Counter[str] = Counter()
        self.read_count = 0
        roles = read_allowed_roles()
        self.public_forms = [
            route.pattern
            for route in get_routes()
            if not route.parameters
            and "anonymous" in roles.get(route.pattern, ())
            and "." not in route.pattern
        ]

    def visit(self, count: int) -> None:
        """Let `count` visitors each open a link, and fill what they find there."""
        for _ in range(count):
            for url in ("/", *self.public_forms):
                self._add(url)
            for mail in self.drill.mailbox[self.read_count :]:
                for url in mail.links:
                    self._add(url)
            self.read_count = len(self.drill.mailbox)
            names = [name for name, urls in self.urls.items() if urls]
            name = self.random.choices(names, [(1 + self.visits[name]) ** -2 for name in names])[0]
            action_count = self.drill.action_count
            with self.drill.surviving():
                self._answer(self.urls[name].pop())
            self.visits[name] += 1 if self.drill.action_count > action_count else 3

    def _add(self, url: str) -> None:
        if not url.startswith("/") or url.startswith(IGNORED_PATHS):
            return
        try:
            name = resolve(url.partition("?")[0].partition("#")[0]).view_name
        except Resolver404:
            return
        urls = self.urls[f"{url.split('/')[1]} {name}"]
        if url not in urls[-20:]:
            urls.append(url)

    def _answer(self, url: str) -> None:
        browser = self.drill.visitor()
        page = browser.get(url)
        for _ in range(MAX_FORMS):
            self._read(page)
            forms = [
                form for form in page.forms if form.buttons and not form.action.startswith(IGNORED_PATHS)
            ]
            if not forms or page.has_acted:
                break
            form = self.random.choice(forms)
            self.drill.tick(30)  # A form that is sent at once is taken for a robot's.
            page = browser.submit(form, button=self.random.choice(form.buttons), optional=0.3)
        self.drill.send_mail()

    def _read(self, page: Page) -> None:
        for _, url in page.links:
            self._add(url)
