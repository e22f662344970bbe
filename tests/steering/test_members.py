"""Tests of what the founding texts require about members: admission, published texts and reserved seats."""

import pytest

from association.governance.models import Body, GovernancePage
from association.membership.models import FoundingText, Membership
from association.people.models import Specialty
from cms.core.errors import BusinessRuleError
from observatory.indicators.services import install_default_indicators
from tests import factories
from tests.association.governance import making as governing
from tests.cms.backoffice.forms import edit_data, shown
from tests.knowledge.sheets import document
from tests.public_site import add
from tests.steering.making import day


def test_adopted_founding_texts_are_public(site, client, media):
    add(site.home, GovernancePage(title="Instances", slug="instances"))
    charter = document("Charte")
    for version, days, file in (("1", -900, None), ("2", -9, charter), ("3", 9, None)):
        FoundingText.objects.create(
            kind="specifications", version=version, adopted_on=day(days), document=file
        )
    page = shown(client.get("/instances/textes-fondateurs/"))
    assert (
        f'{charter.url}">Cahier des charges, version 2</a> (PDF) <span class="tag tag--teal">en vigueur'
        in page
    )
    assert ("version 1" in page, "version 3" in page) == (True, False)


def test_seat_reserved_for_general_practitioner_rejects_others(director):
    board = governing.bodies()[Body.Kind.BOARD]
    seat = governing.seat(board, for_general_practitioner=True)
    doctor = factories.person()
    with pytest.raises(BusinessRuleError, match="réservé à un médecin généraliste"):
        governing.mandate(seat, doctor)
    doctor.specialties.add(Specialty.objects.get(code="SM26"))
    governing.mandate(seat, doctor)
    url = f"/admin/seat/edit/{governing.mandate(governing.seat(board, 'Siège 2')).seat_id}/"
    assert (
        "n’a pas cette spécialité"
        in director.post(url, edit_data(director, url, for_general_practitioner="on")).text
    )


def test_staff_record_network_through_which_member_joined(director):
    member = factories.member()
    director.post(f"/admin/membership/reseau/{member.pk}/", {"territorial_network": "Réseau du Gers"})
    assert Membership.objects.get().territorial_network == "Réseau du Gers"


def test_self_assessment_preselects_its_own_six_indicators(director):
    install_default_indicators()
    default_codes, self_assessment_codes = (
        {
            indicator.code
            for indicator in director.get(f"/admin/collection/new/{query}")
            .context["form"]
            .initial["indicators"]
        }
        for query in ("", "?autoevaluation=oui")
    )
    assert (len(self_assessment_codes), default_codes & self_assessment_codes) == (6, set())
