"""Roll-call votes, by phone or at the console, and each member's vote in the minutes."""

import re

import pytest

from association.governance.meetings.services import attendance, minutes, proxies
from association.governance.models import Delegate
from association.governance.votes.result_wording import describe_recorded_votes
from association.governance.votes.rules.tallies import AGAINST
from association.governance.votes.services import ballots, corrections, roll_call
from cms.core.models import AuditEntry
from tests.association.governance import vote_helpers
from tests.association.governance.backoffice_helpers import meeting_action_url
from tests.association.governance.console_helpers import HTMX, console_url, get_page_text
from tests.association.governance.factories import (
    create_deputy,
    end_meeting,
    ensure_chair,
    get_participant,
    reload_meeting,
)
from tests.association.governance.recount import recount
from tests.association.governance.vote_helpers import (
    cast_member_vote,
    create_open_assembly,
    create_resolution,
)
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


def test_roll_call_combines_with_phone_votes_and_is_listed_in_minutes(secretary_client):
    meeting = create_open_assembly(per_college=3)
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", AGAINST)
    roll_call_url = f"{console_url(meeting, 'roll_call')}?scrutin={ballot.pk}"

    def answers(**data):
        return secretary_client.post(roll_call_url, data, headers=HTMX)

    def elector(name):
        return ballot.electors.get(participant=get_participant(meeting, name)).pk

    page = secretary_client.get(roll_call_url)
    assert "Contre : 1" in get_page_text(page) and "Restent : 5" in get_page_text(page)
    assert has_focus(page) == elector("Hôpitaux 2"), "who voted from a telephone is not called"
    assert "depuis son téléphone" in get_page_text(page)
    assert "lui seul peut changer son vote" in get_page_text(answers(pour=elector("Hôpitaux 1")))
    assert has_focus(answers(abstention=elector("Hôpitaux 2"))) == elector("Hôpitaux 3")
    answers(pour=elector("Hôpitaux 3"))
    answers(contre=elector("Hôpitaux 3"))  # Corrects the previous answer.
    assert AuditEntry.objects.filter(action="governance.call_name").latest("pk").data["instead_of"] == "pour"
    answers(absent=elector("Libéraux 1"))
    assert "Les 2 autres sont pour" in get_page_text(secretary_client.get(roll_call_url))
    assert "Restent : 0" in get_page_text(answers(autres="1"))
    assert "Tous les membres ont déjà été appelés" in get_page_text(answers(autres="1"))
    response = answers(fin="1")
    assert response["HX-Retarget"] == "#console-live"
    assert "Rejetée : 2 voix pour, 2 contre, 1 abstention, sans voix prépondérante" in get_page_text(response)

    ballot = corrections.reopen_count(ballot=again_(ballot), because="Hôpitaux 3 avait dit pour")
    answers(pour=elector("Hôpitaux 3"))
    assert "Adoptée : 3 voix pour, 1 contre, 1 abstention" in get_page_text(answers(fin="1"))
    assert "rien n’a été enregistré" in get_page_text(answers(pour=elector("Hôpitaux 1")))
    assert recount(again_(ballot).result_sheet)[1] == []
    minutes.draft_minutes(meeting=end_meeting(reload_meeting(meeting)))
    text = parse_pdf(secretary_client.get(meeting_action_url(meeting, "minutes")).getvalue()).words
    for expected in (
        "Pour (3) : Hôpitaux 3 ; Libéraux 2 ; Libéraux 3.",
        "Contre (1) : Hôpitaux 1.",
        "Abstention (1) : Hôpitaux 2.",
        "N’ont pas pris part au vote (1) : Libéraux 1.",
    ):
        assert expected in text, expected


meeting = shared_fixture(vote_helpers.meeting)


def test_member_who_left_cannot_be_called(meeting, secretary_client):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    attendance.record_departure(participant=get_participant(meeting, "Hôpitaux 4"))
    roll_call_url = f"{console_url(meeting, 'roll_call')}?scrutin={ballot.pk}"
    assert "Hôpitaux 4 a quitté la salle" in get_page_text(secretary_client.get(roll_call_url))
    elector_id = ballot.electors.get(participant=get_participant(meeting, "Hôpitaux 4")).pk
    assert re.search(
        rf'name="pour" value="{elector_id}"[^>]* disabled', secretary_client.get(roll_call_url).text
    )


def test_phone_vote_overrides_vote_entered_at_console(meeting, secretary_client):
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    roll_call_url = f"{console_url(meeting, 'roll_call')}?scrutin={ballot.pk}"
    electors = ballot.electors.filter(participant=get_participant(meeting, "Hôpitaux 1"))
    secretary_client.post(roll_call_url, {"contre": electors.get().pk})
    assert electors.get().by_roll_call
    cast_member_vote(ballot, meeting, "Hôpitaux 1", AGAINST)
    secretary_client.post(roll_call_url, {"pour": electors.get().pk})
    assert electors.get().choice == [AGAINST]


def again_(ballot):
    return type(ballot).objects.get(pk=ballot.pk)


def has_focus(page):
    """Return the ID of the elector whose buttons have the focus."""
    return int(re.search(r'name="pour" value="(\d+)"[^>]* autofocus', page.text)[1])


@shared_fixture
def giver(site):
    """A member who has left the meeting and given a proxy to « Hôpitaux 2 »."""
    meeting = create_open_assembly(colleges=["Hôpitaux"])
    giver = get_participant(meeting, "Hôpitaux 4")
    attendance.record_departure(participant=giver)
    proxies.give_proxy(
        giver=giver, holder=get_participant(meeting, "Hôpitaux 2"), via="space", by=giver.person
    )
    return giver


def test_recorded_vote_names_who_sat_when_it_was_cast():
    meeting = create_open_assembly(per_college=3, present=["Libéraux 1", "Libéraux 2"])
    first, second, third = (get_participant(meeting, f"Hôpitaux {number}") for number in (1, 2, 3))
    attendance.record_arrival(participant=first)
    attendance.record_arrival(participant=second, delegate=Delegate("Léa Roux"))
    proxies.give_proxy(giver=third, holder=first, via="staff")
    ensure_chair(meeting)
    ballot = ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    cast_member_vote(ballot, meeting, "Hôpitaux 1", AGAINST)
    attendance.record_departure(participant=first)
    attendance.record_arrival(participant=first, person=create_deputy(first.organisation))
    for member in (second, third):
        elector = ballot.electors.get(participant=member)
        roll_call.record_roll_call_answer(ballot=ballot, answer="pour", elector=elector.pk)
    assert describe_recorded_votes(roll_call.end_roll_call(ballot=ballot))[:2] == [
        "Pour (2) : Hôpitaux 2, par Léa Roux sur délégation ; "
        "Hôpitaux 3, pouvoir aux Hôpitaux 1, par Claude Second en suppléance.",
        "Contre (1) : Hôpitaux 1, par Alix de Hôpitaux 1.",
    ]
