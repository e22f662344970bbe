"""Empty-list suggestions and automatic form values."""

import re

import pytest

from cms.backoffice.roles import Role
from tests.cms.backoffice.helpers import get_edit_data, get_html
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("url", "format_names"),
    [
        ("/admin/membership/", ["memberships"]),
        ("/admin/organisation/", ["organisations"]),
        ("/admin/person/", ["people"]),
        ("/admin/college/", []),
    ],
)
def test_list_has_one_link_to_its_own_import(staff_client, url, format_names):
    OrganisationFactory()
    page = staff_client(Role.MEMBERSHIP_ADMINISTRATOR).get(url).text
    assert re.findall(r'href="/admin/imports/([\w-]*)', page) == format_names


def test_empty_list_and_success_message_link_to_add_form(staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    add_url = "/admin/college/new/"
    assert f'Aucun élément pour l’instant. <a href="{add_url}">Ajouter un collège</a>' in get_html(
        client.get("/admin/college/")
    )
    form_data = {
        "name": "Établissements publics",
        "short_name": "Publics",
        "order": 1,
        "board_seats": 6,
    }
    response = client.post(add_url, get_edit_data(client, add_url, **form_data), follow=True)
    assert (
        f'<a href="{add_url}" class="button button-small button-secondary">Ajouter un collège</a>'
        in get_html(response)
    )
