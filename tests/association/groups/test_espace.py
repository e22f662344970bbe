"""Tests of the group pages of Mon espace, for members and meeting guests."""

import pytest
from django.utils import timezone

from association.groups.models import Invitee
from association.groups.services import meetings
from tests import factories
from tests.association.groups.factories import create_invitee, create_meeting
from tests.association.groups.helpers import (
    create_planned_meeting,
    in_days,
    move_to_past,
    publish_meeting_minutes,
)
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db

ROOM = "/espace/groupes/sein/"


def meeting_url(meeting, suffix=""):
    return f"/espace/groupes/{meeting.group.slug}/reunions/{meeting.pk}/{suffix}"


def test_member_sees_their_groups_and_pending_answers(client, workspace):
    create_planned_meeting(workspace.group)
    factories.create_group_role(workspace.other, workspace.marc, "expert")
    client.force_login(workspace.marc.user)
    assert "Mes groupes" in get_html(client.get("/espace/"))
    text = get_html(client.get("/espace/groupes/"))
    for expected in (
        "Sein",
        "Poumon",
        "Membre",
        "Expert",
        "Réunion de printemps",
        "Votre réponse est attendue",
    ):
        assert expected in text, expected
    assert "Animer le groupe" not in text


def test_member_can_view_group_page(client, workspace):
    create_planned_meeting(workspace.group)
    client.force_login(workspace.marc.user)
    text = get_html(client.get(ROOM))
    for expected in ("Réunion de printemps", "Salle des Essais", "Dr Anne Martin", "Clinique des Essais"):
        assert expected in text, expected
    for hidden in ("anne@essais.invalid", "marc@essais.invalid", "Animer le groupe"):
        assert hidden not in text, hidden


def test_answer_is_recorded_in_one_click_and_can_be_changed(client, workspace):
    meeting = create_planned_meeting(workspace.group)
    client.force_login(workspace.marc.user)
    for answer, words in (("on_site", "je viens"), ("remote", "à distance"), ("no", "ne peux pas")):
        page = client.post(meeting_url(meeting, "repondre/"), {"answer": answer, "back": "room"}, follow=True)
        assert page.request["PATH_INFO"] == ROOM
        assert words in get_html(page)
        assert Invitee.objects.get(meeting=meeting, person=workspace.marc).answer == answer


def test_answer_is_refused_once_meeting_has_started(client, workspace):
    meeting = move_to_past(create_planned_meeting(workspace.group))
    client.force_login(workspace.marc.user)
    page = client.post(meeting_url(meeting, "repondre/"), {"answer": "on_site"}, follow=True)
    assert "déjà commencé" in get_html(page)
    assert not Invitee.objects.get(meeting=meeting, person=workspace.marc).answer


def test_minutes_are_downloaded_by_members_and_those_invited(client, workspace):
    meeting = create_planned_meeting(workspace.group)
    meetings.invite(meeting=meeting, person=workspace.paul)
    publish_meeting_minutes(meeting)
    for person, status in ((workspace.marc, 200), (workspace.paul, 200), (workspace.lea, 404)):
        client.force_login(person.user)
        response = client.get(f"/espace/groupes/comptes-rendus/{meeting.pk}/")
        assert response.status_code == status, person
        if status == 200:
            assert response["Content-Disposition"].startswith("attachment")
            assert response["X-Content-Type-Options"] == "nosniff"
            assert response.getvalue().startswith(b"%PDF-")


def test_guest_sees_only_the_meeting_they_are_invited_to(client, workspace):
    meeting = create_planned_meeting(workspace.group)
    meetings.invite(meeting=meeting, person=workspace.paul)
    second = create_planned_meeting(workspace.group, days=30, title="Réunion d’été")
    client.force_login(workspace.paul.user)
    assert "Réunion de printemps" in get_html(client.get("/espace/groupes/"))
    page = client.get(meeting_url(meeting))
    assert "Votre réponse est attendue" in get_html(page)
    assert f'href="{ROOM}"' not in page.text
    for url in (ROOM, meeting_url(second), f"{ROOM}animer/"):
        assert client.get(url).status_code == 404, url
    assert client.post(meeting_url(second, "repondre/"), {"answer": "no"}).status_code == 404


def test_document_does_not_reveal_draft_meeting(client, workspace):
    draft = create_planned_meeting(workspace.group, convened=False)
    workspace.group.documents.create(title="Note", file="groups/note.pdf", meeting=draft)
    workspace.group.documents.create(title="Annexe", file="groups/annexe.pdf")
    client.force_login(workspace.marc.user)
    text = get_html(client.get(ROOM))
    assert "Note" in text
    assert "réunion du" not in text
    meetings.convene(meeting=draft)
    assert "réunion du" in get_html(client.get(ROOM))
    meetings.cancel(meeting=draft, reason="Grève")
    assert "réunion du" in get_html(client.get(ROOM)), "those convened were told of it"


def test_page_query_counts_are_bounded(client, workspace, django_assert_max_num_queries):
    today = timezone.localdate()
    for rank in range(10):
        group = factories.create_working_group()
        factories.create_group_role(group, workspace.marc)
        create_invitee(create_meeting(group, in_days(rank + 2), "convened"), workspace.marc)
        group.actions.create(text=f"Relire {rank}", owner=workspace.marc, due_on=today)
        colleague = factories.create_person()
        factories.create_affiliation(colleague, workspace.hospital)
        factories.create_group_role(workspace.group, colleague, "expert")
        workspace.group.actions.create(text=f"Écrire {rank}", owner=colleague, due_on=today)
        workspace.group.documents.create(title=f"Note {rank}", file="groups/note.pdf")
        workspace.group.actions.create(done_on=today, text=f"Livrable {rank}")
        create_invitee(create_meeting(workspace.group, in_days(rank - 40)), workspace.marc)
    meeting = create_planned_meeting(workspace.group)
    meeting.documents.create(group=workspace.group, title="Note", file="groups/note.pdf")
    client.force_login(workspace.marc.user)
    client.get("/espace/")
    with django_assert_max_num_queries(23):
        client.get("/espace/")
    with django_assert_max_num_queries(20):
        client.get("/espace/groupes/")
    with django_assert_max_num_queries(26):
        client.get(ROOM)
    with django_assert_max_num_queries(20):
        client.get(meeting_url(meeting))
