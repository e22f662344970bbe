"""Back-office links are shown only to users who may open their target."""

from django.test import Client
from django.urls import reverse

from cms.backoffice.roles import Role
from tests import factories
from tests.knowledge import factories as knowledge_factories
from training.catalogue.models import Trainer


def get_detail_page_as(user, address):
    client = Client()
    client.force_login(user)
    return client.get(address).text


def test_guideline_author_link_requires_people_permission(site, create_staff_user):
    author = knowledge_factories.create_author()
    guideline = knowledge_factories.create_draft(site, authors=[author])
    person_url = reverse("person:inspect", args=[author.pk])
    url = reverse("guideline:inspect", args=[guideline.pk])
    editor = create_staff_user(Role.EDITOR_IN_CHIEF)
    membership_administrator = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    assert str(author) in get_detail_page_as(editor, url)
    assert person_url not in get_detail_page_as(editor, url)
    assert person_url in get_detail_page_as(membership_administrator, url)


def test_chooser_edit_link_requires_change_permission(create_staff_user):
    trainer = Trainer.objects.create(person=factories.create_person())
    person_url = reverse("person:edit", args=[trainer.person_id])
    url = reverse("trainer:edit", args=[trainer.pk])
    assert person_url not in get_detail_page_as(create_staff_user(Role.TRAINING_MANAGER), url)
    assert person_url in get_detail_page_as(factories.UserFactory(is_superuser=True), url)
