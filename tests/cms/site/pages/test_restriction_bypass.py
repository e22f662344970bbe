"""Tests that users without publish permission cannot expose a restricted page indirectly."""

import pytest
from django.urls import reverse
from wagtail.models import Page

from cms.backoffice.roles import Role
from cms.site.pages.models import StandardPage

pytestmark = pytest.mark.parametrize(
    ("role", "is_restricted", "may"),
    [
        (Role.COMMUNICATION_OFFICER, True, False),
        (Role.COMMUNICATION_OFFICER, False, True),
        (Role.EDITOR_IN_CHIEF, True, True),
    ],
)


@pytest.fixture
def section(site, is_restricted):
    if is_restricted:
        site.about.view_restrictions.create(restriction_type="login")
    return site.about


def offline_alias(site):
    alias = site.missions.create_alias(parent=site.home, update_slug="copie")
    Page.objects.filter(pk=alias.pk).update(live=False)
    return alias


def test_detaching_alias_requires_permission_to_lift_restriction(site, section, staff_client, role, may):
    alias = offline_alias(site)
    staff_client(role).post(reverse("wagtailadmin_pages:convert_alias", args=[alias.pk]))
    assert (Page.objects.get(pk=alias.pk).alias_of is None) is may


@pytest.mark.parametrize("among_others", [False, True])
def test_moving_draft_requires_permission_to_lift_restriction(
    site, section, staff_client, role, may, among_others
):
    page = section.add_child(instance=StandardPage(title="Budget", live=False))
    url = reverse("wagtailadmin_pages:move_confirm", args=[page.pk, site.home.pk])
    if among_others:
        url = f"{reverse('wagtail_bulk_action', args=['wagtailcore', 'page', 'move'])}?id={page.pk}"
    staff_client(role).post(url, {"chooser": site.home.pk})
    assert (Page.objects.get(pk=page.pk).get_parent().pk == site.home.pk) is may


def test_user_is_warned_before_detaching_restricted_alias(
    site, section, staff_client, role, may, is_restricted
):
    alias = offline_alias(site)
    response = staff_client(role).get(reverse("wagtailadmin_pages:convert_alias", args=[alias.pk]))
    assert ("hérite de l’accès réservé" in response.text) is (may and is_restricted)


def test_deleting_alias_source_requires_permission_to_lift_restriction(
    site, section, staff_client, role, may
):
    client = staff_client(role)
    owner = client.session["_auth_user_id"]
    page = section.add_child(instance=StandardPage(title="Budget", live=False, owner_id=owner))
    page.create_alias(parent=site.home, update_slug="copie")
    client.post(reverse("wagtailadmin_pages:delete", args=[page.pk]))
    assert Page.objects.filter(pk=page.pk).exists() is not may


def test_detaching_live_alias_requires_publish_permission(site, section, staff_client, role, may):
    alias = site.missions.create_alias(parent=site.home, update_slug="copie")
    staff_client(role).post(reverse("wagtailadmin_pages:convert_alias", args=[alias.pk]))
    assert (Page.objects.get(pk=alias.pk).alias_of is None) is (role == Role.EDITOR_IN_CHIEF)
