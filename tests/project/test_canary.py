"""Tests that the canary values sought by the crawl are detectable and cannot be reached by guessing."""

import pytest

from association.membership.models import Signature
from association.organisations.models import Organisation
from cms.backoffice.roles import Role
from tests.project.crawl import (
    CRAWLERS_BY_METHOD,
    CrawlTarget,
    check_get,
    check_post,
    crawl,
    is_let_in,
    iter_crawl_targets,
    skip_rendering,
)
from tests.project.forbidden_data import get_forbidden_tables
from tests.project.routes import iter_page_routes
from tests.project.sample_data import governance as governance_data
from tests.project.sample_data.governance import IN_CAMERA
from tests.project.sample_data.knowledge import DRAFT
from tests.project.sample_data.registration import SIGNING_UP
from tests.project.sample_data.site import CANARY
from tests.project.test_permissions import read_table
from tests.project.visitors import ALLOWED, Visitor

pytestmark = pytest.mark.slow


def guesses():
    """Yield the search, file and chooser URLs that a visitor could guess."""
    yield "/admin/pages/search/?q=candidat"
    member_page = next(page for label, subpath, page in iter_page_routes() if label.endswith("MembersPage"))
    yield f"{member_page.url}?q=candidat"
    yield f"{member_page.url}{Organisation.objects.get(display_name__startswith=CANARY).slug}/"
    signature = Signature.objects.exclude(scan="").get()
    yield f"/media/{signature.scan.name}"
    yield f"/documents/{signature.pk}/{signature.scan.name}"
    yield from governance_data.iter_guessable_urls()


@pytest.mark.parametrize("method", CRAWLERS_BY_METHOD)
def test_guessed_urls_leak_nothing(visitors, method):
    _, faults = crawl(visitors, method, [CrawlTarget(url, url) for url in guesses()], table={})
    assert faults == []


# Negative controls: a user who may read or write is detected when treated as unauthorised.


def test_canary_secret_is_readable(sample_data, create_staff_user):
    targets = list(iter_crawl_targets())
    for role, secret, prefix in (
        (Role.MEMBERSHIP_ADMINISTRATOR, CANARY, "/admin/organisation/"),
        (Role.GOVERNANCE_SECRETARY, IN_CAMERA, "/admin/meeting/"),
        (Role.TRAINING_MANAGER, SIGNING_UP, "/admin/registration/"),
        (Role.EDITOR_IN_CHIEF, DRAFT, "/admin/referentiels/"),
    ):
        insider = Visitor("anonymous", create_staff_user(role))
        urls = [target.url for target in targets if target.label.startswith(prefix)]
        assert any(check_get(insider, url, [secret])[1] for url in urls), role


def test_canary_secret_is_found_in_an_export(sample_data, create_staff_user):
    insider = Visitor("anonymous", create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR))
    with skip_rendering():
        assert check_get(insider, "/admin/organisation/", [CANARY])[1] == [CANARY]


def test_gate_tells_who_is_let_in(sample_data, create_staff_user):
    assert is_let_in(Visitor("", create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)), "/admin/organisation/")
    assert not is_let_in(Visitor("", create_staff_user(Role.COMMUNICATION_OFFICER)), "/admin/organisation/")


def test_canary_change_is_detectable(sample_data, create_staff_user):
    table = read_table()
    targets = list(iter_crawl_targets())
    for role in (Role.MEMBERSHIP_ADMINISTRATOR, Role.GOVERNANCE_SECRETARY):
        insider = Visitor("anonymous", create_staff_user(role))
        with skip_rendering():
            assert any(
                check_post(insider, target.url, get_forbidden_tables(insider.name))[1]
                for target in targets
                if target.url.startswith("/admin/") and table[target.label, "POST"][role] == ALLOWED
            ), role
