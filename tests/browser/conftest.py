"""Fixtures for Chromium against a live server.

Third-party requests, server errors and CSP violations fail the test.
"""

from threading import Event
from unittest.mock import patch

import pytest
from django.conf import settings
from django.contrib.staticfiles.handlers import StaticFilesHandler
from django.test import Client
from playwright.sync_api import Locator, expect

from association.membership.representatives.services import representatives
from tests import factories
from tests.browser.axe import find_violations
from tests.public_site import add_member, make_site, make_territory
from tests.training import factories as training_factories
from tests.training.registration.helpers import run_notifications_inline

PASSWORD = "un mot de passe de test"

WIDE = {"width": 1280, "height": 900}
NARROW = {"width": 390, "height": 844}
WATCH_POLICY = """
window.refusals = [];
document.addEventListener("securitypolicyviolation", (event) => {
  window.refusals.push(`${event.violatedDirective} ${event.blockedURI} ${event.sourceFile}`);
});
"""
#: Opens the menu and all the tabs of a detail page for good, by detaching them from Wagtail's scripts before
#: these start. A journey can then follow any link, and axe checks every section.
UNFOLD_DETAIL_PAGE = """
document.addEventListener("DOMContentLoaded", () => {
  for (const widget of document.querySelectorAll(".bo-tabs, .bo-actions .w-dropdown")) {
    widget.removeAttribute("data-controller");
    for (const part of widget.querySelectorAll(":scope > [hidden]")) part.hidden = false;
  }
});
"""
#: Wagtail scrolls smoothly and slides its menus. A button that moves during a click misses it.
MOVE_AT_ONCE = """{
    const sheet = new CSSStyleSheet();
    sheet.replaceSync("* { scroll-behavior: auto !important; transition-duration: 0s !important }");
    document.adoptedStyleSheets.push(sheet);
}"""


# Match Playwright's click timeout: a slow machine needs more than the default five seconds to render a PDF.
expect.set_options(timeout=30_000)


@pytest.fixture(scope="session", autouse=True)
def _static_files_are_cached():
    """Let the browser keep static files, as in production. It would ask for forty of them on each page."""
    serve = StaticFilesHandler.serve

    def serve_cacheable(handler, request):
        response = serve(handler, request)
        response["Cache-Control"] = "max-age=3600"
        return response

    with patch.object(StaticFilesHandler, "serve", serve_cacheable):
        yield


@pytest.fixture(scope="session", autouse=True)
def _clicks_wait_for_scripts():
    """Make a click that opens a page wait for its deferred scripts, and not only for its first bytes."""
    click = Locator.click

    def click_and_wait(locator, **options):
        click(locator, **options)
        locator.page.wait_for_load_state("domcontentloaded")

    with patch.object(Locator, "click", click_and_wait):
        yield


@pytest.fixture
def _requests_are_answered(live_server, transactional_db):
    """End the test once the live server has answered, so that no request meets the next test's rows."""
    answer = StaticFilesHandler.__call__
    answered = []

    def answer_and_tell(handler, environ, start_response):
        event = Event()
        answered.append(event)
        try:
            return answer(handler, environ, start_response)
        finally:
            event.set()

    with patch.object(StaticFilesHandler, "__call__", answer_and_tell):
        yield
        assert all(event.wait(60) for event in answered)


@pytest.fixture
def open_page(chromium, live_server, _requests_are_answered):
    """Return open_page(viewport=WIDE, javascript=True). Violations by its pages fail the test at teardown.

    The menu and all the tabs of detail pages are open, unless `unfolded=False`.
    """
    contexts = []
    errors = []

    def make(viewport=WIDE, javascript=True, unfolded=True, **options):
        context = chromium.new_context(
            base_url=live_server.url,
            viewport=viewport,
            java_script_enabled=javascript,
            locale="fr-FR",
            **options,
        )
        contexts.append(context)
        context.add_init_script(WATCH_POLICY)
        context.add_init_script(MOVE_AT_ONCE)
        if unfolded:
            context.add_init_script(UNFOLD_DETAIL_PAGE)
        page = context.new_page()
        page.on("request", lambda request: errors.extend(_third_party_errors(request.url, live_server.url)))
        page.on("response", lambda response: errors.extend(_server_errors(response)))
        page.on("pageerror", lambda error: errors.append(f"script error: {error}"))
        page.on("console", lambda message: errors.extend(_csp_errors(message)))
        return page

    yield make
    for context in contexts:
        context.close()
    assert not errors, "\n".join(errors)


def _third_party_errors(url, here):
    allowed = (here, "data:", "blob:", f"{settings.HELLOASSO_URL}/payer/")  # The last is the local HelloAsso.
    return [] if url.startswith(allowed) else [f"request to another host: {url}"]


def _server_errors(response):
    return [f"server error: {response.url}"] if response.status == 500 else []


def _csp_errors(message):
    return [message.text] if "Content Security Policy" in message.text else []


@pytest.fixture
def page(open_page):
    return open_page()


@pytest.fixture
def find_defects():
    """Return a function that lists a page's violations of WCAG 2.2 AA, axe's best practices and the CSP."""

    def find(page):
        wait_until_settled(page)
        problems = [
            f"{page.url} {violation['id']}: {_nodes(violation)}" for violation in find_violations(page)
        ]
        return problems + page.evaluate("window.refusals || []")

    return find


#: Finishes every finite animation.
STILL = """() => document.getAnimations()
    .filter((one) => one.playState === 'running' && one.effect.getComputedTiming().endTime !== Infinity)
    .forEach((one) => one.finish())"""


#: Resolves once Wagtail's scripts listen to the title and to the slug. They start after the page has loaded.
TITLE_IS_FOLLOWED = """async () => {
  const isStarted = (id, name) =>
    window.wagtail?.app?.getControllerForElementAndIdentifier(document.getElementById(id), name);
  const deadline = AbortSignal.timeout(30000);
  while (!isStarted("id_title", "w-sync") || !isStarted("id_slug", "w-slug")) {
    deadline.throwIfAborted();
    await new Promise(requestAnimationFrame);
  }
}"""


def fill_page_title(page, title):
    """Type the title of a new page, and wait until the page's scripts have filled in the slug."""
    page.evaluate(TITLE_IS_FOLLOWED)
    box = page.get_by_role("textbox", name="Titre").first
    box.fill(title)
    box.press("Tab")
    expect(page.locator("#id_slug")).not_to_have_value("")


def wait_until_settled(page):
    """Wait for the page to load and finish its animations, since a fading message has the wrong contrast."""
    page.wait_for_load_state()
    page.evaluate(STILL)


#: Scrolls to the top, because a sticky bar may half cover a button. The scroll is instant: the back office
#: scrolls smoothly by default and would be measured mid-scroll.
FROM_THE_TOP = """() => document.querySelectorAll('*')
    .forEach((one) => one.scrollTop && one.scrollTo({top: 0, behavior: 'instant'}))"""


@pytest.fixture
def find_defects_at_both_widths(find_defects):
    """Return a function of (page, fits=False) that lists defects at mobile, then desktop width.

    With `fits`, horizontal overflow is also a defect. The page keeps its width afterwards.
    """

    def find(page, fits=False):
        problems = []
        initial_viewport = page.viewport_size
        for viewport in (NARROW, WIDE):
            page.set_viewport_size(viewport)
            page.evaluate(FROM_THE_TOP)
            problems += [f"at {viewport['width']}: {defect}" for defect in find_defects(page)]
            if fits and page.evaluate("document.documentElement.scrollWidth > window.innerWidth"):
                problems.append(f"{page.url} is wider than {viewport['width']}")
        page.set_viewport_size(initial_viewport)
        return problems

    return find


@pytest.fixture
def assert_accessible(find_defects_at_both_widths):
    """Return a function of (page, fits=False) that fails on any defect, on mobile or desktop."""

    def check(page, fits=False):
        assert find_defects_at_both_widths(page, fits) == []

    return check


def submit_login_form(page, email, password=PASSWORD):
    page.goto("/compte/login/")
    page.get_by_label("E-mail").fill(email)
    page.get_by_label("Mot de passe", exact=True).fill(password)
    page.get_by_role("button", name="Se connecter", exact=True).click()


@pytest.fixture
def open_page_as_user(open_page, live_server):
    """Return a function of (user, viewport=WIDE) that opens a signed-in page without using the form."""

    def make(user, viewport=WIDE, **options):
        client = Client()
        client.force_login(user)
        page = open_page(viewport, **options)
        cookie = client.cookies[settings.SESSION_COOKIE_NAME]
        page.context.add_cookies([{"name": cookie.key, "value": cookie.value, "url": live_server.url}])
        return page

    return make


@pytest.fixture
def open_page_as_role(open_page_as_user, create_staff_user):
    """Return a function of (role, viewport=WIDE) that opens a page as a new user with that role."""
    return lambda role, *where, **options: open_page_as_user(create_staff_user(role), *where, **options)


@pytest.fixture
def site(live_server, transactional_db):
    """A small public site."""
    return make_site()


@pytest.fixture
def clinic(db):
    """A member organisation shown on the map of a newly created site."""
    make_site()
    department, _ = make_territory()
    return add_member(
        "Clinique des Essais",
        department=department,
        street="1 rue Vieille",
        postcode="31000",
        city="Toulouse",
        phone="05 36 49 00 01",
    )


@pytest.fixture
def course(live_server, monkeypatch):
    """A published course whose e-mails are sent immediately."""
    run_notifications_inline(monkeypatch)
    make_site()
    return training_factories.create_published_course()


@pytest.fixture
def anne(clinic):
    """A professional who represents the clinic, with an account."""
    account = factories.UserFactory(email="anne@clinique.invalid")
    person = factories.create_person(
        first_name="Anne", last_name="Martin", email="anne@clinique.invalid", user=account
    )
    representatives.designate(organisation=clinic, person=person, kind="holder", start_on=factories.today())
    return account


def _nodes(violation):
    return " | ".join(node["html"][:160] for node in violation["nodes"][:4])
