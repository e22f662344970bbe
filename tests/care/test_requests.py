"""Tracking of members' requests, in the member area and the back office."""

import pytest

from care.coverage.documents import open_needs
from care.models import DirectoryContact, RegionalNeed
from cms.backoffice.roles import Role
from cms.mail.models import Message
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


def get_answer_notifications():
    return list(
        Message.objects.filter(kind="care.need_answered").order_by("pk").values_list("address", flat=True)
    )


def test_answer_notifies_requester_once_or_facility_if_they_left(asking, staff_client):
    need = asking("rcp")
    manager_client = staff_client(Role.DIRECTORY_MANAGER)
    url = f"/admin/regionalneed/repondre/{need.pk}/"
    assert not open_needs().exists()
    for _ in range(2):
        manager_client.post(url, {"state": "en-cours", "outcome": "Un cahier des charges suit."})
    DirectoryContact.objects.all().delete()
    manager_client.post(url, {"state": "aboutie", "outcome": "Elle est créée."})
    assert get_answer_notifications() == [need.requested_by.email, "accueil@hopital.invalid"]
    assert RegionalNeed.objects.get().closed_on


def test_member_can_withdraw_only_own_request(asking, client):
    other = RegionalNeed.objects.create(
        topic="dcc", title="Ailleurs", organisation=care_factories.create_facility()
    )
    assert client.post(OURS, {"retirer": other.pk}).status_code == 404
    assert "Retirée" in client.post(OURS, {"retirer": asking("lieu").pk}, follow=True).text


def test_missing_recommendation_is_sent_to_inca_once(asking, staff_client):
    need = asking("national")
    manager_client = staff_client(Role.DIRECTORY_MANAGER)
    for _ in range(2):
        manager_client.post(f"/admin/regionalneed/transmettre/{need.pk}/", {"to": "inca@x.invalid"})
    assert "Hôpital des Essais" in Message.objects.get(address="inca@x.invalid").html


def test_board_coordinator_sees_only_own_requests_for_the_facility(asking, client):
    """A 3C's secretary can name herself coordinator, so that role must not expose the facility's requests."""
    facility_need = asking("visio")
    coordinator = factories.create_person(user=factories.UserFactory())
    board = care_factories.create_board(organisation=facility_need.organisation)
    type(board).objects.update(coordinator=coordinator)
    client.force_login(coordinator.user)
    assert list(client.get(OURS).context["needs"]) == []
    assert client.post(OURS, {"retirer": facility_need.pk}).status_code == 404
    own_need = asking("appui")
    assert list(client.get(OURS).context["needs"]) == [own_need]
    type(board).objects.update(validated_on=None)
    assert client.get(OURS).status_code == 404
