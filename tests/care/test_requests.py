"""Tracking of members' requests, in the member area and the back office."""

import pytest

from care.models import RegionalNeed
from tests import factories
from tests.care import factories as care_factories

OURS = "/espace/besoins/"


@pytest.fixture
def asking(site, client):
    """Sign the client in as a facility's contact, and return a function that submits a need on a topic."""
    hospital = care_factories.create_facility("Hôpital des Essais", email="accueil@hopital.invalid")
    client.force_login(care_factories.create_secretary(hospital))

    def ask(topic):
        client.post(OURS, {"organisation": hospital.pk, "topic": topic, "title": "Un besoin"})
        return RegionalNeed.objects.get(topic=topic)

    return ask


def test_member_can_withdraw_only_own_request(asking, client):
    other = RegionalNeed.objects.create(
        topic="dcc", title="Ailleurs", organisation=care_factories.create_facility()
    )
    assert client.post(OURS, {"retirer": other.pk}).status_code == 404
    assert "Retirée" in client.post(OURS, {"retirer": asking("lieu").pk}, follow=True).text


def test_board_coordinator_sees_only_own_requests_for_the_facility(asking, client):
    """A 3C's secretary can name herself coordinator, so that role must not expose the facility's requests."""
    facility_need = asking("visio")
    coordinator = factories.create_person(user=factories.UserFactory())
    board = care_factories.create_entry(organisation=facility_need.organisation)
    type(board).objects.update(coordinator=coordinator)
    client.force_login(coordinator.user)
    assert list(client.get(OURS).context["needs"]) == []
    assert client.post(OURS, {"retirer": facility_need.pk}).status_code == 404
    own_need = asking("appui")
    assert list(client.get(OURS).context["needs"]) == [own_need]
    type(board).objects.update(validated_on=None)
    assert client.get(OURS).status_code == 404
