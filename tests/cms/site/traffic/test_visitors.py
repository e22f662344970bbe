"""Tests of the anonymous estimate of monthly unique visitors."""

import json
import logging
import re
from datetime import timedelta

import pytest
import time_machine
from django.apps import apps
from django.core import serializers
from django.core.cache import caches
from django.utils import timezone

from cms.settings.databases import get_shared_cache_config
from cms.site.traffic import buffer, monthly_visitors, rules
from cms.site.traffic.figures import get_monthly_totals, get_year_period
from cms.site.traffic.models import MonthlyVisitors, PageVisits
from cms.site.traffic.tasks import load_traffic_counts
from tests.cms.site.traffic.conftest import FIREFOX

pytestmark = pytest.mark.django_db

PHONE = "Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) Version/18.0 Mobile Safari/604.1"


def estimate():
    load_traffic_counts()
    return MonthlyVisitors.objects.get().estimate


def test_returning_visitor_counts_once_a_month(site, visit):
    for page in (site.home, site.missions, site.home):
        visit(page)
    assert estimate() == 1
    visit(site.home, **{"User-Agent": PHONE})
    assert estimate() == 2
    assert estimate() == 2


def test_visitors_are_distinguished_by_network_and_browser(db):
    for last in range(50):
        monthly_visitors.count_visitor(f"203.0.113.{last}", FIREFOX)
    assert estimate() == 1
    for network in range(300):
        monthly_visitors.count_visitor(f"198.{network // 250}.{network % 250}.7", PHONE)
    assert abs(estimate() - 301) <= 25


def test_closing_month_destroys_secret_and_sketch(site, visit):
    with time_machine.travel("2026-03-31 12:00+02:00", tick=False):
        visit(site.home)
        load_traffic_counts()
        assert bytes(MonthlyVisitors.objects.get().sketch) != b""
    with time_machine.travel("2026-04-01 09:00+02:00", tick=False):
        visit(site.home)
        assert [path.name for path in buffer.get_directory().glob("*.salt")] == ["2026-04.salt"]
    with time_machine.travel("2026-04-02 09:00+02:00", tick=False):
        load_traffic_counts()
        load_traffic_counts()
    march = MonthlyVisitors.objects.get(month="2026-03-01")
    assert (march.estimate, march.is_closed, bytes(march.sketch)) == (1, True, b"")
    assert [path.name for path in buffer.get_directory().glob("*.sketch")] == ["2026-04.sketch"]
    with time_machine.travel("2026-05-05 09:00+02:00", tick=False):
        load_traffic_counts()
        assert {path.suffix for path in buffer.get_directory().iterdir()} == set()
        months = get_monthly_totals(get_year_period(2026))
    assert [month.visitors for month in months] == [0, 0, 1, 1, 0]


def test_a_closed_month_is_not_opened_again(db):
    MonthlyVisitors.objects.create(month="2026-03-01", estimate=12438, is_closed=True)
    (buffer.get_directory() / "2026-03.sketch").write_bytes(rules.EMPTY_SKETCH)
    (buffer.get_directory() / "n’importe.sketch").write_bytes(b"x")
    with time_machine.travel("2026-04-05 09:00+02:00", tick=False):
        load_traffic_counts()
    assert MonthlyVisitors.objects.get().estimate == 12438


def test_estimate_can_be_disabled(site, visit, settings):
    settings.TRAFFIC_COUNTS_VISITORS = False
    visit(site.home)
    load_traffic_counts()
    assert not MonthlyVisitors.objects.exists()
    assert not list(buffer.get_directory().glob("*.salt"))


def test_secret_is_generated_once_and_readable_by_site_only(db):
    secrets = {monthly_visitors._get_salt("2026-03") for _ in range(5)}
    assert len(secrets) == 1
    assert len(secrets.pop()) == 32
    (path,) = buffer.get_directory().glob("*.salt")
    assert path.stat().st_mode & 0o077 == 0
    assert buffer.get_directory().stat().st_mode & 0o077 == 0


def test_no_visitor_data_in_database_files_or_logs(site, visit, caplog):
    """After two visits, no IP address, user agent or hash of them is stored anywhere."""
    caplog.set_level(logging.DEBUG)
    hashes = []
    blake2b = monthly_visitors.hashlib.blake2b

    def remembered(*args, **options):
        hasher = blake2b(*args, **options)
        hashes.append(hasher)
        return hasher

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(monthly_visitors.hashlib, "blake2b", remembered)
        visit(site.home)
        visit(site.missions, **{"User-Agent": PHONE})
    load_traffic_counts()
    assert len(hashes) == 2
    traces = [b"127.0.0.1", b"127.0.0.0", FIREFOX.encode(), PHONE.encode()]
    traces += [form for hasher in hashes for form in (hasher.digest(), hasher.hexdigest().encode())]
    # Search the raw bytes of the sketch, since serialization would encode them.
    tables = [model for model in apps.get_models() if model._meta.app_label == "traffic"]
    stored_bytes = b"".join(bytes(row.sketch) for row in MonthlyVisitors.objects.all())
    stored_bytes += "".join(serializers.serialize("json", model.objects.all()) for model in tables).encode()
    stored_bytes += b"".join(
        path.read_bytes() for path in buffer.get_directory().iterdir() if path.suffix != ".salt"
    )
    stored_bytes += b"".join(path.name.encode() for path in buffer.get_directory().iterdir())
    stored_bytes += json.dumps([record.getMessage() for record in caplog.records]).encode()
    assert [trace for trace in traces if trace in stored_bytes] == []
    for path in buffer.get_directory().glob("*.events"):
        assert re.fullmatch(rb"(p \d+ \d{4}-\d\d-\d\d\n)+", path.read_bytes())


@pytest.fixture
def move_to(db, settings, tmp_path):
    """Return a function that makes this process run on one of several machines."""
    settings.SEVERAL_MACHINES = True
    shared = {"BACKEND": "django.core.cache.backends.locmem.LocMemCache", "LOCATION": str(tmp_path)}
    settings.CACHES = settings.CACHES | {"shared": shared}
    return lambda machine: setattr(settings, "DATA_DIR", tmp_path / machine)


def test_visitor_of_several_machines_counts_once_even_after_the_cache_restarts(move_to):
    for machine in ("web1", "web2", "web3"):
        move_to(machine)
        monthly_visitors.count_visitor("203.0.113.7", FIREFOX)
        caches["shared"].clear()
        assert estimate() == 1


def test_machine_makes_no_salt_of_its_own_while_the_shared_cache_is_down(move_to, settings, refusing_port):
    move_to("web1")
    dead_cache = get_shared_cache_config(f"redis://127.0.0.1:{refusing_port}/0")
    settings.CACHES = settings.CACHES | {"shared": dead_cache}
    monthly_visitors.count_visitor("203.0.113.7", FIREFOX)
    assert list(buffer.get_directory().iterdir()) == []


def test_visit_counts_once_when_its_machine_comes_back_days_later(site, visit, move_to):
    move_to("web1")
    visit(site.home)
    load_traffic_counts()
    with time_machine.travel(timezone.now() + timedelta(days=5)):
        for machine in ("worker", "web1"):
            move_to(machine)
            load_traffic_counts()
    assert PageVisits.objects.get().count == 1
