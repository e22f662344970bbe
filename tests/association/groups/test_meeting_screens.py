"""Tests of the back-office screens that prepare, convene and close group meetings."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from association.groups.backoffice.meeting_actions import MEETING_ACTION_VIEWS
from association.groups.models import GroupMeeting
from association.groups.services import decisions
from association.groups.services.minutes import publish_minutes
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests import factories
from tests.association.groups.helpers import (
    create_convened_meeting,
    create_held_meeting,
    mark_all_attended,
    move_to_past,
)
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db


def action_url(meeting, slug):
    return reverse(f"groupmeeting:{slug}", args=[meeting.pk])


def detail_page(client, meeting):
    return get_html(client.get(reverse("groupmeeting:inspect", args=[meeting.pk])))


def test_convene_page_previews_recipients_and_sends_only_once(backoffice_client):
    group = factories.create_working_group(name="Sein")
    factories.create_group_role(
        group, factories.create_person(last_name="Durand", email="durand@chu.invalid")
    )
    factories.create_group_role(group, factories.create_person(last_name="Petit", phone="05 61 00 00 00"))
    meeting = factories.create_group_meeting(group)
    page = get_html(backoffice_client.get(action_url(meeting, "convoquer")))
    assert "Envoi d’un e-mail (vers la boîte locale)" in page
    assert "durand@chu.invalid" in page
    assert "Sans adresse e-mail, à prévenir autrement (1)" in page
    assert "Dominique Petit" in page
    assert "05 61 00 00 00" in page
    assert not Message.objects.exists()
    first_result = get_html(backoffice_client.post(action_url(meeting, "convoquer"), follow=True))
    assert "la réunion est convoquée" in first_result
    assert "à prévenir autrement : Dominique Petit" in first_result
    assert Message.objects.count() == 1
    second_result = get_html(backoffice_client.post(action_url(meeting, "convoquer"), follow=True))
    assert "Cette réunion est convoquée" in second_result
    assert Message.objects.count() == 1


def test_staff_invite_guest_send_reminder_and_cancel_meeting(backoffice_client):
    meeting = create_convened_meeting("Durand")
    guest = factories.create_person(last_name="Passant", email="passant@chu.invalid")
    backoffice_client.post(action_url(meeting, "inviter"), {"person": guest.pk})
    assert Message.objects.filter(address="passant@chu.invalid").count() == 1
    page = get_html(backoffice_client.get(action_url(meeting, "relancer")))
    assert "Envoi de 2 e-mails (vers la boîte locale)" in page
    assert "passant@chu.invalid" in page
    backoffice_client.post(action_url(meeting, "relancer"))
    assert Message.objects.filter(kind="groups.meeting_reminder").count() == 2
    page = get_html(backoffice_client.get(action_url(meeting, "relancer")))
    assert (
        "Vous pourrez en envoyer une autre demain" in page and 'type="submit"' not in page.split("<main")[1]
    )
    assert "Champ requis" in get_html(backoffice_client.post(action_url(meeting, "annuler"), {"reason": ""}))
    backoffice_client.post(action_url(meeting, "annuler"), {"reason": "Grève des trains"})
    assert "Annulée : Grève des trains" in detail_page(backoffice_client, meeting)
    assert Message.objects.filter(kind="groups.meeting_cancelled").count() == 2


@pytest.mark.parametrize(
    ("role", "reads"),
    [
        (Role.GOVERNANCE_SECRETARY, True),
        (Role.TRAINING_MANAGER, False),
    ],
)
def test_meeting_content_is_hidden_from_training_and_newsletter_staff(staff_client, role, reads):
    meeting = create_held_meeting("Durand")
    decisions.save_summary(meeting=meeting, summary="Long débat")
    decisions.record_decisions(meeting=meeting, decisions=[("Adopter le référentiel", "consensus")])
    publish_minutes(meeting=meeting)
    reader = staff_client(role)
    page = detail_page(reader, meeting)
    assert meeting.title in page, "they know that it was held"
    for content in ("Durand", "Long débat", "Adopter le référentiel", "Télécharger le compte rendu"):
        assert (content in page) == reads, content
    minutes = reader.get(reverse("espace_minutes", args=[meeting.pk]))
    assert minutes.status_code == (200 if reads else 404)
    if reads:
        assert minutes.getvalue().startswith(b"%PDF-")
    export = reader.get(reverse("groupmeeting:index"), {"export": "csv"}).getvalue().decode()
    for content in ("Durand", "Long débat", "Adopter"):
        assert content not in export


def test_list_filters_by_group_state_date_and_pending_task(backoffice_client):
    soon = create_convened_meeting("Durand")
    late = create_convened_meeting("Petit")
    done = create_held_meeting("Roux")
    move_to_past(late)
    url = reverse("groupmeeting:index")

    def listed_ids(**query):
        return {meeting.pk for meeting in backoffice_client.get(url, query).context["object_list"]}

    assert listed_ids() == {soon.pk, late.pk, done.pk}
    assert listed_ids(when="ahead") == {soon.pk}
    assert listed_ids(state="held") == {done.pk}
    assert listed_ids(watch="attendance") == {late.pk}
    assert listed_ids(watch="minutes") == {done.pk}
    assert listed_ids(group=late.group_id) == {late.pk}
    assert listed_ids(since=f"{timezone.localdate() + timedelta(days=2):%d/%m/%Y}") == {soon.pk}
    assert listed_ids(until=f"{timezone.localdate():%d/%m/%Y}") == {late.pk, done.pk}
    assert listed_ids(q=soon.group.name) == {soon.pk}


def test_the_list_is_exported_with_its_figures(backoffice_client):
    create_held_meeting("Durand", "Petit", title="Réunion d’automne")
    response = backoffice_client.get(reverse("groupmeeting:index"), {"export": "csv"})
    lines = response.getvalue().decode("utf-8-sig").splitlines()
    assert lines[0].startswith("Groupe;Objet;Début")
    assert "Réunion d’automne" in lines[1]
    assert ";Tenue;2;0;2;2;0;" in lines[1]


def test_dashboard_shows_pending_meeting_tasks(backoffice_client):
    late = create_convened_meeting("Petit")
    move_to_past(late)
    create_held_meeting("Roux")
    page = get_html(backoffice_client.get(reverse("wagtailadmin_home")))
    assert "Réunions à émarger" in page
    assert "Comptes rendus à publier" in page


def test_meeting_page_query_counts_are_bounded(backoffice_client, django_assert_max_num_queries):
    meeting = create_convened_meeting(*[f"Nom{number}" for number in range(10)])
    for _ in range(10):
        factories.create_group_meeting(meeting.group)
    urls = {
        reverse("groupmeeting:index"): 30,
        reverse("groupmeeting:inspect", args=[meeting.pk]): 30,
        action_url(meeting, "relancer"): 25,
        reverse("group:inspect", args=[meeting.group_id]): 45,
    }
    for url, max_queries in urls.items():
        with django_assert_max_num_queries(max_queries):
            assert backoffice_client.get(url).status_code == 200
    move_to_past(meeting)
    with django_assert_max_num_queries(30):
        assert backoffice_client.get(action_url(meeting, "emarger")).status_code == 200
    draft = GroupMeeting.objects.filter(state="draft").first()
    with django_assert_max_num_queries(30):
        assert backoffice_client.get(action_url(draft, "convoquer")).status_code == 200


def test_convening_a_meeting_without_a_place_opens_its_form(backoffice_client):
    meeting = factories.create_group_meeting(place="")
    response = backoffice_client.get(action_url(meeting, "convoquer"), follow=True)
    assert response.redirect_chain == [(action_url(meeting, "modifier"), 302)]
    assert "Indiquez le lieu de la réunion." in get_html(response)


def test_main_button_follows_the_meeting_from_draft_to_minutes():
    def get_next_steps(meeting):
        meeting.refresh_from_db()
        return [
            view.slug
            for view in MEETING_ACTION_VIEWS
            if view.is_possible(meeting) and view.is_next_step(meeting)
        ]

    assert get_next_steps(factories.create_group_meeting()) == ["convoquer"]
    meeting = create_convened_meeting("Durand")
    assert get_next_steps(meeting) == []
    assert get_next_steps(move_to_past(meeting)) == ["emarger"]
    assert get_next_steps(mark_all_attended(meeting))[0] == "noter"
    assert get_next_steps(decisions.save_summary(meeting=meeting, summary="Débat")) == ["publier"]
    assert get_next_steps(publish_minutes(meeting=meeting)) == []
