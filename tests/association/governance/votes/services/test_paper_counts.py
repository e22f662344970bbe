"""A teller confirms or contests a paper count from their own phone."""

from django.utils import timezone

from association.governance.votes.services import paper_counts
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import create_ballot, create_text, hands, read_refusal, reload
from tests.effects import record_effects

COUNT = [{"ballots": 6, "blank": 0, "void": 0, "votes": {"for": 4, "against": 2}}]


def test_paper_count_waits_for_a_teller_and_replaces_a_contested_one(meeting, members):
    for member in members[5:]:
        scenes.update(member, vote_weight=2)
    ballot = create_ballot(create_text(meeting), secret=True, is_count_contested=True)
    request = {"ballot": ballot, "user": None}
    tallies = [hands(3, 2), hands()]
    assert "Choisissez le scrutateur" in read_refusal(
        paper_counts.request_confirmation, tallies=tallies, **request
    )
    scenes.appoint(members[1], "assessor")
    assert "recomptez" in read_refusal(
        paper_counts.request_confirmation, tallies=[hands(6), hands()], **request
    )
    with record_effects() as effects:
        paper_counts.request_confirmation(tallies=tallies, **request)
    ballot = reload(ballot)
    assert (ballot.state, ballot.unconfirmed_tallies, ballot.is_count_contested) == (
        "counting",
        tallies,
        False,
    )
    assert (effects.actions, effects.emails) == (["governance.enter_count"], [])


def test_count_without_paper_ballots_needs_no_confirmation(meeting, members):
    by_hand = create_ballot(create_text(meeting))
    by_phone = create_ballot(create_text(meeting), dict.fromkeys(members, ["for"]), secret=True)
    for ballot, tally in ((by_hand, hands(6)), (by_phone, hands())):
        assert paper_counts.request_confirmation(ballot=ballot, tallies=[tally], user=None).state == "closed"


def test_teller_is_whoever_is_in_office_and_in_the_room(members):
    chair, teller, former, departed, *_ = members
    officer = scenes.appoint(teller, "assessor")
    scenes.update(scenes.appoint(former, "assessor"), until=timezone.now())
    scenes.appoint(departed, "assessor")
    scenes.leave(departed)
    assert paper_counts.get_teller([chair, teller]) == officer
    assert paper_counts.get_teller([chair, former, departed]) is None


def test_teller_confirms_the_counts_of_their_meeting_but_not_of_their_own_election(meeting, members):
    def await_teller(resolution, **fields):
        return scenes.add_past_ballot(
            resolution, **{"state": "counting", "unconfirmed_count": COUNT} | fields
        )

    teller = scenes.appoint(members[1], "assessor")
    expected = await_teller(create_text(meeting))
    await_teller(create_text(meeting), is_count_contested=True)
    await_teller(create_text(meeting), unconfirmed_count=[])
    await_teller(create_text(meeting), state="void")
    await_teller(create_text(scenes.create_meeting(meeting.body)))
    election = scenes.create_election(meeting, scenes.create_seats(1))
    scenes.stand(election, members[1])
    await_teller(election)
    assert paper_counts.get_ballots_to_confirm(teller) == [expected]


def test_confirming_the_figures_that_were_read_closes_the_ballot(meeting, members):
    teller = scenes.appoint(members[1], "assessor")
    ballot = create_ballot(create_text(meeting), secret=True, unconfirmed_count=COUNT)
    answer = {"teller": teller, "counts_hash": paper_counts.hash_counts([ballot]), "agrees": True}
    with record_effects() as effects:
        paper_counts.answer_counts(**answer)
    ballot = reload(ballot)
    assert (ballot.outcome, ballot.unconfirmed_count) == ("adopted", [])
    assert ballot.result_sheet["confirmed_by"] == "Alix Blanc"
    assert (effects.actions, effects.emails) == (["governance.confirm_count", "governance.close_ballot"], [])
    assert "Aucun dépouillement" in read_refusal(paper_counts.answer_counts, **answer)


def test_teller_in_office_contests_the_figures_that_they_read(meeting, members):
    teller = scenes.appoint(members[1], "assessor")
    former = scenes.update(scenes.appoint(members[2], "assessor"), until=timezone.now())
    ballot = create_ballot(create_text(meeting), secret=True, unconfirmed_count=[{"ballots": 1}])
    outdated = {"counts_hash": paper_counts.hash_counts([ballot]), "agrees": False}
    scenes.update(ballot, unconfirmed_count=COUNT)
    answer = {"counts_hash": paper_counts.hash_counts([reload(ballot)]), "agrees": False}
    assert "relisez-les" in read_refusal(paper_counts.answer_counts, teller=teller, **outdated)
    assert "Aucun dépouillement" in read_refusal(paper_counts.answer_counts, teller=former, **answer)
    with record_effects() as effects:
        paper_counts.answer_counts(teller=teller, **answer)
    ballot = reload(ballot)
    assert (ballot.state, ballot.is_count_contested) == ("counting", True)
    assert (effects.actions, effects.emails) == (["governance.contest_count"], [])
