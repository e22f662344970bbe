"""Tests of the French error pages and their reference codes."""

import pytest
from django.conf import settings
from django.core.exceptions import PermissionDenied
from django.test import Client, RequestFactory

from cms.site import views
from cms.site.views import permission_denied
from tests.factories import UserFactory


def test_not_found_page(client, site):
    page = client.get("/nulle-part/")
    assert page.status_code == 404
    assert "Page introuvable" in page.text
    assert page["X-Request-Reference"] in page.text


def test_permission_denied_page(rf, site):
    request = rf.get("/")
    request.user = UserFactory()
    request.reference = "ABCD"
    page = permission_denied(request, PermissionDenied())
    assert page.status_code == 403
    assert "Accès refusé" in page.text


def test_expired_form_page(site):
    client = Client(enforce_csrf_checks=True)
    page = client.post("/compte/login/", {"login": "a@exemple.invalid", "password": "x"})
    assert page.status_code == 403
    assert "Le formulaire a expiré" in page.text


def test_server_error_page_makes_no_query(django_db_blocker):
    request = RequestFactory().get("/")
    request.reference = "AB12CD34"
    with django_db_blocker.block():
        page = views.server_error(request)
    assert page.status_code == 500
    assert "Une erreur est survenue" in page.text
    assert "AB12CD34" in page.text


def broken_form(client):
    return client.post("/compte/login/", b"zz", content_type="multipart/form-data; boundary=")


def endless_form(client):
    numbers = range(settings.DATA_UPLOAD_MAX_NUMBER_FIELDS + 1)
    return client.post("/compte/login/", {f"champ{number}": "1" for number in numbers})


@pytest.mark.parametrize("ask", [broken_form, endless_form])
def test_bad_request_uses_site_error_page(client, site, ask):
    page = ask(client)
    assert page.status_code == 400
    assert '<html lang="fr">' in page.text
    assert "<h1>Demande incorrecte</h1>" in page.text
    assert page["X-Request-Reference"] in page.text


def test_bad_request_page_makes_no_query(django_db_blocker):
    with django_db_blocker.block():
        page = views.bad_request(RequestFactory().get("/"))
    assert (page.status_code, "Demande incorrecte" in page.text) == (400, True)


def test_malformed_url_returns_404_without_logging_an_error(client, site, caplog):
    for path in [
        "/avis/referentiel/99999999999999999999/",
        "/avis/referentiel/99999999999999999999/merci/",
        "/documents/99999999999999999999/a.pdf",
        "/documents/1/a%00b",
        "/media/images/a%00b.webp",
        "/media/images/../x",
    ]:
        page = client.get(path)
        assert page.status_code == 404, path
        assert "Page introuvable" in page.text, path
        assert not [record for record in caplog.records if record.levelname == "ERROR"], path


def test_maintenance_page_makes_no_query(client, settings):
    settings.MAINTENANCE = True
    page = client.get("/")  # This test has no database access, so any query would fail it.
    assert page.status_code == 503
    assert "Le site est en maintenance" in page.text


def test_demo_notice_is_on_every_page(client, site, settings):
    settings.DEMO = True
    for path in ("/", "/le-reseau/", "/nulle-part/", "/compte/login/"):
        page = client.get(path).text
        assert "Démonstration" in page
        assert '<meta name="robots" content="noindex">' in page


def test_media_url_serves_no_original_image_or_document(client, site):
    for path in ["original_images/x.png", "documents/x.pdf", "images/../documents/x.pdf"]:
        assert client.get(f"/media/{path}").status_code in (400, 404), path
