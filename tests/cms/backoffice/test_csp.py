"""The back-office Content-Security-Policy: script nonces and up-to-date template overrides."""

import re
from pathlib import Path

import pytest
import wagtail.admin
from django.urls import reverse

from cms.backoffice.roles import Role
from tests.factories import OrganisationFactory

UPSTREAM = Path(wagtail.admin.__file__).parent / "templates"
COPIES = Path(__file__).parents[3] / "cms/backoffice/templates"
NAMES = sorted(str(path.relative_to(COPIES)) for path in COPIES.rglob("*.html"))
INLINE = re.compile(r"<script(?![^>]*\bsrc=)([^>]*)>")
ADDED_ROW = re.compile(r"{% load backoffice_csp %}{% filter run_once_added %}(.*){% endfilter %}")


def test_every_wagtail_inline_script_has_template_override():
    """If a Wagtail upgrade adds an inline script, add an override of its template."""
    inline = {
        str(path.relative_to(UPSTREAM)) for path in UPSTREAM.rglob("*.html") if "<script>" in path.read_text()
    }
    assert inline == set(NAMES)


@pytest.mark.parametrize("name", NAMES)
def test_override_differs_from_wagtail_template_only_by_nonce(name):
    copy = ADDED_ROW.sub(r"\1", (COPIES / name).read_text())
    assert copy.count("{% load backoffice_csp %}<script{% nonce %}>") == 1
    assert (
        copy.replace("{% load backoffice_csp %}<script{% nonce %}>", "<script>")
        == (UPSTREAM / name).read_text()
    )


@pytest.mark.django_db
@pytest.mark.parametrize("address", ["organisation:edit", "membership:add"])
def test_the_inline_scripts_of_a_page_carry_its_own_nonce(staff_client, address):
    args = [OrganisationFactory().pk] if address == "organisation:edit" else []
    response = staff_client(Role.MEMBERSHIP_ADMINISTRATOR).get(reverse(address, args=args))
    policy = response["Content-Security-Policy"]
    (nonce,) = re.findall(r"'nonce-([^']+)'", policy)
    scripts = [tag for tag in INLINE.findall(response.text) if "application/json" not in tag]
    assert scripts
    assert all(f'nonce="{nonce}"' in tag for tag in scripts)
    assert "unsafe" not in policy


@pytest.mark.django_db
def test_two_pages_never_share_a_nonce(staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    policies = {client.get(reverse("membership:add"))["Content-Security-Policy"] for _ in range(2)}
    assert len(policies) == 2


@pytest.mark.django_db
def test_inline_styles_are_allowed_only_on_page_and_rich_text_screens(staff_client):
    client = staff_client(Role.EDITOR_IN_CHIEF)
    assert "unsafe-inline" not in client.get("/admin/")["Content-Security-Policy"]
    pages_policy = client.get("/admin/pages/")["Content-Security-Policy"]
    course_form_policy = staff_client(Role.TRAINING_MANAGER).get(reverse("course:add"))[
        "Content-Security-Policy"
    ]
    for policy in (pages_policy, course_form_policy):
        assert "style-src 'self' 'unsafe-inline'" in policy
        assert "unsafe-inline" not in policy.split("style-src")[0]


@pytest.mark.django_db
def test_the_site_has_the_strict_policy(client):
    policy = client.get("/compte/login/")["Content-Security-Policy"]
    assert "script-src 'self';" in policy + ";"
    assert "unsafe" not in policy
