"""Delegates: their name, their link, and the e-mails that they get."""

from association.governance.meetings.console.participants import load_participants
from association.governance.meetings.services import delegates
from association.governance.meetings.services.delegates import DelegateLink
from association.governance.meetings.services.meeting_emails import ConvocationLink
from association.governance.meetings.services.voting_links import DelegateVotingLink
from association.governance.models import Delegate
from association.governance.votes.services import ballots, counting
from cms.core.errors import get_refusal
from tests.association.governance.meetings.scenes import (
    DELEGATE,
    add_answer,
    add_delegate,
    add_guest,
    add_member,
    add_officer,
    add_text,
    arrive,
    emails,
    get_address,
    get_times,
    read_email,
    refusal,
    set_open,
    share_representative,
    update,
)
from tests.effects import record_effects

BLANC = Delegate("Léo Blanc", email=get_address("Blanc"))


def test_a_delegate_is_tidied_and_needs_a_name_and_rules_that_allow_one(assembly, albi):
    typed = Delegate(" Inès  Noyer ", "directrice ", "Noyer@essais.invalid")
    assert delegates.clean_delegate(albi, typed) == DELEGATE

    for unnamed in (None, Delegate(" ")):
        with refusal("le prénom et le nom"):
            delegates.clean_delegate(albi, unnamed)
    with refusal("ne permettent pas"):
        delegates.clean_delegate(add_guest(assembly), DELEGATE)

    update(assembly.rule_set, allows_delegates=False)
    with refusal("ne permettent pas"):
        delegates.clean_delegate(albi, DELEGATE)


def test_a_link_writes_to_five_addresses_at_most(albi):
    add_delegate(albi, Delegate("Léo Blanc"))
    add_delegate(albi, BLANC, via="staff")
    for number in range(4):
        add_delegate(albi, Delegate("Léo Blanc", email=f"{number}@essais.invalid"))
    delegates.check_address_limit(albi, DELEGATE)
    add_delegate(albi, DELEGATE)

    with refusal("demandez au secrétariat"):
        delegates.check_address_limit(albi, BLANC)

    assert not get_refusal(delegates.check_address_limit, albi, DELEGATE)
    assert not get_refusal(delegates.check_address_limit, albi, Delegate("Sans adresse"))


def test_the_link_of_a_delegate_reads_but_does_not_vote_and_ends_with_the_answer(albi, brive):
    answer = add_delegate(albi)
    token = DelegateLink(answer).token

    assert DelegateLink.load(token).target == answer
    assert not DelegateLink.load(token).can_vote
    assert DelegateLink.load(DelegateVotingLink(answer).token).can_vote
    assert ConvocationLink.load(token) is None
    assert DelegateLink.load(DelegateLink(add_delegate(brive, Delegate("Sans adresse"))).token) is None

    add_answer(albi, "present")
    assert DelegateLink.load(token) is None


def test_the_link_of_a_delegate_ends_with_the_meeting_or_the_rule_that_allowed_it(assembly, albi):
    token = DelegateLink(add_delegate(albi)).token

    update(assembly.rule_set, allows_delegates=False)
    assert DelegateLink.load(token) is None

    update(assembly.rule_set, allows_delegates=True)
    update(assembly, **get_times(-1))
    assert DelegateLink.load(token) is None


def test_a_link_acts_for_the_members_whose_representative_named_the_same_delegate(
    assembly, albi, brive, cahors, dax
):
    foix = add_member(assembly, "Foix", albi.college)
    for member in (brive, cahors, dax):
        share_representative(albi, member)
    answer = add_delegate(albi)
    add_delegate(brive)
    add_delegate(cahors, Delegate("Léo Blanc", email=DELEGATE.email))
    add_delegate(dax, Delegate(DELEGATE.name, email=BLANC.email))
    add_delegate(foix)

    assert delegates.get_delegated_members(answer) == [albi, brive]
    assert delegates.get_delegate_answers(assembly).count() == 5


def test_members_without_a_representative_never_share_a_delegate(albi, brive):
    first, second = (add_delegate(update(member, person=None)) for member in (albi, brive))

    assert delegates.get_delegated_members(first) == [albi]
    assert delegates.get_delegate_key(first) != delegates.get_delegate_key(second)


def test_each_delegate_who_has_an_address_gets_one_email(assembly, albi, brive, cahors):
    share_representative(albi, brive)
    announced = [add_delegate(albi), add_delegate(brive), add_delegate(cahors, Delegate("Sans adresse"))]

    with record_effects() as effects:
        delegates.notify_delegates(assembly, announced, "moved")

    assert effects.emails == emails(delegate="Noyer")
    assert "les membres « CH Albi » et « CH Brive »" in read_email(effects, "Noyer")
    assert "/seances/" in read_email(effects, "Noyer")


def test_a_delegate_named_from_a_replaced_link_gets_no_new_link_but_hears_of_a_cancellation(
    assembly, albi, brive
):
    announced = [add_delegate(albi), add_delegate(brive, BLANC, via="staff")]
    for answer in announced:
        DelegateLink.revoke(answer)

    with record_effects() as moved:
        delegates.notify_delegates(assembly, announced, "moved")
    with record_effects() as cancelled:
        delegates.notify_delegates(assembly, announced, "cancelled")

    assert moved.emails == emails(delegate="Blanc")
    assert cancelled.emails == emails(delegate="Blanc Noyer")
    assert "/seances/" not in read_email(cancelled, "Noyer")


def test_the_delegate_of_two_members_is_one_voter_for_secrecy(assembly, albi, brive, cahors, monkeypatch):
    monkeypatch.setattr(counting, "MIN_VOTERS_FOR_SECRECY", 2)
    monkeypatch.setattr(counting, "MIN_NON_VOTERS_IF_CUT_SHORT", 0)
    share_representative(albi, brive)
    for member in (albi, brive):
        arrive(member, delegate_name=DELEGATE.name)
    add_officer(arrive(cahors))
    item = update(set_open(assembly), current_item=assembly.items.get()).current_item
    ballot = ballots.open_ballot(resolution=add_text(item), by_phone=True)
    assert ballot.electors.filter(participant__in=[albi, brive]).update(voted=True) == 2

    with refusal("Trop peu de personnes"):
        counting.close_without_manual_count(ballot=update(ballot, secret=True, state="counting"))


def test_the_console_expects_the_announced_delegate(assembly, albi):
    add_delegate(albi)

    assert load_participants(assembly).get_line(albi.pk).expected_attendee == DELEGATE
