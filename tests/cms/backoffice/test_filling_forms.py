"""Empty-list suggestions and automatic form values."""

import re

import pytest

from cms.backoffice.roles import Role
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("url", "format_names"),
    [
        ("/admin/organisation/", ["memberships", "facilities", "organisations"]),
        ("/admin/person/", ["people"]),
        ("/admin/college/", []),
    ],
)
def test_list_has_one_link_to_its_own_import(staff_client, url, format_names):
    OrganisationFactory()
    page = staff_client(Role.MEMBERSHIP_ADMINISTRATOR).get(url).text
    assert re.findall(r'href="/admin/imports/([\w-]*)', page) == format_names
