"""A member declares a conflict of interest on an item, and the chair rules on it."""

from association.governance.votes.services.interests import declare_interest, settle_interest
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import add_past_ballot, create_text, read_refusal, reload
from tests.effects import record_effects


def test_member_declares_one_interest_for_an_item_in_one_line(meeting, members, secretary):
    item = meeting.current_item
    item.interests.create(participant=members[0], reason="Bailleur")
    declaration = {"item": item, "participant": members[1], "user": secretary}
    assert "Précisez" in read_refusal(declare_interest, reason=" ", **declaration)
    with record_effects() as effects:
        interest = reload(declare_interest(reason="Titulaire\n\ndu marché", **declaration))
    assert (interest.reason, interest.withdraws, interest.declared_by) == (
        "Titulaire du marché",
        None,
        secretary,
    )
    assert (effects.actions, effects.emails) == (["governance.declare_interest"], [])
    assert "déjà déclaré" in read_refusal(declare_interest, reason="Encore", **declaration)


def test_member_is_told_once_that_they_withdraw_if_they_had_a_vote(meeting, members):
    def settle(interest, withdraws):
        with record_effects() as effects:
            settle_interest(interest=interest, withdraws=withdraws)
        assert reload(interest).withdraws == withdraws
        assert effects.actions == ["governance.settle_interest"]
        return effects.emails

    scenes.update(members[2], vote_weight=0)
    voting, advisory = (
        meeting.current_item.interests.create(participant=member, reason="Bailleur")
        for member in members[1:3]
    )
    assert settle(voting, False) == []
    assert settle(voting, True) == [("governance.acted_for_you", "blanc@membres.invalid")]
    assert settle(voting, True) == []
    assert settle(advisory, True) == []


def test_interests_are_fixed_once_a_vote_on_the_item_has_begun(meeting, members):
    declaration = {"item": meeting.current_item, "reason": "Bailleur"}
    text = create_text(meeting)
    add_past_ballot(text, "void")
    interest = declare_interest(participant=members[0], **declaration)
    add_past_ballot(text, "open")
    assert "déjà eu lieu" in read_refusal(declare_interest, participant=members[1], **declaration)
    assert "déjà eu lieu" in read_refusal(settle_interest, interest=interest, withdraws=True)
