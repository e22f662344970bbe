"""Tests that a person's page has few actions in sight, and that no role loses any of the others."""

import re
from urllib.parse import urlsplit

import pytest
from django.urls import reverse
from wagtail.admin.widgets.button import Button

from association.people.accounts.backoffice.actions import get_account_links
from association.people.backoffice.people import PERSON_ACTION_VIEWS
from association.people.models import Person, PersonEmail
from cms.backoffice import detail_buttons
from cms.backoffice.roles import Role
from cms.core.dated import today
from tests.factories import UserFactory, create_affiliation, create_person


@pytest.fixture
def person(db):
    """A person on whom every action is possible, except undoing a departure."""
    person = create_person(email="anne@chu.invalid", to_confirm="work", user=UserFactory())
    create_affiliation(person, main=True)
    create_affiliation(person)
    return person


def get_actions_in_sight(page):
    return [*filter(None, [page.context["primary_action"]]), *page.context["other_actions"]]


def get_linked_paths(page):
    return {urlsplit(url).path for url in re.findall(r'href="(/admin/[^"]*)"', page.text)}


def test_every_role_reaches_all_its_actions_with_five_in_sight(client, create_staff_user, person):
    departed = create_person(departed_on=today(), departure_reason="left")
    users = [UserFactory(is_superuser=True), *map(create_staff_user, Role)]
    reached = set()
    for user in filter(lambda user: user.has_perm("people.view_person"), users):
        client.force_login(user)
        for record in Person.objects.filter(pk__in=[person.pk, departed.pk]):
            views = [view for view in PERSON_ACTION_VIEWS if view.is_available(user, record)]
            expected = {reverse(f"person:{view.slug}", args=[record.pk]) for view in views}
            expected |= {url for _, url in get_account_links(record, user)}
            expected |= {
                urlsplit(button.url).path for button in detail_buttons.get_detail_buttons(record, user)
            }
            if user.has_perm("audiences.add_subscriptionpreference"):
                expected.add(reverse("newsletter_record_request", args=["personne", record.pk]))
            page = client.get(record.get_backoffice_url())
            assert expected <= get_linked_paths(page)
            assert len(get_actions_in_sight(page)) <= 5
            reached.update(views)
    assert reached == set(PERSON_ACTION_VIEWS)


def test_buttons_beyond_the_fifth_go_to_the_fields(admin_client, person, monkeypatch):
    added = [Button(f"Prêt {number}", url=f"/admin/pret/{number}/", icon_name="plus") for number in range(5)]
    monkeypatch.setattr(detail_buttons, "_providers", [*detail_buttons._providers, lambda *_: added])
    page = admin_client.get(person.get_backoffice_url())
    labels = [action["label"] for action in get_actions_in_sight(page)]
    assert len(labels) == 5
    assert "Tout ce que nous savons" in labels
    assert {button.url for button in added} <= get_linked_paths(page)


def test_action_of_a_line_opens_with_its_row_chosen(admin_client, person):
    post = person.affiliations.get(main=False)
    email = PersonEmail.objects.create(person=person, address="autre@chu.invalid")
    for slug, query, chosen in [
        ("affiliation-principale", "poste", post.pk),
        ("retirer-adresse", "adresse", email.pk),
        ("consentement", "finalite", "image"),
    ]:
        url = reverse(f"person:{slug}", args=[person.pk])
        assert f'value="{chosen}" selected' in admin_client.get(url, {query: chosen}).text
        assert admin_client.get(url, {query: "\x00é"}).status_code == 200
