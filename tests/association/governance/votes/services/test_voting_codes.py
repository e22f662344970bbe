"""The codes with which a member who has no account votes from one phone."""

from association.governance.models import VotingCode
from association.governance.votes.services.voting_codes import issue_code, redeem_code
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import read_refusal
from tests.effects import record_effects


def test_new_code_revokes_the_earlier_one_and_is_not_stored(members, secretary):
    earlier = issue_code(participant=members[0])
    with record_effects() as effects:
        code = issue_code(participant=members[0], user=secretary)
    row = VotingCode.objects.get()
    assert (row.participant, row.issued_by, row.used) == (members[0], secretary, False)
    assert code not in row.digest
    assert (effects.actions, effects.emails) == (["governance.issue_voting_code"], [])
    assert "pas valide" in read_refusal(redeem_code, earlier, "téléphone")


def test_code_is_for_a_voting_member_who_is_present(members):
    scenes.leave(members[0])
    assert "d’abord l’arrivée" in read_refusal(issue_code, participant=members[0])
    assert "ne vote pas" in read_refusal(issue_code, participant=scenes.update(members[1], vote_weight=0))


def test_code_works_on_one_phone_until_the_meeting_ends(meeting, members, secretary):
    code = issue_code(participant=members[0])
    with record_effects() as effects:
        for typed in (code.lower(), code):
            assert redeem_code(typed, "téléphone", secretary).participant == members[0]
    assert [(entry.action, entry.user) for entry in effects.entries] == [
        ("governance.use_voting_code", secretary)
    ]
    assert effects.emails == []
    assert "autre téléphone" in read_refusal(redeem_code, code, "voisin")
    scenes.update(meeting, state="closed")
    assert "pas valide" in read_refusal(redeem_code, code, "téléphone")
