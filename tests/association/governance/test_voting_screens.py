"""Tests of the voting console (secretaries) and the phone voting pages (members)."""

import re

import pytest
from django.test import Client

from association.governance.meetings.services import attendance
from association.governance.models import Ballot, Proxy, Resolution
from association.governance.votes.services import ballots, counting, voting_codes
from tests.association.governance import vote_helpers
from tests.association.governance.console_helpers import (
    HTMX,
    console_url,
    get_page_text,
    submit_show_of_hands,
)
from tests.association.governance.convocation_helpers import create_account_for
from tests.association.governance.factories import end_meeting, get_participant, reload_meeting
from tests.association.governance.vote_helpers import (
    build_hand_count,
    create_open_assembly,
    create_resolution,
)
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def signed_in(meeting, name):
    """Return a client signed in as a member's representative."""
    phone = Client()
    phone.force_login(create_account_for(get_participant(meeting, name).person))
    return phone


def vote(phone, ballot, choice, **data):
    """Submit a choice on the voting page and return the text of the resulting page."""
    page = phone.get("/espace/instances/voter/").text
    elector_ids = re.findall(r'name="pour" value="(\d+)"', page)
    form_data = {"scrutin": ballot.pk, "choix": choice, "pour": elector_ids} | data
    return get_page_text(phone.post("/espace/instances/voter/", form_data, follow=True))


meeting = shared_fixture(vote_helpers.meeting)


def test_resolution_is_written_put_to_the_vote_and_counted_at_the_console(meeting, secretary_client):
    assert "Aucun texte à voter" in get_page_text(secretary_client.get(console_url(meeting)))
    page_text = get_page_text(
        secretary_client.post(console_url(meeting, "text"), {"mots": "Le budget est adopté."}, headers=HTMX)
    )
    assert "prêt à être mis aux voix" in page_text
    motion = Resolution.objects.get()
    open_url = f"{console_url(meeting, 'open_vote')}?texte={motion.pk}"
    assert "À main levée" in get_page_text(secretary_client.get(open_url))
    assert "8 votants" in get_page_text(secretary_client.post(open_url, {"comment": "mains"}, headers=HTMX))
    count_url = f"{console_url(meeting, 'count')}?scrutin={Ballot.objects.get().pk}"
    assert "Votes contre et abstentions" in get_page_text(secretary_client.get(count_url))
    for typed, error in (
        ({"0-against": "9"}, "9 votes pour 8 votants"),
        ({"0-against": "deux"}, "nombres entiers"),
        ({}, "Si personne n’est contre, saisissez 0"),
    ):
        assert error in get_page_text(secretary_client.post(count_url, typed, headers=HTMX))
    page_text = submit_show_of_hands(secretary_client, count_url, {"0-against": "1", "0-blancs": "1"})
    assert "Adoptée : 6 voix pour, 1 contre, 1 abstention ; il en fallait 4" in page_text
    assert "Adoptée Pour 6 Contre 1 Abstentions 1" in get_page_text(
        secretary_client.get(console_url(meeting, "projector"))
    )


def test_projector_shows_last_decided_vote_regardless_of_order(meeting, secretary_client):
    first = create_resolution(meeting, "L’amendement.")
    second = create_resolution(meeting, "Le budget.")
    for motion, against in ((second, 0), (first, 8)):
        ballot = ballots.open_ballot(resolution=motion)
        counting.enter_count(ballot=ballot, tallies=[build_hand_count(8 - against, against)], user=None)
    assert "Résultat L’amendement. Rejetée" in get_page_text(
        secretary_client.get(console_url(meeting, "projector"))
    )


def test_members_vote_in_secret_from_their_telephones(meeting, secretary_client):
    first_phone = signed_in(meeting, "Hôpitaux 1")
    second_phone = signed_in(meeting, "Libéraux 1")
    assert "Aucun vote n’est ouvert" in get_page_text(first_phone.get("/espace/instances/voter/"))
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    assert "Vote en cours" in get_page_text(first_phone.get("/espace/"))
    assert "Faites un choix avant de voter" in vote(first_phone, ballot, [])
    assert "pas proposé" in vote(first_phone, ballot, ["peut-être"])
    assert "Votre vote est enregistré" in vote(first_phone, ballot, ["for"])
    elector_id = ballot.electors.get(participant=get_participant(meeting, "Hôpitaux 1")).pk
    assert "vote secret ne peut pas être modifié" in vote(first_phone, ballot, ["against"], pour=elector_id)
    assert "Votre vote est enregistré" in get_page_text(first_phone.get("/espace/instances/voter/"))
    vote(second_phone, ballot, ["blanc"])
    assert "Votes reçus : 2 sur 8" in get_page_text(secretary_client.get(console_url(meeting)))
    close_response = secretary_client.post(console_url(meeting, "votes"), {"clore": ballot.pk}, headers=HTMX)
    assert "6 votants restent : comptez-les, ou rouvrez le vote" in get_page_text(close_response)
    assert "clos" in vote(second_phone, ballot, ["for"])
    assert "Le vote électronique est rouvert" in get_page_text(
        secretary_client.post(console_url(meeting, "votes"), {"rouvrir": ballot.pk}, headers=HTMX)
    )
    projector = secretary_client.get(console_url(meeting, "projector"))
    assert "Votre lien de vote" in get_page_text(projector) and "<img" not in projector.text
    voting_codes.issue_code(participant=get_participant(meeting, "Hôpitaux 2"))
    projector = secretary_client.get(console_url(meeting, "projector"))
    assert "scannez, ou allez sur testserver/vote" in get_page_text(projector) and "<img" in projector.text
    secretary_client.post(console_url(meeting, "votes"), {"clore": ballot.pk}, headers=HTMX)
    result_response = secretary_client.post(
        console_url(meeting, "votes"), {"terminer": ballot.pk}, headers=HTMX
    )
    assert "Adoptée : 1 voix pour, 0 contre, 1 blanc" in get_page_text(result_response)
    assert "Adoptée : 1 voix pour" in get_page_text(first_phone.get("/espace/instances/voter/"))


def test_phone_polling_returns_no_content_when_nothing_changed(meeting):
    phone = signed_in(meeting, "Hôpitaux 1")
    page = phone.get("/espace/instances/voter/").text
    poll_url = re.search(r'hx-get="([^"]+)"', page)[1]
    assert phone.get(poll_url).status_code == 204
    ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    assert phone.get(poll_url).status_code == 200


def test_check_in_code_enables_voting_on_one_phone(meeting, secretary_client):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    member = get_participant(meeting, "Hôpitaux 2")
    text = get_page_text(
        secretary_client.post(f"{console_url(meeting, 'code')}?membre={member.pk}", headers=HTMX)
    )
    code = re.search(r"Code de vote des Hôpitaux 2\s: ([A-Z ]{12})", text)[1]
    phone = Client()
    other_phone = Client()
    error_pages = [get_page_text(phone.post("/vote/", {"code": "BBBB BBBB BB"})) for _ in range(3)]
    assert all("n’est pas valide" in page for page in error_pages)
    assert "Le budget est adopté" in get_page_text(phone.post("/vote/", {"code": code.lower()}, follow=True))
    assert "déjà été utilisé" in get_page_text(other_phone.post("/vote/", {"code": code}))
    assert "Le budget est adopté" in get_page_text(phone.post("/vote/", {"code": code}, follow=True)), (
        "sent again"
    )
    elector = ballot.electors.get(participant=member)
    data = {"scrutin": ballot.pk, "choix": "for", "pour": elector.pk}
    assert "Votre vote est enregistré" in get_page_text(phone.post("/vote/", data, follow=True))
    assert "Valider" in get_page_text(other_phone.post("/vote/", data, follow=True)), (
        "without a code, nothing to vote"
    )
    attendance.record_departure(participant=member)
    attendance.record_arrival(participant=member)
    assert "Valider" in get_page_text(phone.get("/vote/")), (
        "who left votes no more, even if somebody else sits now"
    )


def test_only_present_representatives_can_vote():
    """A person cannot vote if they never arrived, have left, or represent another member."""
    meeting = create_open_assembly(colleges=["Hôpitaux"], present=["Hôpitaux 1", "Hôpitaux 2", "Hôpitaux 3"])
    absent_phone = signed_in(meeting, "Hôpitaux 4")
    assert "dès que votre présence" in get_page_text(absent_phone.get("/espace/instances/voter/"))
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    attendance.record_departure(participant=get_participant(meeting, "Hôpitaux 1"))
    phone = signed_in(meeting, "Hôpitaux 1")
    assert "dès que votre présence" in get_page_text(phone.get("/espace/instances/voter/"))
    elector = ballot.electors.get(participant=get_participant(meeting, "Hôpitaux 1"))
    stranger = signed_in(meeting, "Hôpitaux 2")
    data = {"scrutin": ballot.pk, "choix": "for", "pour": elector.pk}
    assert "Indiquez au nom de qui" in get_page_text(stranger.post("/espace/instances/voter/", data))
    assert not ballot.electors.filter(voted=True).exists()


def test_conflict_of_interest_declared_in_mon_espace_is_settled_at_console(meeting, secretary_client):
    member = get_participant(meeting, "Hôpitaux 1")
    phone = signed_in(meeting, "Hôpitaux 1")
    url = f"/espace/instances/{member.pk}/"
    assert "Déclarer un lien d’intérêts avec" in get_page_text(phone.get(url))
    data = {"operation": "interest", "item": meeting.current_item_id, "reason": "Je dirige ce laboratoire."}
    assert "indiquera en séance" in get_page_text(phone.post(url, data, follow=True))
    assert "a déclaré un lien d’intérêts : Je dirige ce laboratoire." in get_page_text(
        secretary_client.get(console_url(meeting))
    )
    interest = meeting.current_item.interests.get()
    response = secretary_client.post(console_url(meeting, "votes"), {"retire": interest.pk}, headers=HTMX)
    assert "se retire de ce point" in get_page_text(response)


def test_decision_has_detail_page_extract_and_follow_up(meeting, secretary_client):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting))
    counting.enter_count(ballot=ballot, tallies=[build_hand_count(7, 1)], user=None)
    detail = get_page_text(secretary_client.get(ballot.resolution.get_backoffice_url()))
    assert "7 pour + 1 contre = 8" in detail
    data = secretary_client.get(f"/admin/resolution/resultat/{ballot.pk}/donnees/").json()
    assert data["outcome"] == "adopted"
    for path in (f"resultat/{ballot.pk}/feuille/", f"extrait/{ballot.resolution_id}/"):
        assert secretary_client.get(f"/admin/resolution/{path}").content.startswith(b"%PDF")
    person = get_participant(meeting, "Hôpitaux 1").person
    follow_up_url = f"/admin/resolution/suivi/{ballot.resolution_id}/"
    get_page_text(
        secretary_client.post(follow_up_url, {"owner": person.pk, "due_on": "01/06/2020"}, follow=True)
    )
    assert "En retard" in get_page_text(secretary_client.get("/admin/resolution/?follow=late"))


def test_resolution_is_editable_until_put_to_the_vote(meeting, secretary_client):
    motion = create_resolution(meeting)
    edit_url = f"/admin/resolution/modifier/{motion.pk}/"
    assert "Modifier le texte" in get_page_text(secretary_client.get(motion.get_backoffice_url()))
    assert "le texte est modifié" in get_page_text(
        secretary_client.post(edit_url, {"text": "Le budget est revu."}, follow=True)
    )
    ballots.open_ballot(resolution=motion)
    assert "Modifier le texte" not in get_page_text(secretary_client.get(motion.get_backoffice_url()))
    secretary_client.post(edit_url, {"text": "Le budget est rejeté."})
    motion.refresh_from_db()
    assert motion.text == "Le budget est revu."


def test_proxy_instructions_are_shown_to_holder_then_erased(secretary_client):
    meeting = create_open_assembly(present=["Hôpitaux 1", "Hôpitaux 2", "Libéraux 1"])
    giver = get_participant(meeting, "Hôpitaux 3")
    holder = get_participant(meeting, "Hôpitaux 1")
    data = {"kind": "proxy", "holder": holder.pk, "instruction": "Contre le budget, pour le reste."}
    giver_url = f"/espace/instances/{giver.pk}/"
    assert "Contre le budget" in get_page_text(
        signed_in(meeting, "Hôpitaux 3").post(giver_url, data, follow=True)
    )
    paper_proxy_data = {"porteur": holder.pk, "consigne": "S’abstenir."}
    proxy_url = f"{console_url(meeting, 'proxy')}?membre={get_participant(meeting, 'Hôpitaux 4').pk}"
    secretary_client.post(proxy_url, paper_proxy_data, headers=HTMX)
    phone = signed_in(meeting, "Hôpitaux 1")
    assert "Sa consigne : Contre le budget" in get_page_text(phone.get(f"/espace/instances/{holder.pk}/"))
    ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    text = get_page_text(phone.get("/espace/instances/voter/"))
    assert "Hôpitaux 3 Sa consigne : Contre le budget, pour le reste." in text
    assert "Hôpitaux 4 Sa consigne : S’abstenir." in text
    ballots.cancel_ballot(ballot=Ballot.objects.get(), because="Fin de l’essai")
    end_meeting(reload_meeting(meeting))
    assert not Proxy.objects.exclude(instruction="").exists()
