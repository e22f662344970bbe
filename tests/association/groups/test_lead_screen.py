"""Tests of the lead's screen: its actions and its restriction to the lead's own group."""

import re
from datetime import timedelta

import pytest
from django.contrib.messages import get_messages
from django.utils import timezone

from association.groups.espace.lead import TABS
from association.groups.models import GroupMeeting
from association.groups.services import groups, meetings
from cms.mail.models import Message
from tests import factories
from tests.association.groups.factories import create_meeting
from tests.association.groups.helpers import (
    create_planned_meeting,
    get_group_emails,
    in_days,
    move_to_past,
    publish_meeting_minutes,
)
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db

SCREEN = "/espace/groupes/sein/animer/"


def typed(**changes):
    day = timezone.localdate() + timedelta(days=10)
    return {
        "title": "Réunion de printemps", "on": day, "begins": "14:30", "ends": "16:30", "mode": "mixed",
        "place": "Salle des Essais", "link": "https://visio.exemple.invalid/sein", "agenda": "Accueil\nBilan",
    } | changes  # fmt: skip


def post_action(client, meeting, name, follow=True, **data):
    return client.post(f"{SCREEN}reunions/{meeting.pk}/{name}/", data, follow=follow)


def test_lead_drafts_previews_recipients_and_convenes(lead_client, workspace):
    factories.create_group_role(
        workspace.group, factories.create_person(first_name="Sans", last_name="Adresse")
    )
    page = lead_client.post(f"{SCREEN}reunions/", typed(), follow=True)
    text = get_html(page)
    for expected in (
        "en préparation", "Salle des Essais", "14:30", "Envoi de 2 e-mails", "Marc Petit",
        "à prévenir autrement", "Sans Adresse",
    ):  # fmt: skip
        assert expected in text, expected
    assert workspace.marc.preferred_email not in text
    assert not Message.objects.exists(), "nobody is written to before the convocation"
    meeting = GroupMeeting.objects.get()
    text = get_html(post_action(lead_client, meeting, "convoquer"))
    assert "La réunion est convoquée. 2 e-mails non envoyés" in text
    assert "3 sans réponse" in text
    assert len(get_group_emails(workspace.marc)) == 1


def test_lead_group_emails_are_rate_limited(lead_client, workspace, set_rate_limit):
    set_rate_limit("group_mailing", "1/d/user")
    first, second = (create_planned_meeting(workspace.group, convened=False) for _ in range(2))
    assert [post_action(lead_client, draft, "convoquer").status_code for draft in (first, second)] == [
        200,
        429,
    ]
    assert post_action(lead_client, first, "relancer").status_code == 429
    assert "La réunion est annulée" in get_html(post_action(lead_client, first, "annuler", reason="Grève"))


def test_lead_is_offered_the_minutes_and_asked_to_correct_outdated_ones(lead_client, workspace):
    meeting = publish_meeting_minutes(create_planned_meeting(workspace.group))
    page = post_action(lead_client, meeting, "decisions", summary="Tout fut dit.")
    assert f"/espace/groupes/comptes-rendus/{meeting.pk}/" in page.text
    assert "publiez une version corrigée" in page.text


def test_form_of_a_meeting_cancelled_meanwhile_is_not_offered_for_another(lead_client, workspace):
    cancelled, _ = (create_planned_meeting(workspace.group, days=days) for days in (5, 9))
    meetings.cancel(meeting=cancelled, reason="Grève")
    page = post_action(lead_client, cancelled, "modifier", **typed())
    assert "Cette réunion est annulée" in page.text
    assert not page.context["forms"]["change"].is_bound


def test_query_parameter_selects_meeting_of_own_group_only(lead_client, workspace):
    create_meeting(workspace.group, in_days(5), "convened", title="La plus proche")
    later_meeting = create_meeting(workspace.group, in_days(50), "convened")
    assert lead_client.get(SCREEN, {"reunion": later_meeting.pk}).context["desk"].next == later_meeting
    for invalid_id in (create_meeting(workspace.other, in_days(3), "convened").pk, "9" * 30):
        assert lead_client.get(SCREEN, {"reunion": invalid_id}).context["desk"].next.title == "La plus proche"


#: The URLs of the lead's actions that do not target an existing object.
BEGINNINGS = ("documents/", "actions/", "membres/", "reunions/")


def get_lead_action_requests(group, member):
    """Return the (method, URL) of every action of the lead's screen on a group's objects."""
    meeting = create_meeting(group, in_days(10), "convened")
    action = group.actions.create(text="x", owner=member.person, due_on=timezone.localdate())
    document = group.documents.create(title="x", file="groups/x.pdf")
    yield "get", f"membres/{member.pk}/fin/"
    yield "get", f"actions/{action.pk}/modifier/"
    yield "post", f"documents/{document.pk}/retirer/"
    yield "post", f"actions/{action.pk}/faite/"
    yield "post", f"actions/{action.pk}/abandonner/"
    yield "post", f"actions/{action.pk}/modifier/"
    yield "post", f"membres/{member.pk}/fin/"
    for name in ("modifier", "convoquer", "inviter", "retirer", "relancer", "annuler", "presence",
                 "decisions", "compte-rendu", "reponses"):  # fmt: skip
        yield "post", f"reunions/{meeting.pk}/{name}/"


def test_member_cannot_access_lead_screen_and_actions(client, workspace):
    requests = [
        ("get", ""),
        *(("post", url) for url in BEGINNINGS),
        *get_lead_action_requests(workspace.group, workspace.member),
    ]
    client.force_login(workspace.marc.user)
    for method, url in requests:
        assert getattr(client, method)(SCREEN + url).status_code == 404, url


def test_objects_of_another_group_are_not_found(lead_client, workspace):
    for method, url in get_lead_action_requests(
        workspace.other, factories.create_group_role(workspace.other)
    ):
        assert getattr(lead_client, method)(SCREEN + url, typed()).status_code == 404, url


def test_a_suspended_group_is_read_only(lead_client, workspace):
    post_urls = [
        *BEGINNINGS,
        *(
            url
            for method, url in get_lead_action_requests(workspace.group, workspace.member)
            if method == "post"
        ),
    ]
    groups.suspend(group=workspace.group, on=timezone.localdate())
    text = get_html(lead_client.get(SCREEN))
    assert "suspendu" in text
    assert 'method="post"' not in text.split("<main", 1)[-1].split("</main>")[0].replace("data-", "")

    def saved_state():
        return [
            list(rows.values())
            for rows in (workspace.group.meetings, workspace.group.actions, workspace.group.roles)
        ]

    before = saved_state()
    for url in post_urls:
        response = lead_client.post(SCREEN + url, typed())
        assert "suspendu" in str([*get_messages(response.wsgi_request)][-1]), url
        lead_client.cookies.pop("messages", None)
    assert saved_state() == before


def test_screen_query_count_is_bounded(lead_client, workspace, django_assert_max_num_queries):
    for rank in range(10):
        colleague = factories.create_person()
        factories.create_affiliation(colleague, workspace.hospital)
        factories.create_group_role(workspace.group, colleague, "expert")
        workspace.group.actions.create(text=f"Écrire {rank}", owner=colleague, due_on=timezone.localdate())
        workspace.group.documents.create(title=f"Note {rank}", file="groups/note.pdf")
        workspace.group.actions.create(done_on=timezone.localdate(), text=f"Livrable {rank}")
        create_meeting(workspace.group, in_days(100 + rank), "draft")
    last = move_to_past(create_planned_meeting(workspace.group))
    for rank in range(10):
        last.decisions.create(text=f"Décision {rank}", order=rank)
    draft = create_planned_meeting(workspace.group, days=3, convened=False)
    convened = create_planned_meeting(workspace.group, days=2)
    lead_client.get(SCREEN)
    for meeting, tab in ((draft, "prochaine"), *((convened, tab) for tab in TABS)):
        with django_assert_max_num_queries(48):
            lead_client.get(SCREEN, {"reunion": meeting.pk, "onglet": tab})


def test_lead_sees_the_attendance_of_their_group_by_person_and_year(workspace, lead_client):
    year = timezone.localdate().year - 1
    for group, past, presence in (
        (workspace.group, year, "remote"),
        (workspace.group, year, "on_site"),
        (workspace.group, year - 1, "excused"),
        (workspace.other, year, "absent"),
    ):
        start = timezone.now().replace(year=past, month=6, day=1)
        meeting = group.meetings.create(state="held", starts_at=start, ends_at=start + timedelta(hours=1))
        meeting.invitees.create(person=workspace.marc, role="member", presence=presence)

    def get_cells(**query):
        return re.findall(
            r'<td class="number">(\d+)', lead_client.get(SCREEN, {"onglet": "participation"} | query).text
        )

    assert get_cells() == ["2", "0", "0"]
    assert get_cells(annee=year - 1) == ["0", "1", "0"]
    assert get_cells(annee="x") == []


def test_lead_announces_a_new_agenda_only_by_ticking_the_box(lead_client, workspace, set_rate_limit):
    set_rate_limit("group_mailing", "1/d/user")
    lead_client.post(f"{SCREEN}reunions/", typed())
    meeting = GroupMeeting.objects.get()
    meetings.convene(meeting=meeting)
    page = post_action(lead_client, meeting, "modifier", **typed(agenda="Bilan."))
    assert "Prévenir les invités" in page.text
    assert page.context["forms"]["document"]["meeting"].value() == meeting.pk
    post_action(lead_client, meeting, "modifier", **typed(agenda="Budget", notify="on"))
    assert "nombre maximal" in post_action(lead_client, meeting, "modifier", **typed(notify="on")).text
    (email,) = get_group_emails(workspace.marc, "meeting_changed")
    assert "Budget" in email.text


def test_draft_asks_for_its_place_and_a_new_link_allows_remote_answers(lead_client):
    page = lead_client.post(f"{SCREEN}reunions/", typed(mode="on_site", place="", link=""), follow=True)
    assert "Indiquez le lieu" in page.text
    assert re.search(r'id="modifier"\s+open', page.text)
    post_action(lead_client, GroupMeeting.objects.get(), "modifier", **typed(mode="on_site"))
    assert GroupMeeting.objects.get().mode == "mixed"


def test_meeting_entered_in_the_past_is_shown_and_can_be_moved(lead_client, workspace):
    create_planned_meeting(workspace.group, convened=False)
    page = lead_client.post(f"{SCREEN}reunions/", typed(on=in_days(-1)), follow=True)
    meeting = GroupMeeting.objects.latest("pk")
    for expected in ("est passée", f"/{meeting.pk}/modifier/", f"/{meeting.pk}/annuler/"):
        assert expected in page.text
    page = post_action(lead_client, meeting, "modifier", **typed(on=in_days(30)))
    assert f"/{meeting.pk}/convoquer/" in page.text


def test_email_about_a_move_names_both_days(lead_client, workspace):
    meeting = create_planned_meeting(workspace.group)
    post_action(lead_client, meeting, "modifier", **typed(on=in_days(17)))
    (email,) = get_group_emails(workspace.marc, "meeting_changed")
    assert re.search(rf"réunion du {meeting.day.day}\D+ déplacée au {in_days(17).day}", email.subject)
    assert re.search(r"La «\sRéunion de printemps", email.text)
