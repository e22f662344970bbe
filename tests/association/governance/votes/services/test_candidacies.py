"""A member stands in an election, or withdraws, from their convocation."""

import pytest

from association.governance.votes.services.candidacies import get_open_posts, set_own_candidacy
from cms.core.dated import today
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import create_election, read_refusal, reload, stand, update
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture


@shared_fixture
def election(meeting, members):
    """The election of a seat of « Hôpitaux », whose outgoing holder is Adam and whose deputy is Blanc."""
    adam, blanc, *_ = members
    [seat] = scenes.create_seats(1, scenes.get_college())
    scenes.hold(seat, adam.person, organisation=adam.organisation, renewal_year=today().year)
    scenes.hold(seat, blanc.person, organisation=blanc.organisation, kind="deputy")
    return create_election(meeting, [seat])


def get_posts(member):
    return get_open_posts(reload(member), member.person)


def answer(member, key, stands):
    with record_effects() as effects:
        set_own_candidacy(participant=member, person=member.person, post_key=key, stands=stands)
    return effects


def test_member_of_the_college_stands_and_withdraws_once(members, election):
    castan = members[2]
    [row] = get_posts(castan)
    assert not row.is_asked
    assert answer(castan, row.post.key, False).actions == []
    effects = answer(castan, row.post.key, True)
    assert (effects.actions, effects.emails) == (["governance.stand"] * 2, [])
    assert answer(castan, row.post.key, True).actions == []
    assert election.candidates.get(withdrawn=False).organisation == castan.organisation
    effects = answer(castan, row.post.key, False)
    assert effects.emails == [("governance.candidate_withdrawn", "castan@membres.invalid")]
    assert election.candidates.get().withdrawn


@pytest.mark.parametrize("stands", [True, False])
def test_outgoing_holder_is_asked_until_they_answer_and_stands_with_their_deputy(members, election, stands):
    adam, blanc, *_ = members
    [row] = get_posts(adam)
    assert row.is_asked
    answer(adam, row.post.key, stands)
    candidate = election.candidates.get()
    assert (candidate.withdrawn, candidate.deputy) == ((False, blanc.person) if stands else (True, None))
    assert not get_posts(adam)[0].is_asked


def test_post_of_another_college_or_for_a_general_practitioner_is_closed(members, election):
    castan = members[2]
    [row] = get_posts(castan)
    reader = {"participant": members[4], "person": members[4].person}
    assert "au secrétariat" in read_refusal(set_own_candidacy, post_key=row.post.key, stands=True, **reader)
    election.seats.update(for_general_practitioner=True)
    assert get_posts(castan) == []


@pytest.mark.parametrize("reason", ["guest", "draft", "day is past", "confidential", "voted", "lists"])
def test_nobody_stands_from_a_convocation_that_does_not_offer_the_election(
    meeting, members, election, reason
):
    castan = members[2]
    match reason:
        case "guest":
            update(castan, is_guest=True, vote_weight=0)
        case "draft":
            update(meeting, state="draft")
        case "day is past":
            past = scenes.create_meeting(meeting.body, "draft", in_days=-2)
            update(meeting, state="convened", starts_at=past.starts_at, ends_at=past.ends_at)
        case "confidential":
            meeting.items.update(audience="confidential")
        case "voted":
            scenes.add_past_ballot(election)
        case "lists":
            scenes.set_rules(election_method="winner")
    assert get_posts(castan) == []


def test_candidate_on_a_list_can_withdraw_but_not_enter_themselves(members, election):
    scenes.set_rules(election_method="winner")
    stand(election, members[2], list_name="A")
    [row] = get_posts(members[2])
    assert answer(members[2], row.post.key, True).actions == []
    answer(members[2], row.post.key, False)
    assert election.candidates.get().withdrawn


def test_candidate_for_one_office_is_offered_neither_the_others_nor_a_seat_that_is_not_elected(
    meeting, members
):
    presidency, secretariat, _ = scenes.create_offices("president", "secretary", "treasurer")
    election = create_election(meeting, [presidency, secretariat])
    assert [row.post.name for row in get_posts(members[0])] == ["Présidence", "Secrétariat"]
    stand(election, members[0], secretariat)
    assert [row.post.name for row in get_posts(members[0])] == ["Secrétariat"]


def test_outgoing_member_who_declined_may_still_stand(members, election):
    [row] = get_posts(members[0])
    for stands in (False, True):
        answer(members[0], row.post.key, stands)
    assert election.candidates.get(withdrawn=False).deputy == members[1].person
