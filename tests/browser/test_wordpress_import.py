"""Browser test of a network that moves its WordPress site, checks the old URLs, then undoes the import."""

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from cms.site.wordpress import services
from cms.site.wordpress.models import WordPressImport
from tests.wordpress_export import make_site_files

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

#: Each old URL, and a part of the URL that it must lead to.
OLD_URLS = {
    "/2024/03/sein/": "/actualites/sein/",
    "/2024/03/ancien-nom/": "/actualites/sein/",
    "/?p=11": "/actualites/journee/",
    "/index.php?page_id=14": "/reseau/histoire/",
    "/category/cancers/sein/": "/actualites/?categorie=sein",
    "/2024/03/": "/actualites/?annee=2024",
    "/evenement/congres/": "/agenda/congres/",
    "/feed/": "/actualites/flux.rss",
    "/referentiel-sein-2024/": "/?attachment_id=21",
    "/?attachment_id=21": "/referentiel-sein-2024",
    "/wp-content/uploads/2024/03/referentiel-sein-2024.pdf": "/documents/",
    "/wp-content/uploads/ftp/programm%C3%A9.pdf": "/documents/",
    "/wp-content/uploads/2024/03/equipe-150x150.png": "/media/images/equipe",
}


def test_wordpress_site_is_imported_with_its_old_urls_then_undone(
    site, open_page_as_role, open_page, assert_accessible
):
    page = open_page_as_role(Role.EDITOR_IN_CHIEF)
    page.goto("/admin/wordpress/")
    for name, file in make_site_files().items():
        payload = {"name": file.name, "mimeType": "application/octet-stream", "buffer": file.read()}
        page.locator(f"[name={name}]").set_input_files(payload)
    assert_accessible(page)
    page.get_by_role("button", name="Voir l’aperçu").click()
    expect(page.locator("main")).to_contain_text("2 actualités")
    page.get_by_role("button", name="Lancer l’import").click()
    expect(page.get_by_role("progressbar")).to_be_visible()
    services.run_import.call(WordPressImport.objects.get().pk)
    expect(page.get_by_role("link", name="Fiches", exact=True).first).to_be_visible()
    assert_accessible(page, fits=True)

    visitor = open_page()
    for old_url, new_url in OLD_URLS.items():
        response = visitor.request.get(old_url, max_redirects=0)
        assert (response.status, new_url in response.headers.get("location", "")) == (301, True), old_url
        assert visitor.request.get(old_url).ok, old_url
    for url in ("/reseau/histoire/", "/mentions-legales/", "/?p=12"):
        assert visitor.request.get(url, max_redirects=0).status == 200, url
    for url in ("/bureau/", "/2024/03/protege/", "/wp-content/uploads/2024/03/budget.pdf"):
        assert visitor.request.get(url).status == 404, url
    visitor.goto("/2024/03/journee/")
    visitor.get_by_role("link", name="l’article").click()
    expect(visitor.get_by_role("link", name="notre histoire")).to_have_attribute("href", "/reseau/histoire/")
    assert_accessible(visitor)

    page.get_by_role("link", name="Annuler l’import").click()
    page.get_by_role("button", name="Annuler l’import").click()
    expect(page.get_by_role("progressbar")).to_be_visible()
    services.run_undo.call(WordPressImport.objects.get().pk)
    expect(page.locator("main")).to_contain_text("éléments supprimés")
    assert visitor.request.get("/2024/03/sein/").status == 404
