"""A text that is refused as too long stays in its field."""

import re

import pytest

from association.governance.models import Resolution
from tests.association.governance.coming_in import get_convocation_link
from tests.association.governance.making import assembly, get_participant
from tests.association.governance.sitting import HTMX, console_url
from tests.association.governance.voting import sitting
from tests.cms.forms.pages import read_form

pytestmark = pytest.mark.django_db


def test_proxy_form_keeps_its_instruction_and_its_holder(client):
    meeting = assembly(per_college=2)
    typed = "x" * 501
    holder = get_participant(meeting, "Hôpitaux 2")
    data = {"kind": "proxy", "holder": holder.pk, "instruction": typed}
    page = client.post(get_convocation_link(meeting, "Hôpitaux 1"), data).text
    assert "500 caractères" in page and f"{typed}</textarea>" in page
    assert re.findall(r'name="holder" value="(\w+)" required checked', page) == [str(holder.pk)]


def test_console_keeps_the_text_of_a_resolution(secretary):
    url = console_url(sitting(), "text")
    typed = "x" * 4001
    assert f"{typed}</textarea>" in secretary.post(url, {"mots": typed}).text
    fragment = secretary.post(url, {"mots": typed}, headers=HTMX).text
    assert "trop long" in fragment and f"{typed}</textarea>" in fragment


def test_console_shows_both_amendments_of_one_text(secretary):
    url = console_url(sitting(), "text")
    secretary.post(url, {"mots": "Le texte initial."})
    url += f"?texte={Resolution.objects.latest('pk').pk}"
    opened = read_form(secretary.get(url))
    secretary.post(url, opened | {"mots": "Le sien."})
    assert "Le sien." in secretary.post(url, opened | {"mots": "Le mien."}, headers=HTMX).text
    assert Resolution.objects.latest("pk").text == "Le sien."
