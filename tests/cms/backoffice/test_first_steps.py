"""The setup checklist on the dashboard of a new site."""

import json

import pytest
from django.contrib.auth import get_user
from django.urls import reverse

from association.finance.models import FinanceSettings
from association.membership.services.site import init_site
from association.organisations.models import Region, TerritorySettings
from cms.backoffice.first_steps import get_steps
from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from cms.core.modules import Module
from cms.site.pages.models import NetworkSettings
from tests.cms.backoffice.helpers import get_edit_data
from tests.factories import UserFactory, create_member
from tests.project.crawl import skip_rendering

pytestmark = pytest.mark.django_db

IN_ORDER = [
    "Choisir les modules",
    "Mettre le site en ligne",
    "Renseigner l’identité du réseau",
    "Indiquer le SIRET du réseau",
    "Importer vos adhérents",
    "Appeler les cotisations",
    "Inviter les représentants",
    "Définir les droits de publication",
    "Importer votre site WordPress, ou publier une actualité",
    "Présenter le réseau sur la page d’accueil",
    "Publier une première formation",
    "Publier les mentions légales",
    "Inviter un deuxième administrateur",
]


@pytest.fixture
def first(client):
    """Return a client signed in as the first administrator of an empty site."""
    init_site()
    FinanceSettings.load()  # Wagtail would create them during a GET.
    client.force_login(UserFactory(is_superuser=True))
    return client


def list_steps(client):
    return get_steps(get_user(client))


def get_completed_steps(client):
    return [status.step.title for status in list_steps(client) if status.is_done]


def test_new_site_shows_checklist_and_tracks_progress(first, create_staff_user):
    steps = list_steps(first)
    assert [status.step.title for status in steps] == IN_ORDER
    assert get_completed_steps(first) == []
    with skip_rendering():
        for status in steps:
            assert first.get(status.step.url, follow=True).status_code == 200, status.step.title
    create_member()
    create_staff_user(Role.NETWORK_ADMINISTRATOR)
    assert get_completed_steps(first) == [
        "Importer vos adhérents",
        "Inviter un deuxième administrateur",
    ]


def test_checklist_is_for_administrators_and_dismissed_per_user(first, staff_client):
    first.patch(reverse("wagtailadmin_dismissibles"), json.dumps({"first_steps": True}))
    assert 'bo-steps--away"' in first.get("/admin/").text
    assert list_steps(staff_client(Role.MEMBERSHIP_ADMINISTRATOR)) == []


def test_network_identity_and_region_are_set_on_one_page(first):
    region = Region.objects.get(name="Bretagne")
    url = reverse("wagtailsettings:edit", args=["pages", "networksettings", NetworkSettings.load().pk])
    form_data = {"name": "Oncobretagne", "region": region.pk}
    assert first.post(url, get_edit_data(first, url, **form_data)).status_code == 302
    assert TerritorySettings.load().region == region
    entry = AuditEntry.objects.for_instance(TerritorySettings.load()).get()
    assert entry.values == {"region": [None, "Bretagne"]}
    assert "Renseigner l’identité du réseau" in get_completed_steps(first)


def test_steps_about_money_are_left_out_without_billing(first, disable_modules):
    disable_modules(Module.BILLING)
    titles = {status.step.title for status in list_steps(first)}
    assert set(IN_ORDER) - titles == {"Indiquer le SIRET du réseau", "Appeler les cotisations"}


def test_network_administrator_gets_the_checklist_without_being_a_superuser(create_staff_user):
    init_site()
    steps = get_steps(create_staff_user(Role.NETWORK_ADMINISTRATOR))
    assert [status.step.title for status in steps] == IN_ORDER
