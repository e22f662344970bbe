"""Tests of a group's action items."""

import pytest
from django.urls import reverse

from association.groups.models import Action
from association.groups.services import actions, groups
from cms.core.errors import BusinessRuleError
from tests.association.groups.helpers import in_days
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


def test_action_without_owner_or_date_is_finished_with_its_link(client, lead_client, workspace):
    data = {"text": "Référentiel sein", "kind": "guideline"}
    assert "sans échéance" in get_html(client.post(f"{SCREEN}actions/", data, follow=True))
    action = Action.objects.get()
    url = f"{SCREEN}actions/{action.pk}/modifier/"
    assert "Référentiel sein" in get_html(client.get(url))
    assert "dans le futur" in get_html(client.post(url, data | {"done_on": in_days(1)}))
    link = "https://exemple.invalid/referentiel"
    client.post(url, data | {"done_on": in_days(-1), "link": link, "is_public": "on"})
    action.refresh_from_db()
    assert (action.done_on, action.link, action.is_public) == (in_days(-1), link, True)
    client.force_login(workspace.marc.user)
    assert link in client.get(ROOM).text


def test_staff_add_and_change_action(backoffice_client, workspace):
    url = reverse("group:action", args=[workspace.group.pk])
    page = backoffice_client.post(url, {"text": "Enquête"}, follow=True)
    edit_url = f"{url}?action={Action.objects.get().pk}"
    assert edit_url in page.text
    assert 'value="Enquête"' in backoffice_client.get(edit_url).text
    backoffice_client.post(edit_url, {"text": "Enquête", "owner": workspace.marc.pk})
    assert Action.objects.get().owner == workspace.marc
