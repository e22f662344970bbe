"""Tests of the group pages of Mon espace, for members and meeting guests."""

import pytest
from django.utils import timezone

from association.groups.models import Invitee
from association.groups.services import meetings
from tests import factories
from tests.association.groups.doing import moved_back, planned, published
from tests.cms.backoffice.forms import shown

pytestmark = pytest.mark.django_db

ROOM = "/espace/groupes/sein/"


def meeting_url(meeting, suffix=""):
    return f"/espace/groupes/{meeting.group.slug}/reunions/{meeting.pk}/{suffix}"


def test_member_sees_their_groups_and_pending_answers(client, room):
    planned(room.group)
    factories.group_role(room.other, room.marc, "expert")
    client.force_login(room.marc.user)
    assert "Mes groupes" in shown(client.get("/espace/"))
    text = shown(client.get("/espace/groupes/"))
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


def test_home_page_shows_meeting_until_it_is_answered(client, room):
    meeting = planned(room.group)
    client.force_login(room.marc.user)
    text = shown(client.get("/espace/"))
    assert "Réunion de printemps – Sein" in text
    assert meeting_url(meeting) in text
    client.post(meeting_url(meeting, "repondre/"), {"answer": "no"})
    assert "Réunion de printemps" not in shown(client.get("/espace/"))


def test_menu_item_is_hidden_for_person_without_group(client, room):
    client.force_login(room.paul.user)
    assert "Mes groupes" not in client.get("/espace/").text
    assert "aucun groupe" in shown(client.get("/espace/groupes/"))


def test_member_can_view_group_page(client, room):
    planned(room.group)
    client.force_login(room.marc.user)
    text = shown(client.get(ROOM))
    for expected in ("Réunion de printemps", "Salle des Essais", "Dr Anne Martin", "Clinique des Essais"):
        assert expected in text, expected
    for hidden in ("anne@essais.invalid", "marc@essais.invalid", "Animer le groupe"):
        assert hidden not in text, hidden


def test_answer_is_recorded_in_one_click_and_can_be_changed(client, room):
    meeting = planned(room.group)
    client.force_login(room.marc.user)
    for answer, words in (("on_site", "je viens"), ("remote", "à distance"), ("no", "ne peux pas")):
        page = client.post(meeting_url(meeting, "repondre/"), {"answer": answer, "back": "room"}, follow=True)
        assert page.request["PATH_INFO"] == ROOM
        assert words in shown(page)
        assert Invitee.objects.get(meeting=meeting, person=room.marc).answer == answer


def test_answer_is_refused_once_meeting_has_started(client, room):
    meeting = moved_back(planned(room.group))
    client.force_login(room.marc.user)
    page = client.post(meeting_url(meeting, "repondre/"), {"answer": "on_site"}, follow=True)
    assert "déjà commencé" in shown(page)
    assert not Invitee.objects.get(meeting=meeting, person=room.marc).answer


def test_on_site_meeting_offers_no_remote_answer(client, room):
    meeting = planned(room.group, mode="on_site")
    client.force_login(room.marc.user)
    assert 'value="remote"' not in client.get(meeting_url(meeting)).text
    page = client.post(meeting_url(meeting, "repondre/"), {"answer": "remote"}, follow=True)
    assert "réponses proposées" in shown(page)


def test_minutes_are_downloaded_by_members_and_those_invited(client, room):
    meeting = planned(room.group)
    meetings.invite(meeting=meeting, person=room.paul)
    published(meeting)
    for person, status in ((room.marc, 200), (room.paul, 200), (room.lea, 404)):
        client.force_login(person.user)
        response = client.get(f"/espace/groupes/comptes-rendus/{meeting.pk}/")
        assert response.status_code == status, person
        if status == 200:
            assert response["Content-Disposition"].startswith("attachment")
            assert response["X-Content-Type-Options"] == "nosniff"
            assert response.getvalue().startswith(b"%PDF-")


def test_guest_sees_only_the_meeting_they_are_invited_to(client, room):
    meeting = planned(room.group)
    meetings.invite(meeting=meeting, person=room.paul)
    second = planned(room.group, days=30, title="Réunion d’été")
    client.force_login(room.paul.user)
    assert "Réunion de printemps" in shown(client.get("/espace/groupes/"))
    page = client.get(meeting_url(meeting))
    assert "Votre réponse est attendue" in shown(page)
    assert f'href="{ROOM}"' not in page.text
    for url in (ROOM, meeting_url(second), f"{ROOM}animer/"):
        assert client.get(url).status_code == 404, url
    assert client.post(meeting_url(second, "repondre/"), {"answer": "no"}).status_code == 404


def test_document_does_not_reveal_draft_meeting(client, room):
    draft = planned(room.group, convened=False)
    room.group.documents.create(title="Note", file="groups/note.pdf", meeting=draft)
    room.group.documents.create(title="Annexe", file="groups/annexe.pdf")
    client.force_login(room.marc.user)
    text = shown(client.get(ROOM))
    assert "Note" in text
    assert "réunion du" not in text
    meetings.convene(meeting=draft)
    assert "réunion du" in shown(client.get(ROOM))
    meetings.cancel(meeting=draft, reason="Grève")
    assert "réunion du" in shown(client.get(ROOM)), "those convened were told of it"


def test_cancelled_meeting_shows_reason_and_leaves_group_page(client, room):
    meeting = planned(room.group)
    meetings.cancel(meeting=meeting, reason="Salle inondée")
    client.force_login(room.marc.user)
    assert "Salle inondée" in shown(client.get(meeting_url(meeting)))
    assert "Réunion de printemps" not in shown(client.get(ROOM))


def test_account_without_person_is_redirected_home(client, room):
    meeting = planned(room.group)
    client.force_login(factories.UserFactory())
    for url in ("/espace/groupes/", ROOM, meeting_url(meeting), f"{ROOM}animer/"):
        assert client.get(url).url == "/espace/", url


def test_page_query_counts_are_bounded(client, room, django_assert_max_num_queries):
    today = timezone.localdate()
    for rank in range(20):
        group = factories.working_group()
        factories.group_role(group, room.marc)
        planned(group, days=rank + 2)
        group.actions.create(text=f"Relire {rank}", owner=room.marc, due_on=today)
        colleague = factories.person()
        factories.affiliation(colleague, room.hospital)
        factories.group_role(room.group, colleague, "expert")
        room.group.actions.create(text=f"Écrire {rank}", owner=colleague, due_on=today)
        room.group.documents.create(title=f"Note {rank}", file="groups/note.pdf")
        room.group.deliverables.create(title=f"Livrable {rank}")
        moved_back(planned(room.group, days=rank + 1), 40)
    room.group.meetings.update(state="held")
    meeting = planned(room.group)
    meeting.documents.create(group=room.group, title="Note", file="groups/note.pdf")
    client.force_login(room.marc.user)
    client.get("/espace/")
    with django_assert_max_num_queries(23):
        client.get("/espace/")
    with django_assert_max_num_queries(20):
        client.get("/espace/groupes/")
    with django_assert_max_num_queries(26):
        client.get(ROOM)
    with django_assert_max_num_queries(20):
        client.get(meeting_url(meeting))
