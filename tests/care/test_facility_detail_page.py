"""The forms and the lists that the record of a facility leads to."""

import pytest
from django.urls import reverse

from association.organisations.models import CancerActivity
from care.models import DccDeployment, DeclaredActivity
from cms.backoffice.roles import Role
from tests.care import factories as care_factories
from tests.care.trials.factories import create_trial
from tests.records import read_actions

pytestmark = pytest.mark.django_db


def test_forms_return_to_the_facility(staff_client):
    hospital = care_factories.create_facility()
    manager = staff_client(Role.DIRECTORY_MANAGER)
    data = {"organisation": hospital.pk, "stage": "prevu", "trained_count": 0, "accounts": 0}
    added = manager.post(reverse("dccdeployment:add"), data)
    edited = manager.post(reverse("dccdeployment:edit", args=[DccDeployment.objects.get().pk]), data)
    assert added.url == edited.url == f"{hospital.get_backoffice_url()}#onglet-en-cours"


def test_forms_preselect_the_facility_and_list_no_other(staff_client, create_staff_user):
    hospital = care_factories.create_facility("Hôpital du Lac", finess="310781406")
    care_factories.create_facility("Clinique des Monts")
    manager = staff_client(Role.DIRECTORY_MANAGER)
    user = create_staff_user(Role.DIRECTORY_MANAGER)
    for code in ("centre_attachment", "associated_site", "declared_activity", "dcc_deployment"):
        (url,) = read_actions(hospital, user, code).values()
        page = manager.get(url).text
        assert "Hôpital du Lac" in page and "Clinique des Monts" not in page, url


def test_lists_of_past_rows_keep_to_the_facility(staff_client, create_staff_user):
    hospital, clinic = care_factories.create_facility(), care_factories.create_facility()
    activity = CancerActivity.objects.first()
    for facility in (hospital, clinic):
        create_trial(facility=facility, status="closed")
        for year in (2024, 2025):
            DeclaredActivity.objects.create(organisation=facility, activity=activity, year=year, count=80)
    manager = staff_client(Role.DIRECTORY_MANAGER)
    user = create_staff_user(Role.DIRECTORY_MANAGER)
    for code, label, count in (
        ("trial", "Tous ses essais", 1),
        ("declared_activity", "Toutes les années", 2),
    ):
        url = read_actions(hospital, user, code)[label]
        assert len(manager.get(url).context["object_list"]) == count
