"""Performance budgets and accessibility checks for each type of public page.

Sizes are in kilobytes of 1,000 bytes, as nginx sends them. deploy/nginx/maillage.conf compresses text and the
test server does not, so text responses are compressed here.
"""

import gzip
import re
import time
from dataclasses import dataclass

import pytest

from tests.browser.axe import find_violations
from tests.browser.conftest import wait_until_settled
from tests.full_site import create_full_site, fill_home_and_layout
from tests.project.markup import find_markup_errors
from tests.public_site import make_site

pytestmark = pytest.mark.browser
PHONE = {"width": 320, "height": 640}
DESKTOP = {"width": 1280, "height": 900}
FRAME = ("stylesheet", "script", "font")
#: The compression settings of nginx.
COMPRESSED = ("text/", "application/json", "application/geo+json", "image/svg+xml", "javascript")
LEVEL = 5
FROM = 1000


@dataclass(frozen=True)
class Budget:
    whole: int = 300
    requests: int = 20
    nodes: int = 500
    #: Kilobytes of stylesheets, scripts and fonts.
    frame: int = 120


HOME = Budget(whole=500)
#: Map pages also load Leaflet, the boundary outlines and the markers.
MAP = Budget(requests=25, nodes=900, frame=150)

#: This page has a line for each category of personal data.
PERSONAL_DATA = Budget(nodes=650)

#: These pages have a chart with its data table, or one per chapter of a report.
FIGURES = Budget(nodes=650)

#: Pages that do not use the default budget.
OWN_BUDGETS = {
    "/": HOME,
    "/donnees-personnelles/": PERSONAL_DATA,
    "/observatoire/": FIGURES,
    "/observatoire/rapports/": FIGURES,
    "/adherents/": MAP,
    "/aide/": MAP,
    "/adherents/hopital-de-la-garonne/": MAP,
}
#: Pages checked in addition to those of tests/full_site.py.
OTHERS = ("/adherer/", "/nulle-part/", "/compte/login/", "/compte/password/reset/", "/compte/signup/")

#: Pages where a font swap would change the line breaks.
WORDY = ("/ressources/trop/", "/ressources/medicaments/")

SHIFTS = """window.shift = 0; new PerformanceObserver((list) => {
  for (const each of list.getEntries()) window.shift += each.value;
}).observe({type: 'layout-shift', buffered: true});"""


TOP_OF_FOOT = "document.querySelector('.site-footer').getBoundingClientRect().top"


@pytest.fixture
def site(live_server, transactional_db):
    return create_full_site()


class Visit:
    """A page load with an empty browser cache."""

    def __init__(self, page, path):
        fetched = []

        def note(request):
            fetched.append(request)

        self.page = page
        self.path = path
        page.on("requestfinished", note)
        page.set_viewport_size(DESKTOP)
        response = page.goto(path)
        self.wrongs = self.unread(DESKTOP)  # This also lets the scripts' requests finish.
        page.remove_listener("requestfinished", note)
        self.sizes = [(request.resource_type, get_transferred_bytes(request)) for request in fetched]
        # A visitor's browser asks for the favicon; the headless shell does not.
        self.requests = len([request for request in fetched if "favicon" not in request.url]) + 1
        self.wrongs += self.over(OWN_BUDGETS.get(re.sub(r"(\d+/)?(\?.*)?$", "", path), Budget()))
        self.wrongs += self.moves()
        self.wrongs += find_markup_errors(response.text())
        self.wrongs += self.unread(PHONE)

    def over(self, budget):
        """Return a message for each measure that exceeds the budget."""
        measured = {
            "whole": sum(size for _, size in self.sizes) / 1000,
            "requests": self.requests,
            "nodes": self.page.evaluate("document.body.querySelectorAll('*').length"),
            "frame": sum(size for kind, size in self.sizes if kind in FRAME) / 1000,
        }
        return [
            f"{name} {value:.0f}, not {getattr(budget, name)}"
            for name, value in measured.items()
            if value > getattr(budget, name)
        ]

    def moves(self):
        """Return a message if the cumulative layout shift exceeds 0.1, the "good" limit of web.dev/cls."""
        shift = self.page.evaluate("window.shift")
        return [f"moves by {shift:.3f} while it comes"] if shift > 0.1 else []

    def unread(self, viewport):
        """Return the accessibility violations and any horizontal overflow at this viewport size."""
        self.page.set_viewport_size(viewport)
        wait_until_settled(self.page)
        width = viewport["width"]
        axe_violations = find_violations(self.page)
        problems = [
            f"{violation['id']} at {width}: {violation['nodes'][0]['html'][:160]}"
            for violation in axe_violations
        ]
        scroll_width = self.page.evaluate("document.documentElement.scrollWidth")
        return problems + ([f"is {scroll_width} px wide on {width}"] if scroll_width > width else [])


def get_transferred_bytes(request):
    """Return the size of a response with its headers, after compressing text."""
    sizes = request.sizes()
    response = request.response()
    size = sizes["responseBodySize"]
    kind = response.header_value("content-type") or ""
    if size >= FROM and any(text in kind for text in COMPRESSED):
        size = min(size, len(gzip.compress(response.body(), LEVEL)))
    return size + sizes["responseHeadersSize"]


@pytest.mark.release
def test_page_types_meet_size_budget_are_accessible_and_fit_320px(open_page, site):
    page = open_page(DESKTOP)
    page.add_init_script(SHIFTS)
    page.context.new_cdp_session(page).send("Network.setCacheDisabled", {"cacheDisabled": True})
    paths = [*site.paths, *OTHERS]
    problems = [f"{path}: {problem}" for path in paths for problem in Visit(page, path).wrongs]
    page.route("**/*.woff2", delay_route)
    problems += [
        f"{path} with a late font: {problem}" for path in WORDY for problem in Visit(page, path).wrongs
    ]
    assert not problems, "\n".join(problems)


def test_footer_of_short_page_does_not_shift_while_loading(open_page, transactional_db):
    site = make_site()
    fill_home_and_layout(site)
    page = open_page(DESKTOP)
    page.goto(site.missions.url)
    loaded_footer_top = page.evaluate(TOP_OF_FOOT)
    page.evaluate("document.querySelector('.site-footer').replaceChildren()")
    assert page.evaluate(TOP_OF_FOOT) == loaded_footer_top


def delay_route(route):
    time.sleep(0.7)
    route.continue_()
