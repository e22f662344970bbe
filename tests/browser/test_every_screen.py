"""Every URL is opened on PostgreSQL, and each template is checked for accessibility once.

The HTML is shown without its scripts, in one tab that keeps axe and the usual stylesheets. Loading it anew
would take much longer. The tests of the scripts check what those add to a page.
"""

from urllib.parse import urlsplit

import pytest
from django.test import Client

from cms.backoffice.roles import Role
from tests.factories import UserFactory
from tests.packages import is_ours
from tests.project.conftest import sample_data  # noqa: F401
from tests.project.crawl import find_screen_faults, iter_crawl_targets, render_menu_once
from tests.project.test_permissions import read_table
from tests.project.visitors import ALLOWED, Visitor, cache_authentication, share_cached_values

pytestmark = pytest.mark.browser

ORIGIN = "http://testserver"
#: Replaces the page by another, and unfolds all that its scripts would. The first stylesheets stay loaded
#: for as long as they are the same.
SHOW = """async (html) => {
  const next = new DOMParser().parseFromString(html, "text/html");
  for (const unused of next.querySelectorAll("script, noscript")) unused.remove();
  for (const details of next.querySelectorAll("main details")) details.open = true;

  const loaded = [...document.querySelectorAll("link")];
  const wanted = [...next.querySelectorAll("link[rel=stylesheet]")];
  for (const link of wanted) link.remove();
  while (loaded.length && loaded[0].isEqualNode(wanted[0])) {
    loaded.shift();
    wanted.shift();
  }
  for (const link of loaded) link.remove();
  const load = (link) => new Promise((onload, onerror) => Object.assign(link, {onload, onerror}));
  document.head.append(...wanted);
  await Promise.all(wanted.map(load));

  const root = document.documentElement;
  for (const name of root.getAttributeNames()) root.removeAttribute(name);
  for (const {name, value} of next.documentElement.attributes) root.setAttribute(name, value);
  document.title = next.title;
  document.body = next.body;
  await document.fonts.ready;
}"""


def open_tab(context):
    """Return an empty tab, whose requests for stylesheets and fonts are answered by the test client."""
    client = Client()

    def answer(route):
        if route.request.resource_type not in ("stylesheet", "font"):
            route.fulfill(content_type="text/html; charset=utf-8", body="<!doctype html>")
            return
        response = client.get(urlsplit(route.request.url).path)
        assert response.status_code == 200, route.request.url
        route.fulfill(content_type=response["Content-Type"], body=response.getvalue())

    context.route("**/*", answer)
    tab = context.new_page()
    tab.goto(ORIGIN)
    return tab


def is_our_page(response):
    is_html = response.get("Content-Type", "").startswith("text/html") and not response.streaming
    if not is_html or "</html>" not in response.text:
        return False
    view = response.resolver_match.func
    return not response.wsgi_request.path.startswith("/admin/") or is_ours(getattr(view, "view_class", view))


@render_menu_once()
@cache_authentication()
@share_cached_values()
def test_every_screen_opens_and_each_template_is_accessible(
    sample_data,  # noqa: F811
    create_staff_user,
    chromium,
    settings,
    find_defects_at_both_widths,
):
    settings.WHITENOISE_USE_FINDERS = True
    administrator = Visitor(Role.NETWORK_ADMINISTRATOR, create_staff_user(Role.NETWORK_ADMINISTRATOR))
    superuser = Visitor("superuser", UserFactory(is_superuser=True))
    table = read_table()
    checked_templates = set()
    faults = []
    with chromium.new_context(locale="fr-FR") as context:
        tab = open_tab(context)
        for target in iter_crawl_targets():
            is_allowed = table.get((target.label, "GET"), {}).get(administrator.name) == ALLOWED
            visitor = administrator if is_allowed else superuser
            with visitor.request("get", target.url) as response:
                faults += find_screen_faults(target, visitor, response, table)
            templates = {template.name for template in response.templates}
            if templates - checked_templates and is_our_page(response):
                checked_templates |= templates
                tab.evaluate(SHOW, response.content.decode())
                defects = find_defects_at_both_widths(tab, fits=True)
                faults += [f"{target.url}: {defect}" for defect in defects]
    assert not faults, "\n".join(faults)
    assert len(checked_templates) > 400
