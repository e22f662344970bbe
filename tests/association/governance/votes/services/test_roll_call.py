"""Recording the answers of a roll call alongside the votes by phone."""

import pytest
from django_tasks_db.models import DBTaskResult

from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import roll_call
from association.governance.votes.services.roll_call_answers import get_elector_answer
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import create_ballot, create_text, read_refusal, reload
from tests.effects import record_effects


def call(ballot, member, answer):
    elector = ballot.electors.get(participant=member)
    return read_refusal(roll_call.record_roll_call_answer, ballot=ballot, answer=answer, elector=elector.pk)


def get_answers(ballot):
    return [get_elector_answer(elector) for elector in ballot.electors.all()]


def test_answer_for_all_applies_to_those_present_who_have_not_answered(meeting, members):
    by_phone, called, declined, departed, *_ = members
    ballot = create_ballot(create_text(meeting), {by_phone: [AGAINST]})
    scenes.leave(departed)
    with record_effects() as effects:
        for member, answer in ((called, "pour"), (called, "abstention"), (declined, "absent")):
            assert call(ballot, member, answer) == ""
        assert roll_call.record_roll_call_answer(ballot=ballot, answer="pour") == 2
    assert get_answers(ballot) == ["contre", "abstention", "absent", None, "pour", "pour"]
    assert [elector.participant for elector in roll_call.get_phone_voters(ballot)] == [by_phone]
    assert [entry.data.get("instead_of") for entry in effects.entries] == [None, "pour", None, None]
    assert (effects.actions, effects.emails) == (["governance.call_name"] * 4, [])
    assert "déjà été appelés" in read_refusal(roll_call.record_roll_call_answer, ballot=ballot, answer="pour")
    assert "depuis son téléphone" in call(ballot, by_phone, "pour")
    assert "quitté la salle" in call(ballot, departed, "pour")


def test_vote_by_correspondence_in_a_show_of_hands_is_not_a_vote_by_phone(meeting, members):
    ballot = create_ballot(create_text(meeting), {members[0]: [FOR]}, by_phone=False)
    assert not roll_call.get_phone_voters(ballot).exists()


@pytest.mark.parametrize("fields", [{"secret": True}, {"state": "closed"}])
def test_answers_are_taken_only_while_a_recorded_vote_runs(meeting, members, fields):
    ballot = create_ballot(create_text(meeting), {}, **fields)
    assert "Aucun appel nominal" in call(ballot, members[0], "pour")


def test_member_who_left_is_told_only_if_their_answer_changes(meeting, members):
    ballot = create_ballot(create_text(meeting), {})
    call(ballot, members[1], "contre")
    scenes.leave(members[1])
    for answer, emails in (("contre", []), ("pour", [("governance.acted_for_you", "blanc@membres.invalid")])):
        with record_effects() as effects:
            assert call(ballot, members[1], answer) == ""
        assert effects.emails == emails


@pytest.mark.parametrize("is_recount", [False, True])
def test_answer_is_that_of_who_sits_now_but_a_recount_keeps_who_sat_and_tells_them(
    meeting, members, is_recount
):
    blanc = members[1]
    ballot = create_ballot(create_text(meeting), {})
    call(ballot, blanc, "contre")
    first = blanc.presences.get()
    scenes.leave(blanc)
    second = scenes.arrive(blanc)
    scenes.update(ballot, corrections=[["Rejetée", "Coquille"]] if is_recount else [])
    with record_effects() as effects:
        call(ballot, blanc, "pour")
    assert ballot.electors.get(participant=blanc).presence == (first if is_recount else second)
    assert effects.emails == ([("governance.acted_for_you", "blanc@membres.invalid")] if is_recount else [])


def test_ending_a_roll_call_closes_the_phones_and_counts_the_answers(meeting, members):
    ballot = create_ballot(create_text(meeting), {members[0]: [FOR]}, state="open")
    with record_effects() as effects:
        roll_call.end_roll_call(ballot=ballot)
    assert (reload(ballot).outcome, reload(ballot).result_sheet["voter_count"]) == ("adopted", 1)
    assert (effects.actions, effects.emails) == (["governance.close_phones", "governance.close_ballot"], [])
    assert DBTaskResult.objects.filter(task_path__endswith="notify_proxy_givers").exists()
    secret = create_ballot(create_text(meeting), {}, secret=True)
    assert "pas par appel nominal" in read_refusal(roll_call.end_roll_call, ballot=secret)
