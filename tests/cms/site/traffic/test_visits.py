"""Tests of the page view beacon and of the data it stores."""

import os

import pytest
import time_machine
from django.test import Client
from django.utils import timezone

from cms.backoffice.roles import Role
from cms.site.traffic import buffer, views, visit_filters
from cms.site.traffic.models import MonthlyVisitors, PageVisits
from cms.site.traffic.tasks import load_traffic_counts
from cms.site.traffic.visit_filters import VisitRateLimiter
from tests.factories import UserFactory
from tests.public_site import restrict_to_signed_in

pytestmark = pytest.mark.django_db


def visits():
    load_traffic_counts()
    return {row.page_id: row.count for row in PageVisits.objects.filter(day=timezone.localdate())}


def test_opening_a_page_counts_a_visit_of_that_day(site, visit):
    for _ in range(3):
        assert visit(site.missions).status_code == 204
    visit(site.home)
    assert visits() == {site.missions.pk: 3, site.home.pk: 1}


def test_counting_is_idempotent_and_adds_later_visits(site, visit):
    visit(site.home)
    assert visits() == visits() == {site.home.pk: 1}
    visit(site.home)
    assert visits() == {site.home.pk: 2}


def test_each_day_has_its_own_count(site, visit):
    with time_machine.travel("2026-03-14 23:30+01:00", tick=False):
        visit(site.home)
    with time_machine.travel("2026-03-15 00:10+01:00", tick=False):
        visit(site.home)
    load_traffic_counts()
    days = PageVisits.objects.order_by("day").values_list("day", "count")
    assert [(f"{day}", number) for day, number in days] == [("2026-03-14", 1), ("2026-03-15", 1)]


@pytest.mark.parametrize(
    "headers",
    [
        {"DNT": "1"},
        {"Sec-GPC": "1"},
        {"User-Agent": "Mozilla/5.0 (compatible; Googlebot/2.1; +http://www.google.com/bot.html)"},
        {"User-Agent": "curl/8.5.0"},
        {"User-Agent": ""},
        {"Sec-Purpose": "prefetch;prerender"},
    ],
)
def test_opted_out_visitors_and_bots_are_not_counted(site, visit, headers):
    assert visit(site.home, **headers).status_code == 204
    assert visits() == {}
    assert not MonthlyVisitors.objects.exists()


def test_members_are_counted_but_staff_are_not(site, visit, create_staff_user):
    officer = Client()
    member = Client()
    officer.force_login(create_staff_user(Role.COMMUNICATION_OFFICER))
    member.force_login(UserFactory())
    assert visit(site.home, by=officer).status_code == 204
    assert visit(site.missions, by=member).status_code == 204
    assert visits() == {site.missions.pk: 1}


def test_only_public_pages_are_counted(site, visit):
    site.missions.unpublish()
    restrict_to_signed_in(site.members)
    for page in (site.missions, site.members, 1, 999_999_999):
        assert visit(page).status_code == 204
    assert visits() == {}


@pytest.mark.parametrize("headers", [
    {"Sec-Fetch-Site": "cross-site"},
    {"Sec-Fetch-Site": "same-site"},
    {"Sec-Fetch-Site": "none"},
    {"Sec-Fetch-Site": "", "Origin": "https://ailleurs.invalid"},
    {"Sec-Fetch-Site": "", "Origin": "null"},
    {"Sec-Fetch-Site": "", "Origin": "http://[mal"},
    {"Sec-Fetch-Site": ""},
])  # fmt: skip
def test_another_site_cannot_add_visits(site, visit, headers):
    assert visit(site.home, **headers).status_code == 403
    assert visits() == {}


def test_origin_header_is_used_without_fetch_metadata(site, visit):
    assert visit(site.home, **{"Sec-Fetch-Site": "", "Origin": "http://testserver"}).status_code == 204
    assert visits() == {site.home.pk: 1}


def test_invalid_payload_is_rejected(client, db):
    headers = {"Sec-Fetch-Site": "same-origin"}
    bodies = [
        b"", b"page=", b"page=0", b"page=-1", b"page=1e3", b"page=12345678901", b"page=1&page=2", b"PAGE=1",
        b"page=1\np 5 2026-11-24", b"\xff\xfe\x00", "page=١٢".encode(), b'{"page": 1}',
    ]  # fmt: skip
    for body in bodies:
        for content_type in ("text/plain", "application/json", "multipart/form-data", "x"):
            response = client.post("/mesure/", body, content_type=content_type, headers=headers)
            assert response.status_code == 400, (body, content_type)
    assert visits() == {}


def test_oversized_body_or_invalid_content_length_returns_413(client, db):
    headers = {"Sec-Fetch-Site": "same-origin"}
    oversized = client.post("/mesure/", b"page=1" * 2000, content_type="text/plain", headers=headers)
    assert oversized.status_code == 413
    invalid_length = client.generic("POST", "/mesure/", b"page=1", headers=headers, CONTENT_LENGTH="beaucoup")
    assert invalid_length.status_code == 413


def test_visits_are_rate_limited_per_ip_address(site, visit, monkeypatch):
    monkeypatch.setattr(views, "rate_limiter", VisitRateLimiter(limit=5))
    statuses = [visit(site.home).status_code for _ in range(8)]
    assert statuses == [204] * 5 + [429] * 3
    assert visit(site.home, **{"X-Forwarded-For": "198.51.100.7"}).status_code == 429  # No proxy is trusted.
    assert visits() == {site.home.pk: 5}


def test_rate_limiter_counts_per_client_with_bounded_memory(monkeypatch):
    limiter = VisitRateLimiter(limit=1)
    with time_machine.travel("2026-03-14 10:00:30+00:00", tick=False):
        assert [limiter.is_exceeded_by("a"), limiter.is_exceeded_by("a"), limiter.is_exceeded_by("b")] == [
            False,
            True,
            False,
        ]
    monkeypatch.setattr(visit_filters, "COUNTER_BUCKETS", 100)
    limiter = VisitRateLimiter()
    for number in range(1_000):
        limiter.is_exceeded_by(str(number))
    assert len(limiter.counts) <= 100


def test_ipv6_prefix_shares_one_rate_limit():
    limit = VisitRateLimiter(limit=5)
    with time_machine.travel("2026-03-14 10:00:30+00:00", tick=False):
        exceeded = [limit.is_exceeded_by(f"2001:db8:1:2::{number:x}") for number in range(8)]
        assert not limit.is_exceeded_by("2001:db8:1:3::1")
    assert exceeded == [False] * 5 + [True] * 3


def test_many_ip_addresses_do_not_block_counting_others():
    limit = VisitRateLimiter()
    with time_machine.travel("2026-03-14 10:00:30+00:00", tick=False):
        for number in range(20_000):
            limit.is_exceeded_by(f"2001:db8:{number:x}::1")
        assert not any(limit.is_exceeded_by(f"192.0.2.{number}") for number in range(250))


def test_full_disk_loses_count_without_error(site, visit, monkeypatch):
    def full(*args):
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(os, "write", full)
    assert visit(site.home).status_code == 204


def test_truncated_line_does_not_corrupt_others(site, visit, monkeypatch):
    original_write = os.write
    visit(site.home)
    monkeypatch.setattr(os, "write", lambda file, line: original_write(file, line[:4]))
    visit(site.home)
    monkeypatch.setattr(os, "write", original_write)
    visit(site.home)
    assert visits() == {site.home.pk: 2}


def test_visits_are_dropped_once_buffer_file_is_full(site, visit, monkeypatch):
    monkeypatch.setattr(buffer, "MAX_FILE_BYTES", 40)
    for _ in range(20):
        assert visit(site.home).status_code == 204
    assert 0 < visits()[site.home.pk] < 5


def test_beacon_makes_no_query_for_visitor(site, visit, django_assert_num_queries):
    with django_assert_num_queries(0):
        visit(site.home)


def test_beacon_sets_no_cookie_and_is_not_cached(site, visit):
    response = visit(site.home)
    assert not response.cookies
    assert "no-store" in response["Cache-Control"]
    assert response.content == b""


def test_pages_include_beacon_with_page_id(site, client):
    page = client.get(site.missions.url).text
    assert f'defer data-page="{site.missions.pk}" data-to="/mesure/"' in page
    assert "mesure.js" not in client.get("/nulle-part/").text
