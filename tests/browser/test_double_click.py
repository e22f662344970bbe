"""A double click sends a form once, on the site and in the back office."""

import pytest
from django.urls import reverse

from cms.backoffice.roles import Role

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def check_double_click(page, post_count):
    """Click the form's button twice. The answers have no content, so the page stays as during a slow one."""
    posts = []

    def answer(route):
        posts.append(route.request.method)
        route.fulfill(status=204)

    page.route(page.url, answer)
    button = page.locator("main form[method=post] [type=submit]").first
    for _ in range(post_count):
        with page.expect_request(page.url):
            button.click()
    if post_count == 1:
        button.click(force=True)  # The back office disables it.
    page.wait_for_timeout(500)  # A request too many would leave now.
    page.unroute(page.url)
    assert posts.count("POST") == post_count


@pytest.mark.parametrize(("javascript", "count"), [(True, 1), (False, 2)])
def test_public_form_is_sent_once_and_again_after_a_change(open_page, site, javascript, count):
    page = open_page(javascript=javascript)
    page.goto(reverse("account_reset_password"))
    for address in ("eva@exemple.invalid", "eve@exemple.invalid"):
        page.locator("main [name=email]").fill(address)
        check_double_click(page, count)


def test_back_office_form_is_sent_once(open_page_as_role):
    page = open_page_as_role(Role.NETWORK_ADMINISTRATOR)
    page.goto(reverse("modules"))
    check_double_click(page, 1)
