"""Actions drawn at random among those that the pages of the back office offer to each role.

The draw favours the kinds not yet performed. A form counts as performed if it writes to the database, returns
a file or is confirmed by a message. A preview does not count, and a refusal is no violation.

If `--missing` lists an action, look for its URL in steps.txt. Either no record reached the state that it
needs, which a story can bring about, or its form wants a value to add to `filling.TEXTS`.
"""

import re
from collections import Counter, defaultdict, deque
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from functools import cache, partial
from urllib.parse import urlencode

from django.contrib.admin.utils import quote
from django.db.models import Model
from django.test import RequestFactory
from django.urls import NoReverseMatch, resolve, reverse

from association.people.models import User
from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.checks.public_pages import draw_pages, watching
from benchmarks.years_drill.engine import Drill, add_months
from benchmarks.years_drill.kinds import SUPERUSER, Kind, get_view_name
from benchmarks.years_drill.outsiders import Outsiders
from benchmarks.years_drill.pages import Button, Form, Page, Refused
from cms.backoffice.roles import Role
from cms.backoffice.transitions import TransitionView
from cms.core.words import count_common_prefix

WORKING_DAYS_PER_MONTH = 2
#: `upheavals.py` switches modules and switches them on again, and draws the events of `life_events.py`.
NEVER_DRAWN = {"modules", "life_event_person", "life_event_organisation", "life_event_correct"}
#: How many previews and confirmations may follow a form.
MAX_CONFIRMATIONS = 3
#: How many of the newest records are searched for one that allows an action.
SEARCHED_RECORDS = 25
#: How many actions are tried on a page that the ordinary year hands over.
EXPLORED_ACTIONS = 4


@dataclass(frozen=True)
class Offer:
    """An action that a page offers: a link to its form, or one of the page's own buttons."""

    kind: Kind
    url: str
    form: Form | None = None
    button: Button | None = None


class Wanderer:
    """Staff who go through the back office, and prefer the actions that nobody has performed yet.

    Attributes:
        seen_on: The last pages that offered each kind of action.
        places: The last URLs seen of each view that is not an action.
        setbacks: How many times each kind was looked for in vain, or refused.
    """

    def __init__(self, drill: Drill) -> None:
        self.drill = drill
        self.random = drill.random
        self.kinds = {name: kind for name, kind in drill.kinds.items() if name not in NEVER_DRAWN}
        self.seen_on: dict[str, deque[str]] = defaultdict(partial(deque, maxlen=4))
        self.places: dict[str, deque[str]] = defaultdict(partial(deque, maxlen=8))
        self.setbacks: Counter[str] = Counter()
        self.visits: Counter[str] = Counter()
        self.remaining = 0.0

    def work(self, count: int) -> None:
        """Try about `count` actions. A page opened in vain counts for a part of one."""
        if not self.places:
            menu = self.drill.as_role(SUPERUSER).get("/admin/").content.decode()
            for url in re.findall(r'"url": "(/admin/[^"]*)"', menu):
                self.places[get_view_name(url)].append(url)
        self.remaining = count
        while self.remaining > 0:
            self.remaining -= 0.05
            kinds = list(self.kinds.values())
            self.pursue(self.random.choices(kinds, map(self._weigh, kinds))[0])

    def pursue(self, kind: Kind) -> None:
        """Perform an action if a page offers it, or else something that may lead to it."""
        count = self.drill.performed[kind.name]
        with self.drill.surviving():
            browser = self._choose_browser(kind)
            page = self._find_page(browser, kind)
            offers = [offer for offer in self._read(page) if offer.kind is kind] if page else []
            if offers:
                self._carry_on(browser, self._perform(browser, self.random.choice(offers)))
            elif page and not kind.parameters and self.setbacks[kind.name] and "_bulk" not in kind.name:
                # No page links to it: it is an entry of the menu.
                self._carry_on(browser, self._perform(browser, Offer(kind, reverse(kind.name))))
            else:
                self._carry_on(browser, page or self._prepare(browser, kind))
        if self.drill.performed[kind.name] == count:
            self.setbacks[kind.name] += 1

    def seek(self, name: str, list_url: str, through: str) -> None:
        """Perform an action that a link of a random record of a list leads to, or raise `Refused`."""
        browser = self._choose_browser(self.kinds[name])
        page = browser.get(list_url)
        if urls := [url for _, url in page.links if get_view_name(url).endswith(":inspect")]:
            page = browser.get(self.random.choice(urls))
        page = browser.get(page.link(through))
        offers = [offer for offer in self._read(page) if offer.kind.name == name]
        if not offers:
            raise Refused(f"{page.url} does not offer {name}")
        self._perform(browser, offers[0])

    def explore(self, url: str) -> None:
        """Try the actions of a page that nobody has performed yet."""
        browser = self.drill.as_role(SUPERUSER)
        tried: set[str] = set()
        for _ in range(EXPLORED_ACTIONS):
            offers = [
                offer
                for offer in self._read(browser.get(url))
                if not self.drill.performed[offer.kind.name] and offer.kind.name not in tried
            ]
            if not offers:
                return
            offer = self._choose_offer(offers)
            tried.add(offer.kind.name)
            with self.drill.surviving():
                self._perform(browser, offer)

    def _weigh(self, kind: Kind) -> float:
        return (0.01 if self.drill.performed[kind.name] else 1) / (1 + self.setbacks[kind.name]) ** 1.5

    def _choose_browser(self, kind: Kind) -> Browser:
        """Return the browser of a role that may perform an action, mostly one that cannot do everything."""
        narrow = [role for role in kind.roles if role not in (SUPERUSER, Role.NETWORK_ADMINISTRATOR)]
        is_narrow = narrow and self.random.random() < 0.8 ** (1 + self.setbacks[kind.name])
        return self.drill.as_role(self.random.choice(narrow if is_narrow else kind.roles[-2:]))

    # Finding a page that offers an action.

    def _find_page(self, browser: Browser, kind: Kind) -> Page | None:
        urls = []
        if transition := self._get_transition(kind):
            records = [record for record in self._get_records(kind) if transition.is_possible(record)]
            if records and transition is not kind.view_class:  # The list offers it for a selection.
                urls = [_get_list_url(kind)]
            elif records:
                urls = [_get_page_url(kind, self.random.choice(records))]
            else:
                return None
        elif kind.name.endswith((":edit", ":delete")):
            urls = [_get_page_url(kind, record) for record in self._get_records(kind)]
        elif not kind.parameters:
            urls = [_get_list_url(kind) or reverse(kind.name)]
        seen = list(self.seen_on[kind.name])
        if seen and (self.setbacks[kind.name] % 2 or not transition):
            urls = seen
        return self._open(browser, self.random.choice(urls)) if any(urls) else None

    @staticmethod
    def _get_transition(kind: Kind) -> type[TransitionView] | None:
        """Return the view whose guard says which records allow an action, if there is one."""
        slug = kind.name.rpartition(":")[2].removesuffix("_bulk")
        return next((view for view in getattr(kind.viewset, "transitions", ()) if view.slug == slug), None)

    def _get_records(self, kind: Kind) -> list[Model]:
        """Return the newest records of the viewset of an action."""
        if hasattr(kind.viewset, "get_queryset"):
            request = RequestFactory().get("/admin/")
            request.user = User.objects.filter(is_superuser=True).earliest("pk")
            return list(kind.viewset.get_queryset(request).order_by("-pk")[:SEARCHED_RECORDS])
        model = getattr(kind.viewset, "model", None)
        return list(model._default_manager.order_by("-pk")[:SEARCHED_RECORDS]) if model else []

    def _prepare(self, browser: Browser, kind: Kind) -> Page | None:
        """Add a record, move one forward or look around, so that an action may be offered later."""
        add = self.kinds.get(f"{kind.name.rpartition(':')[0]}:add")
        records = self._get_records(kind)
        if add and add is not kind and (not records or self.random.random() < 0.3):
            if self.setbacks[add.name] <= 2 * self.drill.performed[add.name] + self.drill.month / 4:
                self.pursue(add)
            return None
        if (
            records
            and self._get_transition(kind)
            and (url := _get_page_url(kind, self.random.choice(records)))
        ):
            page = self._open(browser, url)
            offers = [offer for offer in self._read(page) if offer.kind.viewset is kind.viewset]
            weights = [self._weigh_progress(offer.kind) for offer in offers]
            return self._perform(browser, self.random.choices(offers, weights)[0]) if offers else page
        return self._look_around(browser, kind)

    def _weigh_progress(self, kind: Kind) -> float:
        """Return how likely an action is to bring a record to its next state."""
        if getattr(kind.view_class, "is_destructive", True):
            return 0.2
        return (8 if kind.view_class.is_primary else 1) if issubclass(kind.view_class, TransitionView) else 1

    def _look_around(self, browser: Browser, kind: Kind) -> Page:
        """Open a page that is seldom visited, and whose code is close to that of an action."""

        def weigh(name: str) -> float:
            module = _get_module(self.places[name][0])
            closeness = count_common_prefix(module.split("."), kind.view_class.__module__.split("."))
            return 30 ** min(closeness, 2) / (1 + self.visits[name])

        names = [name for name in self.places if name]
        name = self.random.choices(names, map(weigh, names))[0]
        self.visits[name] += 1
        return self._open(browser, self.random.choice(self.places[name]))

    def _open(self, browser: Browser, url: str) -> Page:
        self.remaining -= 0.25
        return browser.get(url)

    def _read(self, page: Page) -> list[Offer]:
        """Return what a page offers, and remember it with the other pages that it links to."""
        found: list[tuple[str, Form | None, Button | None]] = [(url, None, None) for _, url in page.links]
        found += [(button.action, form, button) for form in page.forms for button in form.buttons]
        if keys := page.main.xpath(".//input[@type='checkbox'][@name='selected']/@value"):
            query = urlencode({"selected": self.random.sample(keys, min(4, len(keys)))}, doseq=True)
            urls = page.main.xpath(".//form[@id='list-selection']//@formaction")
            found += [(f"{url}?{query}", None, None) for url in urls]
        offers = []
        for url, form, button in found:
            name = get_view_name(url)
            if name in self.kinds:
                offers.append(Offer(self.kinds[name], url, form, button))
                if not self.seen_on[name]:  # It was looked for before it could exist.
                    self.setbacks[name] = 0
                _remember(self.seen_on[name], page.url)
            elif name and not form and not name.startswith("wagtail") and "history" not in name:
                _remember(self.places[name], url.partition("#")[0])
        return offers

    # Acting.

    def _perform(self, browser: Browser, offer: Offer) -> Page:
        """Fill and send the form of an action, confirm its previews, and return the last page."""
        self.remaining -= 1
        optional = self.random.choice([0.05, 0.3, 0.7])
        form = offer.form
        if form is None:
            page = browser.get(offer.url + self._select_suitable(offer))
            if not page.forms and (steps := self._get_next_steps(page, offer.kind)):
                page = browser.get(self.random.choice(steps))
            if get_view_name(page.url) != offer.kind.name or not page.forms:
                self._read(page)
                raise Refused(f"{offer.url} shows no form. {' '.join(page.messages)}")
            form = self._choose_form(page)
        button = offer.button or (
            self.random.choice(form.buttons[:1] * 3 + form.buttons) if form.buttons else ""
        )
        try:
            page = browser.submit(form, button=button, optional=optional)
        except Refused as refusal:
            self._add_lacking(refusal.lacking, offer.kind)
            raise
        for _ in range(MAX_CONFIRMATIONS):
            if page.has_acted or not page.forms or get_view_name(page.url) not in self.kinds:
                break
            page = browser.submit(page)
        self.drill.send_mail()
        return page

    def _select_suitable(self, offer: Offer) -> str:
        """Return what adds to the random selection of a bulk action a record that allows it, or ""."""
        transition = self._get_transition(offer.kind) if offer.kind.name.endswith("_bulk") else None
        if transition is None or "?" not in offer.url:
            return ""
        record = next(filter(transition.is_possible, self._get_records(offer.kind)), None)
        return f"&{urlencode({'selected': record.pk})}" if record else ""

    def _get_next_steps(self, page: Page, kind: Kind) -> list[str]:
        """Return the choices of a page that asks which sort of record is meant before showing its form."""
        urls = [offer.url for offer in self._read(page) if offer.kind is kind and offer.url != page.url]
        for option in page.main.xpath(".//form[@method='get']//*[self::option or @type='radio'][@value!='']"):
            query = urlencode({option.xpath("string(ancestor-or-self::*/@name)"): option.get("value")})
            urls.append(f"{page.url.partition('?')[0]}?{query}")
        return urls

    def _add_lacking(self, models: Sequence[type[Model]], needed_by: Kind) -> None:
        """Add the records that a form had nothing to choose from, through their own « Ajouter » forms."""
        for kind in self.kinds.values():
            is_lacking = kind.name.endswith(":add") and getattr(kind.viewset, "model", None) in models
            if is_lacking and kind is not needed_by and self.remaining > -3:
                self.pursue(kind)

    def _choose_form(self, page: Page) -> Form:
        self._read(page)
        name = get_view_name(page.url)
        return self.random.choice(
            [form for form in page.forms if get_view_name(form.action) == name] or page.forms
        )

    def _carry_on(self, browser: Browser, page: Page | None) -> None:
        """Go on from page to page while they offer something new."""
        while page is not None:
            offers = [
                offer
                for offer in self._read(page)
                if not self.drill.performed[offer.kind.name] and self.setbacks[offer.kind.name] < 3
            ]
            if not offers or self.remaining <= 0:
                return
            offer = self._choose_offer(offers)
            self.setbacks[offer.kind.name] += 1
            page = self._perform(browser, offer)

    def _choose_offer(self, offers: list[Offer]) -> Offer:
        """Draw a kind of action, seldom one that ends its record, then one of its offers."""
        counts = Counter(offer.kind.name for offer in offers)
        weights = [(0.05 if _ends_record(offer.kind) else 1) / counts[offer.kind.name] for offer in offers]
        return self.random.choices(offers, weights)[0]


def _ends_record(kind: Kind) -> bool:
    return kind.name.endswith(":delete") or getattr(kind.view_class, "is_destructive", False)


def _remember(urls: deque[str], url: str) -> None:
    if url not in urls:
        urls.append(url)


@cache
def _get_module(url: str) -> str:
    """Return the name of the module that declares the screen of a URL."""
    view = resolve(url.partition("?")[0]).func
    viewset = getattr(view, "view_initkwargs", {}).get("viewset")
    return (type(viewset) if viewset else getattr(view, "view_class", view)).__module__


def _get_list_url(kind: Kind) -> str:
    """Return the URL of the list of an action's viewset, or "" if it has none."""
    try:
        return reverse(getattr(kind.viewset, "index_url_name", "") or f"{kind.name.rpartition(':')[0]}:index")
    except NoReverseMatch:
        return ""


def _get_page_url(kind: Kind, record: Model) -> str:
    """Return the URL of the page that shows a record of an action's viewset."""
    if getattr(kind.viewset, "inspect_view_enabled", False):
        return reverse(kind.viewset.get_url_name("inspect"), args=[quote(record.pk)])
    return record.get_backoffice_url() if hasattr(record, "get_backoffice_url") else _get_list_url(kind)


def plan(drill: Drill, count: int) -> Wanderer:
    """Schedule `count` random actions a month, on a few working days, with the visits of outsiders."""
    wanderer = Wanderer(drill)
    outsiders = Outsiders(drill)
    drill.explorers.append(wanderer.explore)

    def work(drill: Drill) -> None:
        with watching(drill, *draw_pages(drill)):
            wanderer.work(max(1, count // WORKING_DAYS_PER_MONTH))
            outsiders.visit(max(1, count // WORKING_DAYS_PER_MONTH // 4))

    for month in range(drill.months):
        for day in drill.random.sample(range(1, 28), WORKING_DAYS_PER_MONTH):
            drill.schedule(add_months(drill.start, month) + timedelta(days=day), work)
    return wanderer
