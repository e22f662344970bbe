"""Browser tests of a form embedded in another page, including on mobile and without JavaScript."""

from datetime import timedelta

import pytest
from django.core.cache import cache
from playwright.sync_api import expect
from wagtail.contrib.forms.models import FormSubmission

from cms.site.pages.models import FormField, FormPage, StandardPage
from cms.site.pages.public_forms.form_fields import MIN_FILL_SECONDS
from tests.browser.conftest import NARROW
from tests.clock import advance_clock
from tests.cms.site.pages.test_form_pages import FIELDS
from tests.public_site import add_page, make_site, publish

pytestmark = pytest.mark.browser
PAGE = "/le-reseau/participer/"


@pytest.fixture
def form(live_server, transactional_db):
    cache.clear()
    site = make_site()
    form = add_page(
        site.home, FormPage(title="Nous écrire", slug="nous-ecrire", introduction="Une question ?")
    )
    for field in FIELDS:
        FormField.objects.create(page=form, **field)
    FormField.objects.create(
        page=form, label="Métier", field_type="singleline", condition_answer="Professionnel"
    )
    body = [("form", {"title": title, "form": form}) for title in ("", "Ou écrivez-nous d’ici")]
    publish(site.about, StandardPage(title="Participer", slug="participer", body=body))
    return form


def fill_in(form):
    form.get_by_label("Nom").fill("Camille Exemple")
    form.get_by_label("Email").fill("camille@exemple.invalid")
    form.get_by_label("Patient", exact=True).check()
    form.get_by_label("Message").fill("Bonjour, une question.")


def leave_time_to_read():
    """Get past the spam check, which refuses a form that is filled in too quickly."""
    advance_clock(timedelta(seconds=MIN_FILL_SECONDS + 1))


def test_visitor_opens_and_submits_form_inline(open_page, form, assert_accessible):
    page = open_page(NARROW)
    page.goto(PAGE)
    assert page.context.cookies() == []
    buttons = page.get_by_role("link", name="Remplir le formulaire")
    buttons.first.press("Enter")
    first = page.get_by_role("form", name="Nous écrire")
    expect(first.get_by_label("Nom")).to_be_focused()
    buttons.click()  # Only the second form's button remains.
    expect(page.get_by_role("form", name="Ou écrivez-nous d’ici")).to_be_visible()
    assert_accessible(page, fits=True)
    assert page.url.endswith(PAGE)
    expect(first.get_by_label("Métier")).to_be_hidden()
    first.get_by_label("Professionnel", exact=True).check()
    expect(first.get_by_label("Métier")).to_be_visible()
    fill_in(first)
    leave_time_to_read()
    first.get_by_role("button", name="Envoyer").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Formulaire envoyé")
    assert FormSubmission.objects.get().form_data["Nom"] == "Camille Exemple"


def test_missing_field_is_reported_inline_and_invalid_one_on_the_form_page(open_page, form):
    page = open_page()
    page.goto(PAGE)
    page.get_by_role("link", name="Remplir le formulaire").last.click()
    inline_form = page.get_by_role("form", name="Ou écrivez-nous d’ici")
    inline_form.get_by_label("Nom").fill("Camille Exemple")
    inline_form.get_by_role("button", name="Envoyer").click()
    assert page.evaluate("document.activeElement.matches(':invalid')")
    assert page.url.endswith(PAGE)

    fill_in(inline_form)
    inline_form.locator("textarea").first.fill("   ")
    leave_time_to_read()
    inline_form.get_by_role("button", name="Envoyer").click()
    expect(page.get_by_role("alert")).to_contain_text("1 champ à corriger")
    expect(page.get_by_role("alert")).to_be_focused()
    expect(page.get_by_label("Nom")).to_have_value("Camille Exemple")
    assert page.url.endswith("/nous-ecrire/")


def test_failed_form_fetch_falls_back_to_form_page(open_page, form):
    page = open_page()
    page.goto(PAGE)
    page.route("**/nous-ecrire/?formulaire", lambda route: route.abort())
    page.get_by_role("link", name="Remplir le formulaire").first.click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Nous écrire")
