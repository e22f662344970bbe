"""Convening, rescheduling and cancelling a meeting: one e-mail per recipient, with proof of sending."""

import re

import pytest
from django.urls import reverse

from association.governance.meetings.services import (
    agendas,
    answers,
    convocation,
)
from association.governance.meetings.services.meeting_emails import get_meeting_messages
from association.governance.models import Answer, Body, Proxy
from association.governance.votes.services import resolutions
from association.membership.models import College
from cms.backoffice.roles import Role
from cms.mail.bounce_reports import BounceKind
from cms.mail.message_queue import message_queue
from cms.mail.models import Message
from tests import factories
from tests.association.governance.backoffice_helpers import get_meeting_detail, meeting_action_url
from tests.association.governance.factories import (
    create_assembly,
    create_college,
    create_deputy,
    create_member,
    create_seat,
    get_participant,
    reload_meeting,
)
from tests.association.governance.meetings import scenes
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
LINK = Answer.Via.LINK
SIGNER = {"signer_name": "Dr Anne Martin"}


def sent(kind):
    return list(Message.objects.filter(kind=f"governance.{kind}").values_list("address", flat=True))


def test_preview_lists_recipients_and_members_who_cannot_vote(secretary_client):
    meeting = create_assembly(per_college=2, convened=False)
    create_member(College.objects.get(name="Libéraux"), "Cabinet Muet", email=False)
    create_member(create_college("Industriels", voting_right="advisory"), "Fabricant")
    guest = factories.create_person(last_name="Visiteur", email="visiteur@ailleurs.invalid")
    secretary_client.post(meeting_action_url(meeting, "inviter"), {"person": guest.pk, "organisation": ""})
    page = get_html(secretary_client.get(meeting_action_url(meeting, "convoquer")))
    for expected in (
        "Envoi de 6 e-mails (vers la boîte locale)",
        "Hôpitaux (2)",
        "hôpitaux-1@membres.invalid",
        "Sans adresse e-mail, à prévenir autrement (1)",
        "Cabinet Muet",
        "Convoqués sans droit de vote (1)",
        "Fabricant",
        "Invités, sans droit de vote (1)",
    ):
        assert expected in page, expected
    assert not Message.objects.exists()
    result_page = get_html(
        secretary_client.post(meeting_action_url(meeting, "convoquer"), SIGNER, follow=True)
    )
    assert "à prévenir autrement : Alix de Cabinet Muet" in result_page
    assert len(sent("convocation")) == 6
    assert "mais pas encore ouverte" in get_html(
        secretary_client.post(meeting_action_url(meeting, "convoquer"), SIGNER, follow=True)
    )
    assert Message.objects.count() == 6, "a second click sends nothing"


@shared_fixture
def draft_meeting():
    return create_assembly(per_college=1, convened=False)


def test_secretary_previews_convocation_with_custom_message(draft_meeting, secretary_client):
    meeting = draft_meeting
    note = SIGNER | {"note": "Un buffet suit la séance."}
    page = get_html(secretary_client.post(meeting_action_url(meeting, "convoquer"), note | {"copy": "1"}))
    assert "e-mail de test est adressé à" in page and "Un buffet suit la séance.</textarea>" in page
    copy = Message.objects.get()
    assert (
        "Un buffet suit la séance." in copy.text and "E-mail de test, envoyé à vous uniquement" in copy.text
    )
    assert reload_meeting(meeting).state == "draft"
    secretary_client.post(meeting_action_url(meeting, "convoquer"), note)
    message = Message.objects.filter(kind="governance.convocation").first()
    assert (
        "Un buffet suit la séance." in message.text
        and "E-mail de test, envoyé à vous uniquement" not in message.text
    )
    assert (
        "Un buffet suit la séance."
        in parse_pdf(secretary_client.get(meeting_action_url(meeting, "convocation")).content).words
    )


@shared_fixture
def meeting_of_four():
    return create_assembly(per_college=2)


def test_roll_update_says_how_many_newcomers_it_will_write_to(meeting_of_four, secretary_client):
    url = meeting_action_url(meeting_of_four, "nouveaux")
    assert "déjà à jour" in get_html(secretary_client.get(url))

    scenes.create_organisation("Nouveau", College.objects.get(name="Libéraux"))

    assert "Envoi d’un e-mail" in get_html(secretary_client.get(url))


@shared_fixture
def meeting():
    return create_assembly(per_college=1)


def test_cancellation_sends_reason_to_everybody(meeting, secretary_client):
    assert "Champ requis" in get_html(
        secretary_client.post(meeting_action_url(meeting, "annuler"), {"reason": ""})
    )
    secretary_client.post(meeting_action_url(meeting, "annuler"), {"reason": "Grève des trains"})
    assert len(sent("cancelled")) == 2
    assert "Annulée : Grève des trains" in get_meeting_detail(secretary_client, meeting)


def test_secretary_records_answer_given_by_phone(meeting_of_four, secretary_client):
    meeting = meeting_of_four
    caller = get_participant(meeting, "Hôpitaux 1")
    deputy = create_deputy(caller.organisation)
    url = reverse("meeting:reponse", args=[meeting.pk, caller.pk])
    assert url in get_meeting_detail(secretary_client, meeting)
    assert "Indiquez le suppléant qui sera présent" in get_html(
        secretary_client.post(url, {"kind": "deputy"})
    )
    secretary_client.post(url, {"kind": "deputy", "deputy": deputy.pk})
    assert sent("deputy_expected") == ["second@membres.invalid"]
    stranger = get_participant(meeting, "Libéraux 1")
    refused = secretary_client.post(url, {"kind": "proxy", "holder": stranger.pk})
    assert refused.status_code == 200 and not Proxy.objects.exists(), "another college may not hold it"
    secretary_client.post(url, {"kind": "proxy", "holder": get_participant(meeting, "Hôpitaux 2").pk})
    page = get_meeting_detail(secretary_client, meeting)
    assert "Je donne pouvoir aux Hôpitaux 2" in page
    assert "Secrétariat" in page
    assert Answer.objects.filter(via=Answer.Via.STAFF, answered_by__isnull=False).count() == 2
    other = scenes.create_meeting(meeting.body)
    wrong_url = reverse("meeting:reponse", args=[other.pk, caller.pk])
    assert secretary_client.get(wrong_url).status_code == 404


def test_detail_page_shows_proof_of_sending_and_flags_uncertain_delivery(meeting_of_four, staff_client):
    meeting = meeting_of_four
    answers.record_answer(participant=get_participant(meeting, "Hôpitaux 1"), kind="absent", via=LINK)
    other = scenes.create_meeting(meeting.body)
    doubtful = get_meeting_messages(meeting).get(address="libéraux-1@membres.invalid")
    Message.objects.filter(pk=doubtful.pk).update(state="uncertain")
    reader = staff_client(Role.NETWORK_ADMINISTRATOR)
    page = get_meeting_detail(reader, meeting)
    assert "Historique des réponses (1)" in page
    assert "Lien de la convocation" in page
    assert "Historique des e-mails (4)" in page
    assert "E-mails non distribués ou incertains" in page
    link = reverse("message:inspect", args=[doubtful.pk])
    assert link in page and link not in get_meeting_detail(reader, other)


def test_meeting_is_not_ready_without_resolution_text_or_candidate(draft_meeting, secretary_client):
    meeting = draft_meeting
    meeting.items.exclude(kind="patients").delete()
    statutes = agendas.add_item(meeting=meeting, title="Article 16", kind="decision")
    election = agendas.add_item(meeting=meeting, title="Conseil", kind="election")
    page = get_meeting_detail(secretary_client, meeting)
    assert "Texte à voter non rédigé : « Article 16 »" in page and "La convocation est prête" not in page
    assert "Élection encore sans candidat : « Conseil »" in page
    resolutions.prepare_resolution(item=statutes, text="On vote aussi à distance.")
    election_resolution = resolutions.prepare_election(
        item=election, seats=[create_seat(Body.objects.get(kind="board"))]
    )
    resolutions.add_candidate(resolution=election_resolution, person=factories.create_person())
    assert convocation.get_convocation_problems(meeting) == []


def test_bounced_convocation_is_shown_beside_its_member(meeting, staff_client):
    Message.objects.update(state="accepted")
    message_queue.record_bounce(
        get_meeting_messages(meeting).get(address="hôpitaux-1@membres.invalid").pk, BounceKind.HARD_BOUNCE
    )
    page = staff_client(Role.NETWORK_ADMINISTRATOR).get(meeting.get_backoffice_url()).text
    assert re.findall(r">([^<>]+)</a> <span[^>]*>Non distribué", page) == ["Hôpitaux 1"]
