"""Tests of what the founding texts require about members: admission, published texts and reserved seats."""

import pytest

from association.governance.models import Body, GovernancePage
from association.membership.models import FoundingText, Membership
from association.people.models import Specialty
from cms.core.errors import BusinessRuleError
from observatory.indicators.services import install_default_indicators
from tests import factories
from tests.association.governance import factories as governance_factories
from tests.cms.backoffice.helpers import get_edit_data, get_html
from tests.knowledge.drug_factories import create_document
from tests.public_site import add_page
from tests.steering.factories import days_from_today


def test_adopted_founding_texts_are_public(site, client, media):
    add_page(site.home, GovernancePage(title="Instances", slug="instances"))
    charter = create_document("Charte")
    for version, days, file in (("1", -900, None), ("2", -9, charter), ("3", 9, None)):
        FoundingText.objects.create(
            kind="specifications", version=version, adopted_on=days_from_today(days), document=file
        )
    page = get_html(client.get("/instances/textes-fondateurs/"))
    assert (
        f'{charter.url}">Cahier des charges, version 2</a> (PDF) <span class="tag tag--teal">en vigueur'
        in page
    )
    assert ("version 1" in page, "version 3" in page) == (True, False)


def test_seat_reserved_for_general_practitioner_rejects_others(director_client):
    board = governance_factories.create_bodies()[Body.Kind.BOARD]
    seat = governance_factories.create_seat(board, for_general_practitioner=True)
    doctor = factories.create_person()
    with pytest.raises(BusinessRuleError, match="réservé à un médecin généraliste"):
        governance_factories.create_mandate(seat, doctor)
    doctor.specialties.add(Specialty.objects.get(code="SM26"))
    governance_factories.create_mandate(seat, doctor)
    other_seat = governance_factories.create_seat(board, "Siège 2")
    url = f"/admin/seat/edit/{governance_factories.create_mandate(other_seat).seat_id}/"
    assert (
        "n’a pas cette spécialité"
        in director_client.post(url, get_edit_data(director_client, url, for_general_practitioner="on")).text
    )


def test_staff_record_network_through_which_member_joined(director_client):
    member = factories.create_member()
    director_client.post(f"/admin/membership/reseau/{member.pk}/", {"territorial_network": "Réseau du Gers"})
    assert Membership.objects.get().territorial_network == "Réseau du Gers"


def test_self_assessment_preselects_its_own_six_indicators(director_client):
    install_default_indicators()
    default_codes, self_assessment_codes = (
        {
            indicator.code
            for indicator in director_client.get(f"/admin/collection/new/{query}")
            .context["form"]
            .initial["indicators"]
        }
        for query in ("", "?autoevaluation=oui")
    )
    assert (len(self_assessment_codes), default_codes & self_assessment_codes) == (6, set())
