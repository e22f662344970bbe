"""Convening, rescheduling and cancelling a meeting: one e-mail per recipient, with proof of sending."""

import re
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from association.governance.meetings.services import (
    agendas,
    answers,
    convocation,
    email_batches,
)
from association.governance.meetings.services.meeting_emails import get_meeting_messages
from association.governance.models import Answer, Body, EmailBatch, Proxy
from association.governance.votes.services import resolutions
from association.membership.models import College
from association.membership.representatives.models import Representative
from cms.backoffice.roles import Role
from cms.mail.bounce_reports import BounceKind
from cms.mail.message_queue import message_queue
from cms.mail.models import Message
from cms.mail.sender import drain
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
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
LINK = Answer.Via.LINK
SIGNER = {"signer_name": "Dr Anne Martin"}


def sent(kind):
    return list(Message.objects.filter(kind=f"governance.{kind}").values_list("address", flat=True))


def reschedule_form_data(meeting, **changes):
    start, end = (timezone.localtime(moment) for moment in (meeting.starts_at, meeting.ends_at))
    days = changes.pop("days", 0)
    return {
        "on": f"{start + timedelta(days=days):%d/%m/%Y}",
        "begins": f"{start:%H:%M:%S}",
        "ends": f"{end:%H:%M:%S}",
        "mode": "on_site",
        "place": meeting.place,
    } | changes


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


def test_worker_sends_each_convocation_once_even_after_a_crash(secretary_client, monkeypatch):
    monkeypatch.setattr(email_batches, "MAX_INLINE_EMAILS", 3)
    meeting = create_assembly(per_college=3, convened=False)
    assert "la séance est convoquée" in get_html(
        secretary_client.post(meeting_action_url(meeting, "convoquer"), SIGNER, follow=True)
    )
    assert not Message.objects.exists(), "nobody waits for them"
    with monkeypatch.context() as patch:
        loaders = iter([email_batches.load_participant_and_person] * 3)
        patch.setattr(email_batches, "load_participant_and_person", lambda *keys: next(loaders)(*keys))
        with pytest.raises(StopIteration):
            email_batches.process_email_batch.call(EmailBatch.objects.get().pk)
    assert EmailBatch.objects.get().queued_count == 3
    long_ago = timezone.now() - timedelta(hours=1)
    EmailBatch.objects.update(
        queued_count=2, last_progress_at=long_ago
    )  # Simulates a crash before the third was counted.
    email_batches.resume_stalled_email_batches()
    assert len(sent("convocation")) == len(set(sent("convocation"))) == 6


@shared_fixture
def meeting_of_four():
    return create_assembly(per_college=2)


def test_roll_update_emails_only_those_who_join_or_leave(meeting_of_four, secretary_client):
    meeting = meeting_of_four
    assert "déjà à jour" in get_html(secretary_client.get(meeting_action_url(meeting, "nouveaux")))
    assert "est à jour" in get_html(secretary_client.post(meeting_action_url(meeting, "nouveaux")))
    create_member(College.objects.get(name="Libéraux"), "Nouveau")
    successor = factories.create_person(last_name="Successeur", email="successeur@membres.invalid")
    former = Representative.objects.get(organisation__display_name="Hôpitaux 1")
    Representative.objects.filter(pk=former.pk).update(end_on=timezone.localdate() + timedelta(days=1))
    Representative.objects.create(
        organisation=former.organisation, person=successor, start_on=timezone.localdate() + timedelta(days=1)
    )
    assert "Nouveau siège désormais, avec 1 voix" in get_meeting_detail(secretary_client, meeting)
    assert "Envoi de 2 e-mails (vers la boîte locale)" in get_html(
        secretary_client.get(meeting_action_url(meeting, "nouveaux"))
    )
    secretary_client.post(meeting_action_url(meeting, "nouveaux"))
    assert set(sent("convocation")[:2]) == {"successeur@membres.invalid", "nouveau@membres.invalid"}
    assert sent("invitation_withdrawn") == ["hôpitaux-1@membres.invalid"]
    assert Message.objects.count() == 7
    assert "Depuis la convocation" not in get_meeting_detail(secretary_client, meeting)


@shared_fixture
def meeting():
    return create_assembly(per_college=1)


def test_venue_change_is_notified_and_keeps_answers(meeting, secretary_client):
    answers.record_answer(participant=get_participant(meeting, "Hôpitaux 1"), kind="present", via=LINK)
    assert "Rien ne change" in get_html(
        secretary_client.post(meeting_action_url(meeting, "deplacer"), reschedule_form_data(meeting))
    )
    assert "Indiquez le lieu de" in get_html(
        secretary_client.post(
            meeting_action_url(meeting, "deplacer"), reschedule_form_data(meeting, place="")
        )
    )
    secretary_client.post(
        meeting_action_url(meeting, "deplacer"), reschedule_form_data(meeting, place="Salle Ariège")
    )
    message = Message.objects.filter(kind="governance.meeting_changed").first()
    assert "Salle Ariège" in message.text and "votre réponse est conservée" in message.text
    calendar = bytes(message.attachments.get(name="rendez-vous.ics").content).decode()
    assert "SEQUENCE:1" in calendar and "Salle Ariège" in calendar
    assert len(sent("meeting_changed")) == 2
    assert meeting.participants.with_answer().filter(answer="present").count() == 1


def test_date_change_respects_notice_period_and_resets_answers(meeting_of_four, secretary_client):
    meeting = meeting_of_four
    first = get_participant(meeting, "Hôpitaux 1")
    answers.record_answer(participant=first, kind="present", via=LINK)
    answers.record_answer(
        participant=get_participant(meeting, "Hôpitaux 2"), kind="proxy", holder=first, via=LINK
    )
    refused = get_html(
        secretary_client.post(
            meeting_action_url(meeting, "deplacer"), reschedule_form_data(meeting, days=-20)
        )
    )
    assert "Le délai de convocation est de 15 jours" in refused
    assert not sent("meeting_changed")

    secretary_client.post(meeting_action_url(meeting, "deplacer"), reschedule_form_data(meeting, days=7))
    message = Message.objects.filter(kind="governance.meeting_changed").first()
    assert "Les réponses déjà données ne sont plus" in message.text
    assert not meeting.participants.with_answer().exclude(answer="").exists()
    assert Proxy.objects.get().end_reason == Proxy.EndReason.MOVED
    assert Answer.objects.count() == 2, "what was answered is kept as evidence"
    assert convocation.send_meeting_reminders(meeting=meeting).queued_count == 4
    answers.record_answer(participant=first, kind="present", via=LINK)
    assert Answer.objects.count() == 3, "the same words again are a new answer"


def test_only_non_respondents_are_reminded_once_a_day(meeting, secretary_client):
    answers.record_answer(participant=get_participant(meeting, "Hôpitaux 1"), kind="present", via=LINK)
    assert "Envoi d’un e-mail (vers la boîte locale)" in get_html(
        secretary_client.get(meeting_action_url(meeting, "relancer"))
    )
    for _ in ("once", "a second click"):
        page = get_html(secretary_client.post(meeting_action_url(meeting, "relancer")))
    assert "déjà été envoyée aujourd’hui" in page
    assert sent("reminder") == ["libéraux-1@membres.invalid"]
    answers.record_answer(participant=get_participant(meeting, "Libéraux 1"), kind="absent", via=LINK)
    assert "Tout le monde a répondu" in get_html(
        secretary_client.get(meeting_action_url(meeting, "relancer"))
    )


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
    other = create_assembly(colleges=("Experts",), per_college=1)
    wrong_url = reverse("meeting:reponse", args=[other.pk, caller.pk])
    assert secretary_client.get(wrong_url).status_code == 404


def test_detail_page_shows_proof_of_sending_and_flags_uncertain_delivery(meeting_of_four, staff_client):
    meeting = meeting_of_four
    answers.record_answer(participant=get_participant(meeting, "Hôpitaux 1"), kind="absent", via=LINK)
    other = create_assembly(colleges=("Experts",), per_college=1, title="Autre séance")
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


def test_bounced_convocation_is_shown_beside_its_member(staff_client):
    meeting = create_assembly(colleges=("Experts",), per_college=2)
    drain(message_queue)
    message_queue.record_bounce(
        get_meeting_messages(meeting).get(address="experts-1@membres.invalid").pk, BounceKind.HARD_BOUNCE
    )
    page = staff_client(Role.NETWORK_ADMINISTRATOR).get(meeting.get_backoffice_url()).text
    assert re.findall(r">([^<>]+)</a> <span[^>]*>Non distribué", page) == ["Experts 1"]
