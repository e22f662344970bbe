"""Every URL is opened on PostgreSQL, and each template is checked for accessibility once.

The HTML is shown without its scripts, in a tab that already has its stylesheets and axe. Loading it anew
would take much longer. The tests of the scripts check what those add to a page.
"""

import re
from urllib.parse import urlsplit

import pytest
from django.test import Client

from cms.backoffice.roles import Role
from tests.factories import UserFactory
from tests.packages import is_ours
from tests.project.conftest import sample_data  # noqa: F401
from tests.project.crawl import find_screen_faults, iter_crawl_targets, render_menu_once
from tests.project.test_permissions import read_table
from tests.project.visitors import ALLOWED, Visitor, cache_authentication

pytestmark = pytest.mark.browser

ORIGIN = "http://testserver"
STYLESHEET = re.compile(r'<link[^>]*rel="stylesheet"[^>]*>')
#: Wagtail's user bar keeps the stylesheets of the back office in one.
TEMPLATE_ELEMENT = re.compile(r"<template.*?</template>", re.DOTALL)
#: Replaces the page by another that has the same stylesheets, and unfolds all that its scripts would.
SHOW = """(html) => {
  const next = new DOMParser().parseFromString(html, "text/html");
  for (const unused of next.querySelectorAll("script, noscript")) unused.remove();
  for (const details of next.querySelectorAll("main details")) details.open = true;
  const root = document.documentElement;
  for (const {name, value} of next.documentElement.attributes) root.setAttribute(name, value);
  document.title = next.title;
  document.body = next.body;
  return document.fonts.ready.then(() => null);
}"""


class Tabs:
    """One tab for each set of stylesheets. The test client answers its requests."""

    def __init__(self, context):
        self.context = context
        self.pages = {}
        self.client = Client()
        context.route("**/*", self.answer)

    def answer(self, route):
        if route.request.resource_type not in ("stylesheet", "font"):
            route.fulfill(content_type="text/html; charset=utf-8", body="<!doctype html>")
            return
        response = self.client.get(urlsplit(route.request.url).path)
        assert response.status_code == 200, route.request.url
        route.fulfill(content_type=response["Content-Type"], body=response.getvalue())

    def show(self, html):
        stylesheets = "".join(STYLESHEET.findall(TEMPLATE_ELEMENT.sub("", html)))
        if stylesheets not in self.pages:
            page = self.context.new_page()
            page.goto(ORIGIN)
            page.set_content(f"<!doctype html>{stylesheets}")
            self.pages[stylesheets] = page
        self.pages[stylesheets].evaluate(SHOW, html)
        return self.pages[stylesheets]


def is_our_page(response):
    is_html = response.get("Content-Type", "").startswith("text/html") and not response.streaming
    if not is_html or "</html>" not in response.text:
        return False
    view = response.resolver_match.func
    return not response.wsgi_request.path.startswith("/admin/") or is_ours(getattr(view, "view_class", view))


@render_menu_once()
@cache_authentication()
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
        tabs = Tabs(context)
        for target in iter_crawl_targets():
            is_allowed = table.get((target.label, "GET"), {}).get(administrator.name) == ALLOWED
            visitor = administrator if is_allowed else superuser
            with visitor.request("get", target.url) as response:
                faults += find_screen_faults(target, visitor, response, table)
            templates = {template.name for template in response.templates}
            if templates - checked_templates and is_our_page(response):
                checked_templates |= templates
                defects = find_defects_at_both_widths(tabs.show(response.content.decode()), fits=True)
                faults += [f"{target.url}: {defect}" for defect in defects]
    assert not faults, "\n".join(faults)
    assert len(checked_templates) > 400
