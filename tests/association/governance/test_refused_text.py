"""A text that is refused as too long stays in its field."""

import re

import pytest

from association.governance.models import Resolution
from tests.association.governance.console_helpers import HTMX, console_url
from tests.association.governance.convocation_helpers import get_convocation_link
from tests.association.governance.factories import get_participant
from tests.association.governance.vote_helpers import create_open_assembly
from tests.cms.forms.helpers import read_form
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    return create_open_assembly(colleges=["Hôpitaux"], per_college=3, present=["Hôpitaux 3"])


def test_proxy_form_keeps_its_instruction_and_its_holder(client, meeting):
    typed = "x" * 501
    holder = get_participant(meeting, "Hôpitaux 2")
    data = {"kind": "proxy", "holder": holder.pk, "instruction": typed}
    page = client.post(get_convocation_link(meeting, "Hôpitaux 1"), data).text
    assert "500 caractères" in page and f"{typed}</textarea>" in page
    assert re.findall(r'name="holder" value="(\w+)" required checked', page) == [str(holder.pk)]


def test_console_keeps_the_text_of_a_resolution(secretary_client, meeting):
    url = console_url(meeting, "text")
    typed = "x" * 4001
    assert f"{typed}</textarea>" in secretary_client.post(url, {"mots": typed}).text
    fragment = secretary_client.post(url, {"mots": typed}, headers=HTMX).text
    assert "trop long" in fragment and f"{typed}</textarea>" in fragment


def test_console_shows_both_amendments_of_one_text(secretary_client, meeting):
    url = console_url(meeting, "text")
    secretary_client.post(url, {"mots": "Le texte initial."})
    url += f"?texte={Resolution.objects.latest('pk').pk}"
    opened = read_form(secretary_client.get(url))
    secretary_client.post(url, opened | {"mots": "Le sien."})
    assert "Le sien." in secretary_client.post(url, opened | {"mots": "Le mien."}, headers=HTMX).text
    assert Resolution.objects.latest("pk").text == "Le sien."
