"""Unanimous votes in one click, the elections of an item held together, and what the projector shows."""

import re

import pytest

from association.governance.meetings.services import attendance, proxies
from association.governance.models import Ballot, Body, ItemKind, Mandate, Participant, RuleSet
from association.governance.votes.console.slides import build_slide
from association.governance.votes.console.votes import ItemVotes
from association.governance.votes.services import interests, resolutions
from association.governance.votes.services.show_of_hands import get_fingerprint, record_unanimous_vote
from association.membership.models import College
from cms.core.errors import BusinessRuleError
from tests.association.governance import vote_helpers
from tests.association.governance.console_helpers import HTMX, console_url, get_page_text
from tests.association.governance.factories import create_seat, get_participant, reload_meeting
from tests.association.governance.recount import recount
from tests.association.governance.vote_helpers import (
    cast_member_vote,
    create_resolution,
)
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
COLLEGES = ("Hôpitaux", "Libéraux")


meeting = shared_fixture(vote_helpers.meeting)


def get_button_value(page, name):
    return re.search(rf'name="{name}"\s+value="([^"]+)"', page.text)[1]


def prepare_elections(meeting, *, seats, candidates):
    """Turn the current item into one election for each college, and return the elections."""
    meeting.items.filter(pk=meeting.current_item_id).update(kind=ItemKind.ELECTION)
    item = meeting.items.get(pk=meeting.current_item_id)
    board = Body.objects.get(kind=Body.Kind.BOARD)
    elections = []
    for name in COLLEGES:
        college = College.objects.get(name=name)
        college_seats = [
            create_seat(board, f"Siège {college.pk}{number}", college) for number in range(seats)
        ]
        election = resolutions.prepare_election(item=item, seats=college_seats)
        for number in range(1, candidates + 1):
            member = get_participant(meeting, f"{name} {number}")
            resolutions.add_candidate(
                resolution=election, person=member.person, organisation=member.organisation
            )
        elections.append(election)
    return elections


def test_one_click_adopts_the_next_text_once_and_takes_up_its_item(meeting, secretary_client):
    following = meeting.items.filter(order__gt=meeting.current_item.order).last()
    meeting.items.filter(pk=following.pk).update(kind=ItemKind.DECISION)
    following.refresh_from_db()
    create_resolution(meeting)
    resolutions.prepare_resolution(item=following, text="Le bail est signé.")
    page = secretary_client.get(console_url(meeting))
    assert "Le bail" not in page.text
    for _ in range(2):
        data = {"adopter": get_button_value(page, "adopter")}
        page = secretary_client.post(console_url(meeting, "votes"), data, headers=HTMX)
        assert "8 voix pour, à l’unanimité" in get_page_text(page) and "Corriger les résultats" in page.text
    assert reload_meeting(meeting).current_item == following
    assert "déjà" in get_page_text(secretary_client.post(console_url(meeting, "votes"), data, headers=HTMX))
    assert Ballot.objects.count() == 2


def test_unanimous_vote_counts_weights_and_proxies_but_not_who_withdrew(meeting):
    giver, holder, interested = (get_participant(meeting, f"Hôpitaux {number}") for number in (2, 3, 4))
    Participant.objects.filter(pk=giver.pk).update(vote_weight=3)
    attendance.record_departure(participant=giver)
    proxies.give_proxy(giver=giver, holder=holder, via="staff")
    interest = interests.declare_interest(
        item=meeting.current_item, participant=interested, reason="Bailleur"
    )
    interests.settle_interest(interest=interest, withdraws=True)
    texts = [create_resolution(meeting)]
    (ballot,) = record_unanimous_vote(resolutions=texts, fingerprint=get_fingerprint(texts))
    assert build_slide(ItemVotes(meeting.current_item)).panels[0].lines[0].figure == "9"
    assert recount(ballot.result_sheet)[1] == []


def test_unanimous_vote_refuses_a_text_that_changed_since_it_was_shown(meeting):
    texts = [create_resolution(meeting)]
    shown = get_fingerprint(texts)
    resolutions.reword(resolution=texts[0], text="Le budget est doublé.")
    with pytest.raises(BusinessRuleError, match="relisez"):
        record_unanimous_vote(resolutions=texts, fingerprint=shown)


@pytest.mark.parametrize(
    ("is_secret", "candidates", "refusal"),
    [(True, 2, "scrutin secret"), (False, 3, "plus de candidats"), (False, 2, "")],
)
def test_only_an_open_and_unopposed_election_can_be_unanimous(meeting, is_secret, candidates, refusal):
    RuleSet.objects.update(has_secret_elections=is_secret)
    elections = prepare_elections(meeting, seats=2, candidates=candidates)
    item = reload_meeting(meeting).current_item
    assert bool(ItemVotes(item).unanimous_election) == (not refusal)
    if refusal:
        with pytest.raises(BusinessRuleError, match=refusal):
            record_unanimous_vote(resolutions=elections, fingerprint=get_fingerprint(elections))
    else:
        record_unanimous_vote(resolutions=elections, fingerprint=get_fingerprint(elections))
        assert [len(election.elected) for election in ItemVotes(item).elections_to_proclaim] == [2, 2]


def test_colleges_vote_together_and_only_one_needs_a_second_round(meeting, secretary_client):
    elections = prepare_elections(meeting, seats=3, candidates=4)
    query = {"point": meeting.current_item_id}

    def post(name, data):
        return secretary_client.post(console_url(meeting, name), data, headers=HTMX, query_params=query)

    def read_projector():
        return get_page_text(secretary_client.get(console_url(meeting, "projector")))

    def hold_round(**options_by_college):
        page = post("open_vote", {"comment": "secret", "election": [election.pk for election in elections]})
        for ballot in Ballot.objects.running():
            name = ballot.resolution.college.name
            for number in range(1, 5):
                cast_member_vote(
                    ballot, meeting, f"{name} {number}", *ballot.options[: options_by_college[name]]
                )
        assert read_projector().count("4 sur 4") == len(options_by_college)
        return post("votes", {"clore": get_button_value(page, "clore")})

    assert "Voter un autre tour" in hold_round(Hôpitaux=3, Libéraux=2).text
    results = read_projector()
    assert "✓ Alix de Hôpitaux 3 4" in results and "Alix de Libéraux 3 0" in results
    assert 'hx-trigger="load"' in hold_round(Libéraux=1).text, "the proclamation opens by itself"
    later_item = meeting.items.exclude(pk=elections[0].item_id).last()
    moved_on = secretary_client.post(console_url(meeting, "action"), {"point": later_item.pk}, headers=HTMX)
    closing = secretary_client.get(console_url(meeting, "close_meeting"), headers=HTMX)
    for page in (moved_on, closing):
        assert "reste à proclamer" in page.text and f"?point={elections[0].item_id}&" in page.text
    form = get_page_text(secretary_client.get(console_url(meeting, "proclaim"), query, headers=HTMX))
    assert "Les mandats courent" in form and "Siège 1" not in form
    assert "6 mandats" in get_page_text(post("proclaim", {}))
    assert "déjà fait" in get_page_text(post("proclaim", {}))
    assert Mandate.objects.filter(origin=Mandate.Origin.ELECTION).count() == 6
    secretary_client.post(console_url(meeting, "action"), {"point": elections[0].item_id})
    assert "Libéraux Alix de Libéraux 1 Alix de Libéraux 2 Alix de Libéraux 3" in read_projector()


def test_projector_draws_no_figure_that_secrecy_withholds(meeting):
    texts = [create_resolution(meeting)]
    (ballot,) = record_unanimous_vote(resolutions=texts, fingerprint=get_fingerprint(texts))
    Ballot.objects.update(result_sheet=ballot.result_sheet | {"urns": []})
    slide = build_slide(ItemVotes(meeting.current_item))
    assert (slide.verdict, slide.panels[0].lines) == ("Adoptée", [])
