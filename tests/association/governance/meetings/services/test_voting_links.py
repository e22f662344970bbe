"""Who is e-mailed a link that votes."""

import re

from association.governance.meetings.services import voting_links
from association.governance.meetings.services.delegates import DelegateLink
from association.governance.meetings.services.meeting_emails import ConvocationLink
from association.governance.meetings.services.voting_links import DelegateVotingLink, VotingLink
from association.governance.models import Delegate
from association.governance.votes.services.ballots import open_ballot
from tests.association.governance.meetings.scenes import (
    DELEGATE,
    add_delegate,
    add_member,
    add_officer,
    add_past_presence,
    add_text,
    arrive,
    create_person,
    emails,
    get_address,
    get_email,
    set_open,
    update,
)
from tests.effects import record_effects


def load_link(message, link_class=VotingLink):
    parts = re.search(r"/seances/\S+", message.text)[0].split("/")
    return link_class.load(max(parts, key=len))


def test_only_a_convened_attendee_who_can_vote_by_phone_gets_a_link(assembly, albi, brive, cahors, dax):
    silent = add_member(assembly, "Foix", albi.college, create_person("Foix", has_email=False))
    presences = [
        arrive(albi),
        arrive(update(brive, no_vote_reason="Cotisation impayée")),
        arrive(update(cahors, invited_at=None)),
        arrive(dax, remote=True),
        arrive(silent),
    ]

    with record_effects() as effects:
        voting_links.send_voting_links(assembly, presences)
    update(assembly.rule_set, remote_voting=True)
    with record_effects() as later:
        voting_links.send_voting_links(assembly, presences)

    assert effects.emails == emails(voting_link="Albi")
    assert later.emails == emails(voting_link="Dax")
    link = load_link(get_email(effects, "Albi"))
    assert (link.target, link.person, link.can_vote) == (albi, albi.person, True)


def test_a_link_is_sent_again_for_another_arrival_or_occasion(assembly, albi):
    presences = [add_past_presence(albi), arrive(albi)]

    with record_effects() as effects:
        voting_links.send_voting_links(assembly, presences)
        voting_links.send_voting_links(assembly, presences, occasion="asked")

    assert effects.emails == emails(voting_link="Albi Albi Albi")


def test_a_delegate_gets_a_link_only_if_announced_under_that_name_with_an_address(
    assembly, albi, brive, cahors, dax
):
    foix = add_member(assembly, "Foix", albi.college)
    answer = add_delegate(albi)
    add_delegate(brive, Delegate("Léo Blanc", email=get_address("Blanc")))
    add_delegate(cahors, Delegate(DELEGATE.name))
    DelegateLink.revoke(add_delegate(dax))
    members = (albi, brive, cahors, dax, foix)

    with record_effects() as effects:
        for number, member in enumerate(members):
            presence = arrive(member, delegate_name=DELEGATE.name)
            voting_links.send_voting_links(assembly, [presence], occasion=str(number))

    assert effects.emails == emails(voting_link="Noyer")
    link = load_link(effects.messages[0], DelegateVotingLink)
    assert (link.target, link.can_vote) == (answer, True)


def test_the_link_to_vote_in_writing_goes_to_the_representative_who_asks(albi):
    with record_effects() as effects:
        voting_links.send_postal_voting_link(participant=albi, person=albi.person)

    assert effects.emails == emails(voting_link="Albi")
    assert load_link(effects.messages[0], ConvocationLink).can_vote


def test_a_member_who_was_not_convened_has_no_voting_link(albi):
    update(albi, invited_at=None)

    assert VotingLink.load(VotingLink(albi, albi.person).token) is None


def test_nothing_is_remembered_between_polls_on_several_machines(db, monkeypatch, settings):
    monkeypatch.setitem(settings.CACHES, "shared", settings.CACHES["default"])

    assert [voting_links.cached_until_write("key", lambda n=n: n) for n in (1, 2)] == [1, 2]


def test_a_smaller_body_gets_its_links_at_its_first_vote_by_phone(board, petit, roux):
    add_officer(arrive(petit))
    arrive(roux)
    item = update(set_open(board), current_item=board.items.get()).current_item

    with record_effects() as effects:
        open_ballot(resolution=add_text(item), by_phone=True)

    assert effects.emails == emails(voting_link="Petit Roux")
