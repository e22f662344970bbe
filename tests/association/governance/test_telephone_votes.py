"""Voting by phone: what a voter can verify, and protection against misuse of a voting code."""

import re

import pytest
from django.test import Client

from association.governance.meetings.services import attendance
from association.governance.meetings.services.link_replacement import replace_links
from association.governance.meetings.services.voting_links import VotingLink
from association.governance.models import Participant, RuleSet, SecretVote
from association.governance.votes.receipts import make_vote_receipt
from association.governance.votes.services import ballots, counting, voting_codes
from cms.core.models import AuditEntry
from tests.association.governance import vote_helpers
from tests.association.governance.console_helpers import console_url, get_page_text
from tests.association.governance.convocation_helpers import (
    create_account_for,
    get_voting_link,
)
from tests.association.governance.factories import create_deputy, get_participant
from tests.association.governance.vote_helpers import create_resolution
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
PAGE = "/espace/instances/voter/"


def signed_in(meeting, name):
    phone = Client()
    phone.force_login(create_account_for(get_participant(meeting, name).person))
    return phone


def vote_form_data(phone, choice, page=PAGE):
    fields = re.findall(r'name="(scrutin|envoi|pour)" value="(\w+)"', phone.get(page).text)
    return dict(fields) | {"choix": choice}


meeting = shared_fixture(vote_helpers.meeting)


def test_open_vote_is_shown_to_voter_and_editable_until_close(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    phone = signed_in(meeting, "Hôpitaux 1")
    for choice, label in (("for", "Pour"), ("blanc", "Abstention"), ("against", "Contre")):
        page = get_page_text(phone.post(PAGE, vote_form_data(phone, choice), follow=True))
        assert f"Votre vote est enregistré : {label} , au nom des Hôpitaux 1" in page
    form = vote_form_data(phone, "for")
    ballots.close_phone_voting(ballot=ballot)
    assert "n’est pas enregistré" in get_page_text(phone.post(PAGE, form))
    assert phone.post(PAGE, form | {"choix": "against"}).status_code == 302, "what is kept, sent again"
    assert counting.close_without_manual_count(ballot=ballot).result_sheet["urns"][0]["votes"] == {
        "against": 1
    }


def test_secret_vote_has_verifiable_receipt_and_counts_once(meeting):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    first_phone = signed_in(meeting, "Hôpitaux 1")
    second_phone = signed_in(meeting, "Libéraux 1")
    form = vote_form_data(first_phone, "for")
    for _ in ("arrived, its answer lost", "sent again"):
        page = get_page_text(first_phone.post(PAGE, form, follow=True))
    receipt = re.search(r"Reçu : ([A-Z ]{12})", page)[1]
    assert SecretVote.objects.count() == 1
    second_phone.post(PAGE, vote_form_data(second_phone, "against"))
    ballots.close_phone_voting(ballot=ballot)
    assert first_phone.post(PAGE, form).status_code == 302, "closed meanwhile: the first sending had arrived"
    stored_receipts = sorted(
        make_vote_receipt(key) for key in SecretVote.objects.values_list("key", flat=True)
    )
    ballot = counting.close_without_manual_count(ballot=ballot)
    assert ballot.result_sheet["receipts"] == stored_receipts, "in alphabetical order, whoever voted first"
    assert first_phone.post(PAGE, form).status_code == 302, "counted meanwhile"
    page = first_phone.get(PAGE)
    assert f"Votre vote est compté : reçu {receipt}" in get_page_text(page)
    receipts_url = re.search(r'href="(/vote/recus/[^"]+)"', page.text)[1]
    receipts_text = get_page_text(Client().get(receipts_url))
    assert receipt in receipts_text and "2 en tout" in receipts_text and "Hôpitaux" not in receipts_text
    assert Client().get("/vote/recus/damaged/").status_code == 404


def test_link_votes_only_while_its_recipient_attends(meeting, client):
    member = get_participant(meeting, "Hôpitaux 1")
    page = VotingLink(member, member.person).path
    link = page.removesuffix("voter/")
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    assert f'href="{page}"' in client.get(link).text
    form = vote_form_data(client, "for", page)
    other_elector = ballot.electors.exclude(participant=member).first()
    assert "au nom de qui" in get_page_text(client.post(page, form | {"pour": other_elector.pk}))
    attendance.record_departure(participant=member)
    assert "présence à la séance n’est pas enregistrée" in get_page_text(client.post(page, form))
    attendance.record_arrival(participant=member, person=create_deputy(member.organisation))
    assert "présence à la séance n’est pas enregistrée" in get_page_text(client.post(page, form))
    assert page not in client.get(link).text
    assert not ballot.electors.filter(voted=True).exists()
    attendance.record_departure(participant=member)
    attendance.record_arrival(participant=member)
    assert "Votre vote est enregistré" in get_page_text(client.post(page, form, follow=True))
    replace_links(meeting=meeting, participant=member)
    assert client.post(page, form | {"choix": "against"}).status_code == 404
    assert ballot.electors.get(voted=True).choice == ["for"]
    assert client.get(get_voting_link(member.person.preferred_email)).status_code == 200


def test_limits_of_a_secret_vote_are_stated_before_it_opens(meeting, secretary_client):
    member = get_participant(meeting, "Hôpitaux 1")
    RuleSet.objects.update(remote_attendance=True)
    member.presences.update(remote=True)
    Participant.objects.filter(pk=member.pk).update(vote_weight=2)
    page = get_page_text(
        secretary_client.get(console_url(meeting, "open_vote"), {"texte": create_resolution(meeting).pk})
    )
    assert "1 votant ne pourrait pas prendre part à un vote secret" in page
    assert "si la minorité réunit au moins 4 voix" in page


def test_use_of_voting_code_is_visible_to_its_owner_before_result(meeting, secretary_client):
    """A secretary could misuse a code, because they issue the codes and record attendance."""
    codes = {
        name: voting_codes.issue_code(participant=get_participant(meeting, name))
        for name in ("Hôpitaux 2", "Hôpitaux 3")
    }
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    for name in ("Hôpitaux 2", "Hôpitaux 3"):
        phone = Client()
        old_session_key = phone.session.session_key
        phone.post("/vote/", {"code": codes[name]})
        assert phone.session.session_key != old_session_key
        assert "Votre vote est enregistré" in get_page_text(
            phone.post("/vote/", vote_form_data(phone, "for", "/vote/"), follow=True)
        )
    assert "a déjà été utilisé" in get_page_text(Client().post("/vote/", {"code": codes["Hôpitaux 2"]})), (
        "the member's own attempt"
    )
    ballots.close_phone_voting(ballot=ballot)
    names = "ont voté avec un code Hôpitaux 2, Hôpitaux 3"
    assert names in get_page_text(secretary_client.get(console_url(meeting)))
    assert "Ont voté avec un code : Hôpitaux 2, Hôpitaux 3" in get_page_text(
        secretary_client.get(console_url(meeting, "projector"))
    )
    assert counting.close_without_manual_count(ballot=ballot).result_sheet["by_code"] == [
        "Hôpitaux 2",
        "Hôpitaux 3",
    ]


def test_wrong_code_is_logged_without_its_value(client, site, caplog):
    client.post("/vote/", {"code": "ABCDE FGHJK"})
    [line] = [record.fields for record in caplog.records if record.name == "maillage.security"]
    assert line == {"event": "voting_code_refused", "ip": "127.0.0.1"}


def test_audit_log_records_signed_in_user_who_enters_a_code(meeting, secretary_client):
    code = voting_codes.issue_code(participant=get_participant(meeting, "Hôpitaux 1"))
    secretary_client.post("/vote/", {"code": code})
    assert AuditEntry.objects.get(action="governance.use_voting_code").user
