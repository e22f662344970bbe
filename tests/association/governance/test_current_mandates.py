"""The screen on which the mandates of a whole body are entered."""

from datetime import date

import pytest
from django.urls import reverse

from association.governance.bodies.services.seats import create_seats
from association.governance.bodies.signatories import get_office_holder
from association.governance.models import Mandate
from cms.core.dated import today
from tests import factories
from tests.association.governance.factories import create_bodies, create_college, create_member
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db


def test_current_mandates_fill_seats_created_today_all_at_once_or_not_at_all(secretary_client):
    board = create_bodies()["board"]
    hospitals = create_college("Hôpitaux")
    expert = factories.create_person()
    deputy = factories.create_person()
    clinic = create_member(hospitals, "Clinique")
    first, _, last = create_seats(body=board, numbers={hospitals: 2, None: 1}, start_on=today())
    url = reverse("body:mandats", args=[board.pk])
    data = {"start_on": "01/04/2025", "origin": "election"}
    assert "au moins un siège" in get_html(secretary_client.post(url, data))
    data |= {f"{first.pk}-organisation": clinic.pk}
    data |= {f"{first.pk}-office": "president", f"{last.pk}-office": "president"}
    assert "Choisissez la personne" in get_html(secretary_client.post(url, data))
    data[f"{last.pk}-person"] = expert.pk
    assert "Siège 3 : La fonction « Présidence » est déjà" in get_html(secretary_client.post(url, data))
    assert not Mandate.objects.exists()

    secretary_client.post(url, data | {f"{last.pk}-office": ""})
    secretary_client.post(
        f"{url}?qualite=deputy", data | {f"{first.pk}-person": deputy.pk, f"{last.pk}-person": ""}
    )
    representative = clinic.representatives.get().person
    assert sorted(Mandate.objects.values_list("seat", "kind", "person", "renewal_year")) == [
        (first.pk, "deputy", deputy.pk, 2028),
        (first.pk, "holder", representative.pk, 2028),
        (last.pk, "holder", expert.pk, 2028),
    ]
    assert get_office_holder("president", on=date(2025, 4, 1)) == representative
