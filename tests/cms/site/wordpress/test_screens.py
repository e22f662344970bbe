"""A network moves its WordPress site through the screens, its old URLs work, then it undoes the import."""

from django.test import Client

from cms.site.wordpress import services
from cms.site.wordpress.models import WordPressImport
from tests.wordpress_export import make_site_files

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


def test_site_is_imported_with_its_old_urls_then_undone(site, editor_client):
    url = editor_client.post("/admin/wordpress/", make_site_files()).url
    batch = WordPressImport.objects.get()
    assert "2 actualités" in editor_client.get(url).text.replace("\u00a0", " ")
    editor_client.post(url)
    assert editor_client.get(f"{url}progression/").json()["waiting"]
    assert f"{url}progression/" in editor_client.get(url).text
    services.run_import.call(batch.pk)
    assert ">Fiches</a>" in editor_client.get(url).text

    visitor = Client()
    for old_url, new_url in OLD_URLS.items():
        response = visitor.get(old_url, follow=True)
        response.getvalue()  # This closes a file.
        location, status = response.redirect_chain[0]
        assert (status, new_url in location, response.status_code) == (301, True, 200), old_url
    for path in ("/reseau/histoire/", "/mentions-legales/", "/?p=12"):
        assert visitor.get(path).status_code == 200, path
    for path in ("/bureau/", "/2024/03/protege/", "/wp-content/uploads/2024/03/budget.pdf"):
        assert visitor.get(path, follow=True).status_code == 404, path
    assert 'href="/actualites/sein/">l’article' in visitor.get("/actualites/journee/").text
    assert 'href="/reseau/histoire/">notre histoire' in visitor.get("/actualites/sein/").text

    editor_client.post(f"{url}annuler/")
    services.run_undo.call(batch.pk)
    assert "éléments supprimés" in editor_client.get(url).text
    assert visitor.get("/2024/03/sein/").status_code == 404
