"""Tests that mobile numbers are exported only for roles that need to phone people (GDPR 5.1.c)."""

import csv
import io

import pytest

from cms.backoffice.roles import Role
from tests import factories


@pytest.mark.django_db
@pytest.mark.parametrize("role", Role)
def test_phone_numbers_are_exported_only_for_roles_that_need_them(staff_client, role):
    client = staff_client(role)
    factories.create_person(phone="06 12 34 56 78")
    for screen, heading in (("person", "Téléphone"), ("organisation", "Téléphone du représentant")):
        response = client.get(f"/admin/{screen}/?export=csv")
        if response.status_code != 200:
            continue
        headings = next(csv.reader(io.StringIO(response.getvalue().decode("utf-8-sig")), delimiter=";"))
        exports_phones = role in (Role.MEMBERSHIP_ADMINISTRATOR, Role.NETWORK_ADMINISTRATOR)
        assert (heading in headings) is exports_phones, screen


@pytest.mark.django_db
def test_export_of_the_shown_columns_has_phone_numbers_only_for_these_roles(staff_client):
    factories.create_person(phone="06 12 34 56 78")
    for role, exports_phones in ((Role.MEMBERSHIP_ADMINISTRATOR, True), (Role.TRAINING_MANAGER, False)):
        response = staff_client(role).get("/admin/person/?export=csv&shown=1")
        assert (b"06 12 34 56 78" in response.getvalue()) is exports_phones
