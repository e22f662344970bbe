"""Tests of a group's action items and deliverables."""

import pytest

from association.groups.models import Action, Deliverable
from association.groups.services import actions, deliverables, groups
from cms.core.errors import BusinessRuleError
from tests.association.groups.helpers import create_planned_meeting, in_days
from tests.cms.backoffice.helpers import get_html
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

ROOM = "/espace/groupes/sein/"
SCREEN = "/espace/groupes/sein/animer/"


@shared_fixture
def action(workspace):
    return actions.add_action(
        group=workspace.group, text="Relire le référentiel", owner=workspace.marc, due_on=in_days(5)
    )


def test_lead_assigns_action_and_member_completes_it(client, lead_client, workspace):
    data = {"text": "Relire le référentiel", "owner": workspace.marc.pk, "due_on": in_days(5)}
    assert "L’action est enregistrée" in get_html(client.post(f"{SCREEN}actions/", data, follow=True))
    client.force_login(workspace.marc.user)
    assert "Relire le référentiel" in get_html(client.get("/espace/"))
    assert "Marquer comme terminée" in get_html(client.get(ROOM))
    action = Action.objects.get()
    page = client.post(f"/espace/groupes/actions/{action.pk}/faite/", follow=True)
    assert "marquée comme terminée" in get_html(page)
    action.refresh_from_db()
    assert action.done_on == in_days(0)
    assert "Relire le référentiel" not in get_html(client.get("/espace/"))
    client.force_login(workspace.anne.user)
    assert "terminée le" in get_html(client.get(SCREEN, {"onglet": "action"}))


def test_action_is_assigned_to_current_members_only(lead_client, workspace):
    page = lead_client.post(
        f"{SCREEN}actions/", {"text": "Relire", "owner": workspace.paul.pk, "due_on": in_days(5)}
    )
    assert "Le formulaire n’a pas été enregistré" in get_html(page)
    with pytest.raises(BusinessRuleError, match="pas membre"):
        actions.add_action(group=workspace.group, text="Relire", owner=workspace.paul, due_on=in_days(1))
    assert "Paul" not in get_html(lead_client.get(SCREEN, {"onglet": "action"})), (
        "the list of owners is the group's members"
    )
    assert not Action.objects.exists()


def test_past_due_date_or_meeting_of_another_group_is_refused(lead_client, workspace):
    data = {"text": "Relire", "owner": workspace.marc.pk, "due_on": in_days(-1)}
    text = get_html(lead_client.post(f"{SCREEN}actions/", data))
    assert "déjà passée" in text
    assert "Relire" in text, "what was typed is still there"
    with pytest.raises(BusinessRuleError, match="appartient à un autre groupe"):
        actions.add_action(
            group=workspace.group,
            text="x",
            owner=workspace.marc,
            due_on=in_days(1),
            meeting=create_planned_meeting(workspace.other),
        )


def test_overdue_action_is_flagged_to_its_owner(client, workspace, action):
    Action.objects.update(due_on=in_days(-1))
    client.force_login(workspace.marc.user)
    assert "espace-card--urgent" in client.get("/espace/").text
    assert "en retard" in get_html(client.get(ROOM))


def test_member_cannot_complete_action_of_another(client, workspace, action):
    for person in (workspace.anne, workspace.lea, workspace.paul):
        client.force_login(person.user)
        assert client.post(f"/espace/groupes/actions/{action.pk}/faite/").status_code == 404, person
    action.refresh_from_db()
    assert action.done_on is None


@pytest.mark.parametrize(
    ("slug", "message"), [("faite", "marquée comme terminée"), ("abandonner", "abandonnée")]
)
def test_lead_completes_or_drops_member_action_only_once(lead_client, action, slug, message):
    url = f"{SCREEN}actions/{action.pk}/{slug}/"
    assert message in get_html(lead_client.post(url, follow=True))
    assert "déjà terminée" in get_html(lead_client.post(url, follow=True)) or slug == "abandonner"
    with pytest.raises(BusinessRuleError, match="déjà terminée|abandonnée depuis"):
        actions.finish_action(action=action)


def test_suspended_group_actions_are_read_only(client, workspace, action):
    groups.suspend(group=workspace.group, on=in_days(0))
    client.force_login(workspace.marc.user)
    assert "Marquer comme terminée" not in get_html(client.get(ROOM))
    page = client.post(f"/espace/groupes/actions/{action.pk}/faite/", follow=True)
    assert "suspendu" in get_html(page)
    for service in (actions.finish_action, actions.drop_action):
        with pytest.raises(BusinessRuleError, match="suspendu"):
            service(action=action)


def test_deliverable_is_created_then_marked_as_delivered(client, lead_client, workspace):
    data = {"title": "Référentiel sein", "kind": "guideline", "due_on": in_days(30)}
    client.post(f"{SCREEN}livrables/", data)
    deliverable = Deliverable.objects.get()
    url = f"{SCREEN}livrables/{deliverable.pk}/livrer/"
    assert "Référentiel sein" in get_html(client.get(url))
    future_date_response = client.post(url, {"on": in_days(1)})
    assert "dans le futur" in get_html(future_date_response)
    link = "https://exemple.invalid/referentiel"
    page = client.post(url, {"on": in_days(0), "link": link, "is_public": "on"}, follow=True)
    assert "marqué comme livré" in get_html(page)
    deliverable.refresh_from_db()
    assert (deliverable.delivered_on, deliverable.link, deliverable.is_public) == (in_days(0), link, True)
    with pytest.raises(BusinessRuleError, match="déjà livré"):
        deliverables.deliver(deliverable=deliverable, on=in_days(0))
    client.force_login(workspace.marc.user)
    assert link in client.get(ROOM).text
