"""Browser tests of an article from draft through committee review to publication."""

import re

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from cms.site.pages.models import NewsPage
from tests.browser.conftest import NARROW, fill_page_title
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.public_site import create_image

pytestmark = pytest.mark.browser


def more_actions(page):
    page.get_by_role("button", name=re.compile("Plus d’actions|Plus d'actions|Actions")).last.click()


def test_draft_is_autosaved(site, open_page_as_role, settings):
    settings.WAGTAIL_AUTOSAVE_INTERVAL = 500
    officer = open_page_as_role(Role.COMMUNICATION_OFFICER)
    officer.goto(f"/admin/pages/add/pages/newspage/{site.news.pk}/")
    officer.get_by_role("textbox", name="Titre").first.fill("Une maison des patients à Revel")
    for _ in range(60):  # Autosave misses text typed before the page's scripts are ready.
        officer.get_by_role("textbox", name="Résumé").press_sequentially("Elle ouvre. ")
        officer.wait_for_timeout(1000)
        if officer.url.endswith("/edit/"):
            break
    assert NewsPage.objects.get(draft_title="Une maison des patients à Revel").live is False


def test_article_is_written_reviewed_and_published(
    site, open_page_as_user, create_staff_user, open_page, settings
):
    settings.WAGTAIL_AUTOSAVE_INTERVAL = (
        0  # Disabled: whether it fires before the form is submitted depends on the machine's speed.
    )
    create_image("Le hall de la clinique")
    officer = open_page_as_user(create_staff_user(Role.COMMUNICATION_OFFICER, email="anais@reseau.invalid"))
    editor = open_page_as_user(create_staff_user(Role.EDITOR_IN_CHIEF, email="aline@reseau.invalid"))

    officer.goto(f"/admin/pages/add/pages/newspage/{site.news.pk}/")
    fill_page_title(officer, "Une maison des patients à Revel")
    officer.get_by_role("textbox", name="Résumé").fill("Elle ouvre ses portes en mars.")
    officer.get_by_role("button", name="Choisir une image").first.click()
    officer.get_by_role("link", name=re.compile("Le hall de la clinique")).first.click()
    expect(officer.get_by_role("dialog")).to_have_count(0)
    officer.get_by_role("button", name=re.compile("Insérer un bloc|Ajouter un bloc")).first.click()
    officer.get_by_role("option", name="Citation").click()
    officer.get_by_role("textbox", name="citation").fill("On y vient sans rendez-vous.")
    more_actions(officer)
    expect(officer.get_by_role("button", name="Publier", exact=True)).to_have_count(0)
    officer.get_by_role("button", name=re.compile("Soumettre")).first.click()
    expect(officer.locator(".messages")).to_contain_text("soumise")

    visitor = open_page(NARROW)
    visitor.goto("/")
    expect(visitor.get_by_text("Une maison des patients à Revel")).to_have_count(0)
    etags = {path: visitor.request.get(path).headers["etag"] for path in ("/", "/actualites/")}
    for path, etag in etags.items():
        assert visitor.request.get(path, headers={"If-None-Match": etag}).status == 304

    news = NewsPage.objects.get(draft_title="Une maison des patients à Revel")
    (review_email,) = get_emails_to("aline@reseau.invalid")
    editor.goto("/admin/")
    expect(editor.locator(".bo-today")).to_contain_text("Pages à approuver")
    editor.goto(extract_link(review_email, f"/admin/pages/{news.pk}/edit/"))
    with editor.expect_navigation():
        editor.get_by_role("button", name="Approuver", exact=True).click()
    expect(editor.locator(".messages")).to_contain_text("La page est approuvée et publiée.")

    for path, etag in etags.items():
        response = visitor.request.get(path, headers={"If-None-Match": etag})
        assert (response.status, "Une maison des patients à Revel" in response.text()) == (200, True)
    visitor.goto("/")
    visitor.get_by_role("link", name="Une maison des patients à Revel").click()
    expect(visitor.get_by_role("heading", level=1)).to_have_text("Une maison des patients à Revel")
    expect(visitor.get_by_alt_text("Le hall de la clinique")).to_be_visible()
    expect(visitor.locator("main")).to_contain_text("On y vient sans rendez-vous.")
    assert "Une maison des patients à Revel" in visitor.request.get("/actualites/flux.rss").text()
    visitor.goto("/recherche/?q=maison+revel")
    article_link = visitor.locator("main").get_by_role("link", name="Une maison des patients à Revel")
    expect(article_link).to_be_visible()
    assert get_emails_to("anais@reseau.invalid")[-1].subject.startswith("Publiée")
