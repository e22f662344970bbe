"""Tests of a group's action items and deliverables."""

import pytest

from association.groups.models import Action, Deliverable
from association.groups.services import actions, deliverables, groups
from cms.core.errors import BusinessRuleError
from tests.association.groups.doing import in_days, planned
from tests.cms.backoffice.forms import shown
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

ROOM = "/espace/groupes/sein/"
SCREEN = "/espace/groupes/sein/animer/"


@shared_fixture
def action(room):
    return actions.add_action(
        group=room.group, text="Relire le référentiel", owner=room.marc, due_on=in_days(5)
    )


def test_lead_assigns_action_and_member_completes_it(client, lead, room):
    data = {"text": "Relire le référentiel", "owner": room.marc.pk, "due_on": in_days(5)}
    assert "L’action est enregistrée" in shown(client.post(f"{SCREEN}actions/", data, follow=True))
    client.force_login(room.marc.user)
    assert "Relire le référentiel" in shown(client.get("/espace/"))
    assert "Marquer comme terminée" in shown(client.get(ROOM))
    action = Action.objects.get()
    page = client.post(f"/espace/groupes/actions/{action.pk}/faite/", follow=True)
    assert "marquée comme terminée" in shown(page)
    action.refresh_from_db()
    assert action.done_on == in_days(0)
    assert "Relire le référentiel" not in shown(client.get("/espace/"))
    client.force_login(room.anne.user)
    assert "terminée le" in shown(client.get(SCREEN, {"onglet": "action"}))


def test_action_is_assigned_to_current_members_only(lead, room):
    page = lead.post(f"{SCREEN}actions/", {"text": "Relire", "owner": room.paul.pk, "due_on": in_days(5)})
    assert "Le formulaire n’a pas été enregistré" in shown(page)
    with pytest.raises(BusinessRuleError, match="pas membre"):
        actions.add_action(group=room.group, text="Relire", owner=room.paul, due_on=in_days(1))
    assert "Paul" not in shown(lead.get(SCREEN, {"onglet": "action"})), (
        "the list of owners is the group's members"
    )
    assert not Action.objects.exists()


def test_past_due_date_or_meeting_of_another_group_is_refused(lead, room):
    data = {"text": "Relire", "owner": room.marc.pk, "due_on": in_days(-1)}
    text = shown(lead.post(f"{SCREEN}actions/", data))
    assert "déjà passée" in text
    assert "Relire" in text, "what was typed is still there"
    with pytest.raises(BusinessRuleError, match="appartient à un autre groupe"):
        actions.add_action(
            group=room.group, text="x", owner=room.marc, due_on=in_days(1), meeting=planned(room.other)
        )


def test_overdue_action_is_flagged_to_its_owner(client, room, action):
    Action.objects.update(due_on=in_days(-1))
    client.force_login(room.marc.user)
    assert "espace-card--urgent" in client.get("/espace/").text
    assert "en retard" in shown(client.get(ROOM))


def test_member_cannot_complete_action_of_another(client, room, action):
    for person in (room.anne, room.lea, room.paul):
        client.force_login(person.user)
        assert client.post(f"/espace/groupes/actions/{action.pk}/faite/").status_code == 404, person
    action.refresh_from_db()
    assert action.done_on is None


@pytest.mark.parametrize(
    ("slug", "message"), [("faite", "marquée comme terminée"), ("abandonner", "abandonnée")]
)
def test_lead_completes_or_drops_member_action_only_once(lead, action, slug, message):
    url = f"{SCREEN}actions/{action.pk}/{slug}/"
    assert message in shown(lead.post(url, follow=True))
    assert "déjà terminée" in shown(lead.post(url, follow=True)) or slug == "abandonner"
    with pytest.raises(BusinessRuleError, match="déjà terminée|abandonnée depuis"):
        actions.finish_action(action=action)


def test_suspended_group_actions_are_read_only(client, room, action):
    groups.suspend(group=room.group, on=in_days(0))
    client.force_login(room.marc.user)
    assert "Marquer comme terminée" not in shown(client.get(ROOM))
    page = client.post(f"/espace/groupes/actions/{action.pk}/faite/", follow=True)
    assert "suspendu" in shown(page)
    for service in (actions.finish_action, actions.drop_action):
        with pytest.raises(BusinessRuleError, match="suspendu"):
            service(action=action)


def test_deliverable_is_created_then_marked_as_delivered(client, lead, room):
    data = {"title": "Référentiel sein", "kind": "guideline", "due_on": in_days(30)}
    client.post(f"{SCREEN}livrables/", data)
    deliverable = Deliverable.objects.get()
    url = f"{SCREEN}livrables/{deliverable.pk}/livrer/"
    assert "Référentiel sein" in shown(client.get(url))
    future_date_response = client.post(url, {"on": in_days(1)})
    assert "dans le futur" in shown(future_date_response)
    link = "https://exemple.invalid/referentiel"
    page = client.post(url, {"on": in_days(0), "link": link, "is_public": "on"}, follow=True)
    assert "marqué comme livré" in shown(page)
    deliverable.refresh_from_db()
    assert (deliverable.delivered_on, deliverable.link, deliverable.is_public) == (in_days(0), link, True)
    with pytest.raises(BusinessRuleError, match="déjà livré"):
        deliverables.deliver(deliverable=deliverable, on=in_days(0))
    client.force_login(room.marc.user)
    assert link in client.get(ROOM).text
