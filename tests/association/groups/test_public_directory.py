"""Tests of which groups, members and actions the public site lists."""

import pytest

from association.groups import public_directory
from association.groups.models import GroupsPage
from association.groups.public_pages import get_pages_showing_group
from association.groups.search import get_search_entries
from tests.association.groups.factories import Role, create_group, create_role
from tests.association.row_factories import create_profile, days_from_today, for_each_period
from tests.public_site import add_page

pytestmark = pytest.mark.django_db


def test_only_published_groups_that_are_not_closed_are_listed_linked_and_searched(site):
    thorax = create_group("Thorax", until=days_from_today(1))
    project = create_group("Projet", kind="project")
    project.periods.update(status="suspended")
    hidden = [create_group("Interne", is_published=False), create_group("Clos", until=days_from_today(0))]
    ids = [row.pk for row in (thorax, *hidden)]
    assert not list(get_search_entries(ids))
    page = add_page(site.home, GroupsPage(title="Groupes", slug="groupes"))
    assert public_directory.get_public_groups_by_kind() == [
        ("Groupes de spécialité", [thorax]),
        ("Groupes projets", [project]),
    ]
    assert [entry.url for entry in get_search_entries(ids)] == ["/groupes/thorax/"]
    assert [list(get_pages_showing_group(pk)) for pk in (*ids, None)] == [[page], [], [], []]
    page.view_restrictions.create(restriction_type="login")
    assert not list(get_search_entries(ids))
    assert not get_pages_showing_group(thorax.pk)


def test_person_is_publicly_in_the_published_open_groups_of_which_they_are_a_member_today():
    anne = create_profile().person
    current = for_each_period(lambda **dates: create_role(person=anne, **dates).group)
    create_role(create_group("Interne", is_published=False), anne)
    create_role(create_group("Clos", until=days_from_today(0)), anne)
    create_role(person=anne, role=Role.GUEST)
    create_role()
    assert set(public_directory.get_public_groups_for_person(anne)) == current


def test_group_names_the_current_members_who_agreed_and_only_counts_the_others():
    def join(name=Role.MEMBER, published=True, show_groups=True, **fields):
        return create_role(
            thorax, create_profile(published, show_groups=show_groups).person, name, **fields
        ).person

    thorax = create_group()
    lead = join(Role.LEAD)
    colleague = join(end_on=days_from_today(1))
    create_role(thorax, lead)
    join(published=False)
    join(show_groups=False)
    create_role(thorax)
    join(end_on=days_from_today(0))
    join(Role.GUEST)
    create_role(person=create_profile(show_groups=True).person)
    people = public_directory.get_public_members(thorax)
    assert [row.profile.person for row in people.leads] == [lead]
    assert [row.profile.person for row in people.members] == [colleague]
    assert (people.total, people.unlisted_count) == (5, 3)


def test_group_shows_only_its_own_public_actions():
    thorax = create_group()
    done = thorax.actions.create(text="Fiche", is_public=True, done_on=days_from_today(-1))
    pending = thorax.actions.create(text="Arbre", is_public=True)
    thorax.actions.create(text="Note interne")
    thorax.actions.create(text="Enquête", is_public=True, dropped_on=days_from_today(-1))
    create_group("Sein").actions.create(text="Guide", is_public=True)
    actions = public_directory.get_public_actions(thorax)
    assert actions.pending == [pending]
    assert actions.done == [done]
