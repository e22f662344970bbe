"""The e-mail that tells a member what their proxy holder answered at a roll call."""

from association.governance.votes.rules.tallies import AGAINST
from association.governance.votes.services.roll_call_answers import notify_proxy_givers
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import create_ballot, create_text
from tests.effects import record_effects


def hold_roll_call(meeting, holder, *givers):
    """Have the first member answer « contre » for everybody, and hold the proxies of the others."""
    ballot = create_ballot(create_text(meeting), dict.fromkeys((holder, *givers), [AGAINST]), state="closed")
    ballot.electors.update(by_roll_call=True)
    ballot.electors.filter(participant__in=givers).update(caster=holder)
    return ballot


def test_givers_are_told_once_of_a_spoken_answer_or_of_none(meeting, members):
    holder, called, by_phone, silent, elsewhere, _ = members
    ballot = hold_roll_call(meeting, holder, called, by_phone, silent)
    ballot.electors.filter(participant__in=[by_phone, silent]).update(by_roll_call=False)
    ballot.electors.filter(participant=silent).update(voted=False, choice=None)
    hold_roll_call(meeting, holder, elsewhere)
    with record_effects() as effects:
        for _ in range(2):
            notify_proxy_givers.call(ballot.pk)
    assert [address for _, address in effects.emails] == ["blanc@membres.invalid", "dumas@membres.invalid"]
    first, second = effects.messages
    assert "contre" in first.text
    assert "budget" in first.text
    assert ":noted:absent:" in second.key


def test_giver_is_not_sent_a_confidential_text(meeting, members):
    meeting.items.update(audience="confidential")
    with record_effects() as effects:
        notify_proxy_givers.call(hold_roll_call(meeting, *members[:2]).pk)
    [message] = effects.messages
    assert "un texte confidentiel" in " ".join(message.text.split())
    assert "budget" not in message.text


def test_former_representative_is_sent_neither_the_text_nor_the_answer(meeting, members):
    ballot = hold_roll_call(meeting, *members[:2])
    scenes.leave(members[1])
    members[1].organisation.representatives.update(person=scenes.create_named_person("Suite"))
    with record_effects() as effects:
        notify_proxy_givers.call(ballot.pk)
    quotes_text = {message.address: "budget" in message.text for message in effects.messages}
    assert quotes_text == {"blanc@membres.invalid": False, "suite@membres.invalid": True}
