"""Tests of serving cached pages to visitors, never stale ones."""

from datetime import timedelta
from functools import partial

import pytest
from django.core.cache import cache
from django.core.management import call_command
from django.db import transaction
from django.test import Client
from django.utils import timezone
from wagtail.models import PageViewRestriction, Site

from association.organisations.models import Organisation
from association.people.models import User
from cms.backoffice.roles import Role
from cms.site.page_cache import files, versions
from cms.site.page_cache.tasks import expire_cached_pages
from cms.site.pages.models import EventIndexPage, NetworkSettings, NewsPage
from tests.clock import advance_clock
from tests.public_site import add_event, add_member, add_news, publish
from tests.queries import CapturedQueries

NEWS = "/actualites/"


@pytest.fixture
def visit(site, client):
    """Return a function that fetches a path and returns the response and its query count."""
    for path in ("/", NEWS, "/adherents/", "/le-reseau/missions/"):  # Warm up Wagtail's own caches.
        client.get(path)

    def read(path, **headers):
        with CapturedQueries() as queries:
            response = client.get(path, **headers)
        return response, len(queries)

    return read


def publish_title(page, title):
    page.title = title
    page.save_revision().publish()


def test_second_visit_makes_no_query(visit):
    first, _ = visit(NEWS)
    second, query_count = visit(NEWS)
    assert query_count == 0
    assert second.content == first.content
    assert {name: value for name, value in second.items() if name != "X-Request-Reference"} == {
        name: value for name, value in first.items() if name != "X-Request-Reference"
    }
    assert second["X-Request-Reference"] != first["X-Request-Reference"]
    assert "default-src 'none'" in second["Content-Security-Policy"]
    assert second["Cache-Control"] == "no-cache"


def test_changes_appear_immediately_on_every_affected_page(site, visit):
    agenda = publish(site.home, EventIndexPage(title="Agenda", slug="agenda"))
    #: Maps each new text to the function that writes it and the paths that must show it.
    changes = {
        "Nos missions à tous": (partial(publish_title, site.missions), ["/le-reseau/missions/"]),
        "Un centre ouvre": (
            lambda title: publish(site.news, NewsPage(title=title, slug="un-centre-ouvre")),
            ["/", NEWS, f"{NEWS}flux.rss", f"{NEWS}flux.json"],
        ),
        "Journée des soignants": (
            partial(add_event, agenda),
            ["/agenda/flux.rss?public=patients", "/agenda/flux.json?public=patients"],
        ),
        "Qui nous sommes": (partial(publish_title, site.about), [NEWS]),
        "Réseau rebaptisé": (lambda name: NetworkSettings.objects.update(name=name), [NEWS]),
    }
    for text, (change, paths) in changes.items():
        for path in paths:
            visit(path)
            assert visit(path)[1] == 0, path
        change(text)
        for path in paths:
            assert text in visit(path)[0].text, path


def test_ended_event_leaves_upcoming_list_without_write(visit, site):
    index = publish(site.home, EventIndexPage(title="Agenda", slug="agenda"))
    end = timezone.now() + timedelta(minutes=5)
    add_event(index, starts_at=end, ends_at=end)
    assert "Journée régionale" in visit("/agenda/")[0].text
    advance_clock(end + timedelta(seconds=1))
    expire_cached_pages()
    assert "Journée régionale" not in visit("/agenda/")[0].text


def test_scheduled_page_appears_at_go_live(site, visit):
    page = site.news.add_child(instance=NewsPage(title="Demain", slug="demain", live=False))
    page.go_live_at = timezone.now() + timedelta(minutes=5)
    page.save_revision().publish()
    assert "Demain" not in visit(NEWS)[0].text
    assert visit(NEWS)[1] == 0
    advance_clock(page.go_live_at + timedelta(seconds=1))
    call_command("publish_scheduled")  # A job in cms.ops.jobs runs this every minute.
    assert "Demain" in visit(NEWS)[0].text


def test_unpublished_page_disappears_immediately(site, visit):
    visit("/le-reseau/missions/")
    site.missions.unpublish()
    assert visit("/le-reseau/missions/")[0].status_code == 404


def test_member_change_invalidates_cache(site, visit):
    add_member("Clinique des Cèdres")
    assert "Clinique des Cèdres" in visit("/adherents/")[0].text
    assert visit("/adherents/")[1] == 0
    Organisation.objects.update(display_name="Clinique des Tilleuls")
    assert "Clinique des Tilleuls" in visit("/adherents/")[0].text


def test_session_and_cache_writes_keep_cached_pages(visit):
    visit(NEWS)
    cache.set("attempts", 1)
    Client().session.save()
    call_command("clearsessions")
    assert visit(NEWS)[1] == 0


def test_signed_in_visitor_bypasses_cache(site, visit, client, create_staff_user):
    visit(NEWS)
    client.force_login(create_staff_user(Role.COMMUNICATION_OFFICER))
    response, query_count = visit(NEWS)
    assert query_count > 0
    assert response["Cache-Control"] == "private, no-store"
    client.logout()
    client.cookies.clear()
    assert "wagtail-userbar" not in visit(NEWS)[0].text


def test_visitor_with_pending_message_bypasses_cache(visit, client):
    visit(NEWS)
    client.cookies["messages"] = "quelque chose"
    assert visit(NEWS)[1] > 0


def test_csrf_cookie_does_not_bypass_cache(visit, client):
    visit(NEWS)
    client.cookies["csrftoken"] = "a" * 32
    assert visit(NEWS)[1] == 0


@pytest.mark.parametrize("kind", [PageViewRestriction.LOGIN, PageViewRestriction.PASSWORD])
def test_private_page_is_never_cached(site, visit, client, create_staff_user, kind):
    visit("/le-reseau/missions/")
    restriction = PageViewRestriction.objects.create(
        page=site.missions, restriction_type=kind, password="ouvre-toi"
    )
    for _ in range(2):
        response, query_count = visit("/le-reseau/missions/")
        assert query_count > 0
        assert "Service fermé lundi" not in response.text
    if kind == PageViewRestriction.PASSWORD:
        client.post(
            f"/_util/authenticate_with_password/{restriction.pk}/{site.missions.pk}/",
            {"password": "ouvre-toi", "return_url": "/le-reseau/missions/"},
        )
    else:
        client.force_login(create_staff_user(Role.COMMUNICATION_OFFICER))
    assert "Service fermé lundi" in visit("/le-reseau/missions/")[0].text
    response = Client().get("/le-reseau/missions/")
    assert b"Service ferm" not in response.content


def test_only_marked_responses_are_cached(visit):
    for path in (
        "/nulle-part/",
        "/compte/login/",
        "/admin/",
        "/espace/",
        "/adherer/",
        "/robots.txt",
        "/health/",
    ):
        first, _ = visit(path)
        second, _ = visit(path)
        assert "ETag" not in second, path
        assert first["X-Request-Reference"] != second["X-Request-Reference"]
        assert first.get("Cache-Control") != "no-cache", path


def test_unknown_query_parameter_is_not_cached(site, visit):
    add_news(site, 1)
    visit(f"{NEWS}?page=2")
    assert visit(f"{NEWS}?page=2")[1] == 0
    for query in ("utm_source=lettre", "page=2&page=1", f"page={'9' * 50}", "page=2&x=1"):
        visit(f"{NEWS}?{query}")
        assert visit(f"{NEWS}?{query}")[1] > 0


def test_head_is_served_from_cache(visit, client):
    page, _ = visit(NEWS)
    with CapturedQueries() as queries:
        head = client.head(NEWS)
    assert len(queries) == 0
    assert head.content == b""
    assert head["Content-Length"] == str(len(page.content))


def test_head_does_not_populate_cache(visit, client):
    client.head(NEWS)
    assert visit(NEWS)[0].content


def test_conditional_request_returns_304_until_change(site, visit):
    etag = visit(NEWS)[0]["ETag"]
    response, query_count = visit(NEWS, HTTP_IF_NONE_MATCH=etag)
    assert (response.status_code, response.content, query_count) == (304, b"", 0)
    assert response["ETag"] == etag
    publish_title(site.news, "Les nouvelles")
    assert visit(NEWS, HTTP_IF_NONE_MATCH=etag)[0].status_code == 200


def test_page_rendered_in_second_of_change_has_no_last_modified(visit, monkeypatch):
    """Two versions within one second would share a date, and browsers would keep the first."""
    versions.invalidate()
    changed_at = versions.get_start_time(versions.get_current_version())
    monkeypatch.setattr(versions.time, "time", lambda: changed_at)
    assert "Last-Modified" not in visit(NEWS)[0]
    monkeypatch.setattr(versions.time, "time", lambda: changed_at + 1)
    assert "Last-Modified" in visit(NEWS)[0]


def test_uncommitted_data_is_not_cached(site, visit):
    visit(NEWS)
    try:
        with transaction.atomic():
            site.news.title = "Nouvelles provisoires"
            site.news.save()
            assert "Nouvelles provisoires" in visit(NEWS)[0].text
            raise ValueError
    except ValueError:
        pass
    assert "Nouvelles provisoires" not in visit(NEWS)[0].text


def test_cache_expires_at_paris_midnight(visit, monkeypatch):
    visit(NEWS)
    version = versions.get_current_version()
    midnight = versions.get_expiry_time(version)
    assert (
        timezone.localtime(timezone.datetime.fromtimestamp(midnight, timezone.get_default_timezone())).hour
        == 0
    )
    monkeypatch.setattr(versions.time, "time", lambda: midnight + 1)
    assert visit(NEWS)[1] > 0


def test_other_host_is_not_served_from_cache(visit):
    visit(NEWS)
    assert visit(NEWS, HTTP_HOST="autre.invalid")[1] > 0


def test_write_invalidates_only_the_pages_that_read_its_table(visit):
    add_member("Clinique des Cèdres")
    for path in (NEWS, "/adherents/"):
        visit(path)
    User.objects.create_user("quelquun@exemple.invalid", "un mot de passe")
    Organisation.objects.update(display_name="Clinique des Tilleuls")
    assert visit(NEWS)[1] == 0
    assert visit("/adherents/")[1] > 0


def test_new_host_name_appears_although_wagtail_caches_it(visit):
    visit(f"{NEWS}flux.rss")
    wagtail_site = Site.objects.get()
    wagtail_site.hostname = "nouveau.invalid"
    wagtail_site.save()
    assert "nouveau.invalid" in visit(f"{NEWS}flux.rss")[0].text


def test_leading_zeros_create_no_extra_cache_file():
    paths = ["/bulletins/3/", "/bulletins/03/", "/bulletins/2026/0/", "/03-mars/"]
    assert [bool(files.PATH_PATTERN.fullmatch(path)) for path in paths] == [True, False, True, True]
