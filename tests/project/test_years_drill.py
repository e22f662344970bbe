"""The engine of the two-year drill: one short seed, and the faults that it must notice."""

import json
import logging
import subprocess
from datetime import UTC, datetime, timedelta
from unittest.mock import Mock

import pytest
import time_machine
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from benchmarks.years_drill.background import Background, ErrorLog
from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.kinds import find_kinds
from cms.backoffice.roles import Role
from cms.backoffice.viewsets import RecordViewSet
from cms.mail import transports
from cms.ops.jobs import registry
from cms.site.page_cache.middleware import PageCacheMiddleware
from tests import scratch
from tests.project.routes import get_routes

pytestmark = pytest.mark.release


def fail(*args, **kwargs):
    raise ZeroDivisionError


@pytest.fixture
def violations(db):
    """The kinds of violation that the drill reads in the log."""
    kinds = []
    handler = ErrorLog(lambda kind, detail: kinds.append(kind))
    logging.getLogger().addHandler(handler)
    yield kinds
    logging.getLogger().removeHandler(handler)


def test_short_seed_finds_no_violation(tmp_path):
    arguments = ("-m", "benchmarks.years_drill", "--months", "1", "--actions", "10")
    with scratch.start_python(
        *arguments, env=scratch.build_environment(tmp_path, ""), stdout=subprocess.PIPE
    ) as process:
        output = process.communicate(timeout=900)[0].decode()
    figures = json.loads(output.splitlines()[-1])
    assert (process.returncode, figures["violations"]) == (0, 0), output
    assert figures["actions"] >= figures["action_kinds"] >= 10


def test_clock_stops_on_each_morning_of_a_jump():
    drill = Mock()
    start = datetime(2029, 3, 23, 16, tzinfo=UTC)  # The clocks change two days later.
    mornings = []
    drill.background.run_morning_jobs.side_effect = lambda: mornings.append(f"{timezone.localtime():%d %H}")
    with time_machine.travel(start, tick=False) as drill.clock:
        Drill.wait(drill, timedelta(days=4))
        assert timezone.now() == start + timedelta(days=4)
    assert mornings == ["24 08", "25 08", "26 08"]
    drill.run_jobs.assert_called_once()


def test_server_error_is_a_violation(violations, monkeypatch, caplog):
    monkeypatch.setattr(PageCacheMiddleware, "get_cache_key", fail)
    with caplog.at_level(logging.ERROR, "django.request"):
        Client(raise_request_exception=False).get("/")
    assert violations == ["server error: ZeroDivisionError in tests/project/test_years_drill.py, fail()"]


def test_failed_job_is_a_violation(violations, monkeypatch):
    monkeypatch.setattr(registry, "_jobs", {"a": registry.JobDefinition("a", "Tâche", "* * * * *", fail)})
    monkeypatch.setattr(transports, "SmtpTransport", transports.SmtpTransport)  # The drill replaces it.
    Background([]).run_due_jobs(with_slow_jobs=False)
    assert violations == ["failure: ZeroDivisionError in tests/project/test_years_drill.py, fail()"]


@pytest.mark.parametrize(
    ("next_form", "has_acted", "counted"),
    [
        ("invoice:free", True, ["person:add", "invoice:free"]),
        ("invoice:free", False, []),
        ("college:add", True, ["college:add"]),
    ],
)
def test_form_that_only_redirects_counts_once_the_form_it_leads_to_has_acted(next_form, has_acted, counted):
    drill = Mock()
    browser = Browser(drill, "visitor", 1)
    for name, status, acts in (("person:add", 302, False), (next_form, 200, has_acted)):
        answer = Mock(status=status)
        answer.response.wsgi_request.resolver_match.view_name = name
        browser._count(answer, Mock(url=reverse("invoice:free"), has_acted=acts, errors=[], messages=[]))
    assert [call.args[0] for call in drill.count_action.call_args_list] == counted


def test_every_transition_of_a_viewset_is_a_kind_of_action():
    kinds = find_kinds()
    viewsets = {getattr(route.view, "view_initkwargs", {}).get("viewset") for route in get_routes()}
    transitions = {
        viewset.get_url_name(transition.slug)
        for viewset in viewsets
        if isinstance(viewset, RecordViewSet)
        for transition in viewset.transitions
        if "post" in transition.http_method_names
    }
    assert {"invoice:avoir"} < transitions < set(kinds)
    assert Role.ACCOUNTANT in kinds["invoice:avoir"].roles
    assert Role.COMMUNICATION_OFFICER not in kinds["invoice:avoir"].roles
