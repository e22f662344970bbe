"""Tests of the page cache through the shipped nginx configuration and gunicorn."""

import socket
import tempfile
import time
from contextlib import ExitStack
from datetime import timedelta
from pathlib import Path

import pytest
from django.core.management import call_command
from django.test import Client
from django.utils import timezone

from association.organisations.models import Organisation
from cms.backoffice.roles import Role
from cms.site.page_cache import versions
from cms.site.pages.models import NetworkSettings, NewsPage
from tests.clock import advance_clock
from tests.cms.site.page_cache import servers
from tests.cms.site.page_cache.servers import get
from tests.public_site import (
    add_member,
    create_document,
    create_public_document,
    publish,
    restrict_to_signed_in,
    show_on_site,
)

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(servers.find_nginx() is None, reason="needs nginx: apt-get install nginx"),
]

NEWS = "/actualites/"
MISSIONS = "/le-reseau/missions/"


@pytest.fixture(scope="module")
def endpoints(django_db_setup, django_db_blocker):
    """Run the servers for the whole module and yield `(folder, nginx port, gunicorn port)`."""
    with (
        tempfile.TemporaryDirectory(dir="/tmp") as folder,
        django_db_blocker.unblock(),
        servers.run_nginx_and_gunicorn(Path(folder)) as ports,
    ):
        yield Path(folder), *ports


@pytest.fixture
def pages_dir(endpoints, settings):
    """Share the servers' page cache directory, so that the test's writes invalidate their cache."""
    settings.PAGES_DIR = endpoints[0] / "pages"
    versions.get_store.cache_clear()
    yield settings.PAGES_DIR
    versions.get_store.cache_clear()


@pytest.fixture
def visit(endpoints, site):
    """Return a function that requests a path through nginx and returns `(response, text)`."""
    return lambda path, **more: get(endpoints[1], path, **more)


def is_served_by_nginx(answer):
    """Return whether nginx answered alone: Django adds a request reference to every response."""
    return answer.headers["X-Request-Reference"] is None


def wait_until_cached(visit, *paths):
    """Request the paths until they are cached, at most one second after the last change."""
    deadline = time.monotonic() + 60
    for path in paths:
        while not is_served_by_nginx(visit(path)[0]):
            assert time.monotonic() < deadline, f"{path} never became a file"
            time.sleep(0.2)


def test_content_changes_are_visible_at_next_request(visit, site):
    wait_until_cached(visit, "/", NEWS, MISSIONS, "/adherents/")

    site.missions.title = "Nos missions à tous"
    site.missions.save_revision().publish()
    assert "Nos missions à tous" in visit(MISSIONS)[1]

    wait_until_cached(visit, "/", NEWS)
    publish(site.news, NewsPage(title="Un centre ouvre", slug="un-centre-ouvre"))
    assert "Un centre ouvre" in visit(NEWS)[1]
    assert "Un centre ouvre" in visit("/")[1]

    wait_until_cached(visit, "/", NEWS, MISSIONS)
    site.about.title = "Qui nous sommes"  # This title is in the menu of every page.
    site.about.save_revision().publish()
    assert "Qui nous sommes" in visit(NEWS)[1]

    wait_until_cached(visit, "/", NEWS)
    NetworkSettings.objects.update(name="Réseau rebaptisé")
    assert "Réseau rebaptisé" in visit(NEWS)[1]

    add_member("Clinique des Cèdres")
    wait_until_cached(visit, "/adherents/")
    Organisation.objects.update(display_name="Clinique des Tilleuls")
    assert "Clinique des Tilleuls" in visit("/adherents/")[1]

    wait_until_cached(visit, MISSIONS)
    site.missions.unpublish()
    assert visit(MISSIONS)[0].status == 404


def test_a_scheduled_publication_is_seen_once_its_job_has_run(visit, site):
    page = site.news.add_child(instance=NewsPage(title="Demain", slug="demain", live=False))
    page.go_live_at = timezone.now() + timedelta(minutes=5)
    page.save_revision().publish()
    wait_until_cached(visit, NEWS)
    assert "Demain" not in visit(NEWS)[1]
    advance_clock(page.go_live_at + timedelta(seconds=1))
    call_command("publish_scheduled")
    assert "Demain" in visit(NEWS)[1]


def test_signed_in_visitor_bypasses_cache(visit, create_staff_user):
    client = Client()
    client.force_login(create_staff_user(Role.COMMUNICATION_OFFICER))
    wait_until_cached(visit, NEWS)
    cookie = f"sessionid={client.cookies['sessionid'].value}"
    response, text = visit(NEWS, Cookie=cookie)
    assert not is_served_by_nginx(response)
    assert response.headers["Cache-Control"] == "private, no-store"
    assert "wagtail-userbar" in text
    response, text = visit(NEWS)
    assert is_served_by_nginx(response)
    assert "wagtail-userbar" not in text
    assert not is_served_by_nginx(visit(NEWS, Cookie="messages=lu")[0])
    assert is_served_by_nginx(visit(NEWS, Cookie="csrftoken=abc")[0])


def test_private_pages_errors_and_forms_are_not_cached(visit, site, pages_dir):
    wait_until_cached(visit, MISSIONS)
    restrict_to_signed_in(site.missions)
    time.sleep(1.1)
    for _ in range(3):
        for path in (MISSIONS, "/nulle-part/", "/compte/login/", "/admin/", "/adherer/", f"{NEWS}?page=1"):
            response, text = visit(path)
            assert not is_served_by_nginx(response), path
            assert "Service fermé lundi" not in text
    cached_files = sorted(
        str(path.relative_to(pages_dir / "current")) for path in pages_dir.glob("current/**/*.html")
    )
    assert all("/localhost/actualites/" in path for path in cached_files), cached_files


def test_nginx_and_django_responses_match(visit, endpoints):
    wait_until_cached(visit, NEWS)
    nginx_response, text = visit(NEWS)
    django_response, django_text = get(endpoints[2], NEWS)
    assert text == django_text

    def get_headers(response):
        ignored_headers = {
            "date",
            "server",
            "connection",
            "etag",
            "last-modified",
            "x-request-reference",
            "accept-ranges",
        }
        headers = {
            name.lower(): value
            for name, value in response.getheaders()
            if name.lower() not in ignored_headers
        }
        policy = headers.get("content-security-policy", "")
        return headers | {"content-security-policy": sorted(policy.split("; "))}

    assert get_headers(nginx_response) == get_headers(django_response) | {
        "vary": get_headers(nginx_response)["vary"]
    }
    assert nginx_response.headers.get_all("Vary") == ["Accept-Encoding", django_response.headers["Vary"]]
    head_response, head_body = visit(NEWS, method="HEAD")
    assert (head_response.status, head_body, head_response.headers["Content-Length"]) == (
        200,
        "",
        nginx_response.headers["Content-Length"],
    )


def test_conditional_request_returns_304(visit, site):
    wait_until_cached(visit, MISSIONS)
    response, _ = visit(MISSIONS)
    conditional_headers = {
        "If_None_Match": response.headers["ETag"],
        "If_Modified_Since": response.headers["Last-Modified"],
    }
    assert visit(MISSIONS, **conditional_headers)[0].status == 304
    site.missions.title = "Missions."
    site.missions.save_revision().publish()
    assert visit(MISSIONS, **conditional_headers)[0].status == 200
    wait_until_cached(visit, MISSIONS)
    assert visit(MISSIONS, **conditional_headers)[0].status == 200


def test_page_rendered_during_write_is_not_cached(visit, site, pages_dir):
    wait_until_cached(visit, MISSIONS)
    mark = versions.begin_write()
    response, _ = visit(MISSIONS)
    assert not is_served_by_nginx(response)
    assert not is_served_by_nginx(visit(MISSIONS)[0])
    versions.end_write(mark)
    assert not is_served_by_nginx(visit(MISSIONS)[0])


def test_nginx_keeps_serving_the_pages_that_a_write_does_not_concern(visit, site):
    add_member("Clinique des Cèdres")
    wait_until_cached(visit, MISSIONS, "/adherents/")
    mark = versions.begin_write([Organisation._meta.db_table])
    assert is_served_by_nginx(visit(MISSIONS)[0])
    assert not is_served_by_nginx(visit("/adherents/")[0])
    versions.end_write(mark)
    assert is_served_by_nginx(visit(MISSIONS)[0])
    wait_until_cached(visit, "/adherents/")


def test_static_url_never_reaches_django(visit):
    response, _ = visit("/static/x/pieces/1/")
    assert is_served_by_nginx(response)


def test_access_log_omits_url_tokens(visit, endpoints):
    secret = "WzE0LDJd:1vQk2x:ZaJ6VUq8hT0c"
    headers = {"Referer": f"http://localhost/seances/{secret}/"}
    for path in (
        f"/seances/{secret}/",
        f"/sean%20ces/{secret}/",
        f"/compte/login/?next=%2Fseances%2F{secret}%2F",
        "/actualites/?page=2",
    ):
        visit(path, **headers)
    log = endpoints[0] / "maillage.access.log"
    deadline = time.monotonic() + 10
    while "/actualites/?*** HTTP" not in log.read_text():  # nginx logs after it has responded.
        assert time.monotonic() < deadline, log.read_text()
        time.sleep(0.05)
    log_text = log.read_text()
    assert "GET /seances/*** HTTP" in log_text
    assert "/compte/login/?*** HTTP" in log_text
    for log_file in endpoints[0].glob("*.log"):
        assert secret not in log_file.read_text()


def test_alternate_url_spellings_do_not_leak_token_to_log(visit, endpoints):
    secret = "WzE1LDNd:ZbK7WV"
    visit(f"/%73eances/{secret}/")
    visit(f"/compte/login/?next=%2Fseances%2F{secret}%2F")
    visit(f"/{'a' * 3000}/")
    visit("/adherents/?page=3")
    log = endpoints[0] / "maillage.access.log"
    while "/adherents/?*** HTTP" not in log.read_text():
        time.sleep(0.05)
    assert max(map(len, log.read_text().splitlines())) < 500
    for log_file in endpoints[0].glob("*.log"):
        assert secret not in log_file.read_text()


def test_nginx_serves_public_documents(visit, site, endpoints, settings):
    """If Django served them, nginx would buffer a copy of a video on disk for each slow client."""
    settings.MEDIA_ROOT = endpoints[0] / "media"
    content = bytes(range(100)) * 1000
    film = create_public_document(name="film.mp4", content=content)
    internal = create_public_document(reserved=True)
    response, text = visit(film.url)
    assert (response.status, text) == (200, content.decode())
    assert is_served_by_nginx(response)
    assert response.headers["Content-Type"] == "video/mp4"
    assert response.headers["Content-Disposition"].startswith("attachment")
    assert response.headers["Content-Security-Policy"] == "default-src 'none'; sandbox"
    assert response.headers["X-Content-Type-Options"] == "nosniff"
    etag = response.headers["ETag"]
    assert visit(film.url, If_None_Match=etag)[0].status == 304
    range_response, text = visit(film.url, Range="bytes=100-101", If_Range=etag)
    assert (range_response.status, text) == (206, content[:2].decode())

    withdrawn = create_document()
    page = show_on_site(withdrawn)
    assert visit(withdrawn.url)[0].status == 200
    assert withdrawn.url in visit("/api/v2/documents/")[1]
    page.unpublish()
    assert visit(withdrawn.url)[0].status == 404
    assert withdrawn.url not in visit("/api/v2/documents/")[1]

    assert visit(internal.url)[0].status == 302
    film.collection = internal.collection
    film.save()
    assert visit(film.url)[0].status == 302


def start_upload(port, path, size, cookie="", method="POST"):
    """Open a connection and send upload headers without the body."""
    connection = socket.create_connection(("localhost", port), timeout=60)
    lines = [
        f"{method} {path} HTTP/1.1",
        "Host: localhost",
        f"Content-Length: {size}",
        f"Cookie: {cookie}",
        "",
        "",
    ]
    connection.sendall("\r\n".join(lines).encode())
    return connection


def status(link):
    return link.recv(1000).decode().split(" ")[1]


def test_unexpected_uploads_cannot_fill_disk(endpoints, site):
    for path in ("/admin/documents/add/", "/admin/imports/people/nouveau/", "/admin/images/add/"):
        with start_upload(endpoints[1], path, 20_000_000) as connection:
            assert status(connection) == "302", path
        with start_upload(endpoints[1], path, 20_000_000, method="GET") as connection:
            assert status(connection) == "302", path
    with start_upload(endpoints[1], "/adherer/", 2_000_000) as connection:
        assert status(connection) == "413"
    with ExitStack() as stack:
        for _ in range(25):
            stack.enter_context(start_upload(endpoints[1], "/adherer/signer/abc/", 20_000_000))
            stack.enter_context(start_upload(endpoints[1], "/posters/envoi-de-fichier/", 20_000_000))
        assert (
            status(stack.enter_context(start_upload(endpoints[1], "/adherer/signer/abc/", 20_000_000)))
            == "429"
        )


def test_large_staff_upload_reaches_django(endpoints, site, create_staff_user):
    client = Client()
    client.force_login(create_staff_user(Role.COMMUNICATION_OFFICER))
    cookie = f"sessionid={client.cookies['sessionid'].value}"
    with start_upload(endpoints[1], "/admin/documents/add/", 30_000_000, cookie) as connection:
        connection.sendall(bytes(30_000_000))
        assert status(connection) == "403"  # Django answered: the CSRF token is missing.


def test_static_responses_have_security_headers(visit):
    for path in ("/static/nothing.js", "/static/cms/site/site.css"):
        response, _ = visit(path)
        assert "frame-ancestors 'self'" in response.headers["Content-Security-Policy"], path
        assert response.headers["X-Content-Type-Options"] == "nosniff"
