"""What the manager of the directories may do to an organisation."""

from datetime import date

import pytest
from django.urls import reverse

from cms.backoffice.roles import Role
from cms.imports.formats import get_allowed_formats
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


def test_directory_manager_imports_the_national_files_but_not_the_members(create_staff_user):
    names = {allowed.name for allowed in get_allowed_formats(create_staff_user(Role.DIRECTORY_MANAGER))}
    assert {"finess-plus", "finess-activites"} <= names
    assert "organisations" not in names


def test_directory_manager_suspends_a_facility_then_cancels_it(staff_client):
    manager = staff_client(Role.DIRECTORY_MANAGER)
    facility = OrganisationFactory()
    url = reverse("organisation:fermeture", args=[facility.pk])
    assert url in manager.get(facility.get_backoffice_url()).text
    assert "doit suivre le début" in manager.post(url, {"suspended_until": "01/06/2027"}).text
    manager.post(url, {"suspended_from": "01/05/2027", "suspended_until": "01/06/2027"})
    facility.refresh_from_db()
    assert (facility.suspended_from, facility.suspended_until) == (date(2027, 5, 1), date(2027, 6, 1))
    manager.post(url, {})
    facility.refresh_from_db()
    assert facility.suspended_from is None
