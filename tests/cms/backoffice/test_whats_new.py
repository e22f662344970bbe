"""The changelog shown on an administrator's dashboard after an upgrade, until it is dismissed."""

import json
import tomllib
from datetime import date

import pytest
from django.conf import settings

from association.people.models import User
from cms.backoffice import whats_new
from cms.backoffice.roles import Role
from cms.backoffice.whats_new import Section, Version, get_unread_versions, parse_changelog
from tests.cms.backoffice.helpers import get_html

NEW, LAST, FORMER = (Version(f"1.{minor}", date(2027, minor + 1, 1), []) for minor in (3, 2, 1))
KNOWN = [NEW, LAST, FORMER]
LONG_AGO = date(2026, 1, 1)


def test_the_changelog_begins_with_the_present_version():
    project = tomllib.loads((settings.BASE_DIR / "pyproject.toml").read_text())["project"]
    assert whats_new.load_versions()[0].number == project["version"]
    assert all(version.sections for version in whats_new.load_versions())


def test_changelog_is_parsed_into_versions_and_changes():
    new, former = parse_changelog(
        "# Titre\n\n## 1.3 · 2027-04-01\n\n### Gains\n\n- Une\n  suite\n- **Deux**\n\n"
        "### À faire\n\n- Trois\n\n## 1.2 · 2027-03-01\n\n- Quatre\n"
    )
    gains = Section("Gains", ("Une\nsuite", "<strong>Deux</strong>"))
    assert new.sections == [gains, Section("À faire", ("Trois",))]
    assert former.sections == [Section("", ("Quatre",))]


@pytest.mark.parametrize(
    ("closed", "installed_on", "shown_now"),
    [
        (set(), LONG_AGO, [NEW]),
        ({FORMER.key}, LONG_AGO, [NEW, LAST]),
        ({NEW.key, FORMER.key}, LONG_AGO, []),
        (set(), NEW.day, []),
    ],
)
def test_unread_versions_depend_on_dismissals_and_installation_date(closed, installed_on, shown_now):
    assert get_unread_versions(KNOWN, closed, installed_on) == shown_now


@pytest.mark.django_db
def test_dashboard_shows_changelog_until_dismissed(staff_client, bare_home):
    administrator = staff_client(Role.NETWORK_ADMINISTRATOR)
    title = "Le site a été mis à jour"
    User.objects.update(date_joined=f"{whats_new.load_versions()[0].day}T12:00Z")
    assert title not in get_html(administrator.get("/admin/"))  # A new installation shows no changelog.
    User.objects.update(date_joined="2026-01-01T00:00Z")
    assert title in get_html(administrator.get("/admin/"))
    key = whats_new.load_versions()[0].key
    administrator.patch("/admin/dismissibles/", json.dumps({key: True}), content_type="application/json")
    assert title not in get_html(administrator.get("/admin/"))
    assert "Tout exporter" in get_html(administrator.get("/admin/nouveautes/"))
    assert title not in get_html(staff_client(Role.EDITOR_IN_CHIEF).get("/admin/"))
