"""Who may not publish does not bring a restricted page out by another way."""

from datetime import timedelta

import pytest
from django.urls import reverse
from wagtail.models import Page

from cms.backoffice.roles import Role
from cms.pages.models import StandardPage
from tests import factories

ROLES = [(Role.COMMUNICATION_OFFICER, False), (Role.EDITOR_IN_CHIEF, True)]


@pytest.mark.parametrize(("role", "may"), ROLES)
def test_an_alias_that_is_online_is_detached_by_who_may_publish(site, staff_client, role, may):
    alias = site.missions.create_alias(parent=site.home, update_slug="copie")
    staff_client(role).post(reverse("wagtailadmin_pages:convert_alias", args=[alias.pk]))
    assert (Page.objects.get(pk=alias.pk).alias_of is None) is may


@pytest.mark.parametrize("among_others", [False, True])
@pytest.mark.parametrize(("role", "may"), ROLES)
def test_so_is_a_page_moved_that_will_be_online_tomorrow(site, staff_client, role, may, among_others):
    tomorrow = factories.now() + timedelta(days=1)
    page = site.about.add_child(instance=StandardPage(title="Budget", live=False, go_live_at=tomorrow))
    page.save_revision(clean=False, approved_go_live_at=tomorrow)
    url = reverse("wagtailadmin_pages:move_confirm", args=[page.pk, site.home.pk])
    if among_others:
        url = f"{reverse('wagtail_bulk_action', args=['wagtailcore', 'page', 'move'])}?id={page.pk}"
    staff_client(role).post(url, {"chooser": site.home.pk})
    assert (Page.objects.get(pk=page.pk).get_parent().pk == site.home.pk) is may
