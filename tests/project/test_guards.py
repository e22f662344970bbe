"""Tests that each guard of the test suite fails on the defect it is meant to catch."""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from django.db import NotSupportedError, connection
from django.db.models import Count
from django.http import HttpResponse
from django.template import Context, Engine, engines
from django.test import RequestFactory

from association.membership.models import College
from association.people.models import Person
from tests import guards
from tests.factories import CollegeFactory
from tests.guards import N_PLUS_ONE_THRESHOLD, QueryGuard, RequestGuardMiddleware, UndefinedVariable
from tests.whitespace import collapse_whitespace

pytestmark = pytest.mark.django_db


def visit(view, method="get"):
    request = getattr(RequestFactory(), method)("/essai/")
    return RequestGuardMiddleware(view)(request)


def writing_view(request):
    CollegeFactory()
    return HttpResponse()


def test_a_get_that_writes_fails():
    with pytest.raises(AssertionError, match="writes"):
        visit(writing_view)


def test_a_post_may_write():
    assert visit(writing_view, "post").status_code == 200


def test_first_request_of_a_thread_is_guarded():
    """Whether the live server gives a request a new thread depends on the browser's idle connections."""

    def list_wrappers(request):
        return [type(wrapper) for wrapper in connection.execute_wrappers]

    with ThreadPoolExecutor() as pool:
        assert QueryGuard in pool.submit(visit, list_wrappers).result()


def query_per_row_view(request):
    for college in College.objects.all():
        College.objects.get(pk=college.pk)
    return HttpResponse()


def test_a_query_per_row_fails(monkeypatch):
    CollegeFactory.create_batch(N_PLUS_ONE_THRESHOLD)
    # The queries come from this test, not from one of our views, so the guard would take them for Wagtail's.
    monkeypatch.setattr(guards, "is_from_wagtail", lambda: False)
    with pytest.raises(AssertionError, match="per row"):
        visit(query_per_row_view)


def test_wagtail_repeated_queries_are_allowed():
    """The wrapper that monitors writes on each connection sits between the guard and the query's caller."""
    CollegeFactory.create_batch(N_PLUS_ONE_THRESHOLD)
    assert visit(query_per_row_view).status_code == 200


@pytest.mark.both_databases
@pytest.mark.parametrize(
    "lock",
    [
        lambda people: people.select_related("user").select_for_update(),
        lambda people: people.select_related("user").select_for_update(of=("user",)),
        lambda people: people.distinct().select_for_update(),
        lambda people: people.annotate(total=Count("emails")).select_for_update(of=("self",)),
    ],
)
def test_sqlite_refuses_the_locks_that_postgresql_refuses(lock):
    assert not Person.objects.select_related("user").select_for_update(of=("self",))
    with pytest.raises(NotSupportedError):
        list(lock(Person.objects.all()))


def test_an_undefined_variable_in_our_templates_fails():
    folder = Path(__file__).with_name("templates")
    engine = Engine(dirs=[folder], string_if_invalid=UndefinedVariable("undefined: %s"))
    with pytest.raises(AssertionError, match="nobody_defined_me"):
        engine.get_template("undefined.html").render(Context())


def test_suite_uses_strict_template_engine():
    assert isinstance(engines["django"].engine.string_if_invalid, UndefinedVariable)


@pytest.mark.parametrize(
    ("html", "collapsed"),
    [
        ("<p>\n  Paiement\n  reçu\u00a0!\n</p>\n", "<p>Paiement reçu\u00a0!</p>"),
        ('Voir\n<a\n  title="a  b"\n>\n  ici\n</a>.', 'Voir <a title="a  b">ici</a> .'),
        ("<b>1</b><i> euro</i>", "<b>1</b><i> euro</i>"),
        ("<textarea>\na\n  b</textarea>", "<textarea>\na\n  b</textarea>"),
    ],
)
def test_collapsed_html_keeps_the_spaces_that_a_browser_shows(html, collapsed):
    assert collapse_whitespace(html) == collapsed
