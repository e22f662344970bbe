"""Tests that a copied page keeps the view restrictions of its source."""

from django.contrib.auth.models import Group

from cms.site.pages.restrictions.page_restrictions import get_page_restrictions


def test_recursive_copy_keeps_restriction_of_child_page(site, client):
    site.missions.view_restrictions.create(restriction_type="login")
    site.about.refresh_from_db()
    copy = site.about.copy(recursive=True, update_attrs={"slug": "copie"})
    assert client.get(copy.url).status_code == 200
    assert client.get(f"{copy.url}{site.missions.slug}/").status_code == 302


def test_page_copied_out_of_private_section_keeps_group_restriction(site):
    board = Group.objects.create(name="Bureau")
    site.about.view_restrictions.create(restriction_type="groups").groups.add(board)
    copy = site.missions.copy(to=site.home, update_attrs={"slug": "copie"})
    assert get_page_restrictions(copy).get().groups.get() == board


def test_copy_keeps_password_under_restricted_parent(site):
    site.about.view_restrictions.create(restriction_type="login")
    password_restriction = site.missions.view_restrictions.create(
        restriction_type="password", password="un long secret"
    )
    copy = site.missions.copy(update_attrs={"slug": "copie"})
    assert copy.view_restrictions.get().password == password_restriction.password
