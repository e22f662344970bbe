"""Replacing the personal links of one member."""

import re

import pytest
from django.utils import timezone

from association.governance.meetings.services import link_replacement
from association.governance.meetings.services.delegates import DelegateLink
from association.governance.meetings.services.meeting_emails import ConvocationLink, MinutesLink
from association.governance.meetings.services.voting_links import VotingLink
from association.governance.models import Delegate
from association.merging.services.merging import merge
from tests.association.governance.meetings.scenes import (
    DELEGATE,
    actions,
    add_delegate,
    add_deputy,
    arrive,
    create_person,
    emails,
    get_address,
    get_roles,
    refusal,
    set_open,
    update,
)
from tests.effects import record_effects


def test_the_representatives_lose_their_links_and_the_convened_one_gets_another(assembly, albi, brive):
    deputy = add_deputy(albi)
    links = [
        ConvocationLink(albi, albi.person),
        VotingLink(albi, deputy),
        ConvocationLink(brive, brive.person),
    ]
    arrive(brive)

    with record_effects() as effects:
        link_replacement.replace_links(meeting=assembly, participant=albi)

    assert [bool(ConvocationLink.load(link.token)) for link in links] == [False, False, True]
    assert effects.actions == actions("replace_links")
    assert effects.emails == emails(new_link="Albi")
    token = re.search(r"/seances/([^/]+)", effects.messages[0].text)[1]
    assert ConvocationLink.load(token).target == albi


def test_replaced_links_stay_so_after_a_merge(assembly, albi):
    former = ConvocationLink(albi, albi.person).token
    link_replacement.replace_links(meeting=assembly, participant=albi)
    new = ConvocationLink(albi, albi.person).token

    merge(
        model="people.Person", survivor_id=create_person("Double").pk, absorbed_id=albi.person_id, user=None
    )

    assert [bool(ConvocationLink.load(token)) for token in (former, new)] == [False, True]


def test_an_attendee_also_gets_a_new_voting_link(assembly, albi):
    arrive(albi)

    with record_effects() as effects:
        link_replacement.replace_links(meeting=set_open(assembly), participant=albi)

    assert effects.emails == emails(new_link="Albi", voting_link="Albi")


@pytest.mark.parametrize(
    ("via", "sent"), [("link", {}), ("staff", {"delegate": "Noyer", "voting_link": "Noyer"})]
)
def test_a_delegate_loses_the_link_and_gets_another_only_if_staff_entered_the_address(
    assembly, albi, brive, via, sent
):
    add_deputy(albi)
    other = add_delegate(brive, Delegate("Léo Blanc", email=get_address("Blanc")))
    tokens = [DelegateLink(answer).token for answer in (add_delegate(albi, via=via), other)]
    arrive(albi, delegate_name=DELEGATE.name)

    with record_effects() as effects:
        link_replacement.replace_links(meeting=assembly, participant=albi)

    assert [bool(DelegateLink.load(token)) for token in tokens] == [False, True]
    assert effects.emails == emails(new_link="Albi", **sent)


def test_a_deputy_of_two_members_exposes_the_delegates_of_both(assembly, albi, brive):
    add_deputy(brive, person=add_deputy(albi))
    token = DelegateLink(add_delegate(brive)).token

    link_replacement.replace_links(meeting=assembly, participant=albi)

    assert DelegateLink.load(token) is None


def test_once_the_minutes_are_sent_their_link_is_the_one_replaced(assembly, albi):
    update(assembly, state="drafted", minutes_sent_at=timezone.now())
    add_delegate(albi, via="staff")
    token = MinutesLink(albi, albi.person).token

    with record_effects() as effects:
        link_replacement.replace_links(meeting=assembly, participant=albi)

    assert MinutesLink.load(token) is None
    assert effects.emails == emails(minutes="Albi")


def test_a_representative_without_an_address_is_sent_nothing(assembly, albi):
    albi.person.emails.all().delete()

    with record_effects() as effects:
        link_replacement.replace_links(meeting=assembly, participant=albi)

    assert (effects.actions, effects.emails) == (actions("replace_links"), [])


def test_there_must_be_a_link_to_replace(assembly, albi, brive):
    get_roles(albi).delete()

    with refusal("Personne ne représente"):
        link_replacement.replace_links(meeting=assembly, participant=albi)
    with refusal("est levée"):
        link_replacement.replace_links(meeting=update(assembly, state="closed"), participant=brive)


def test_a_delegate_of_another_member_gets_no_new_voting_link(assembly, albi, brive):
    add_delegate(brive, via="staff")
    arrive(brive, delegate_name=DELEGATE.name)

    with record_effects() as effects:
        link_replacement.replace_links(meeting=assembly, participant=albi)

    assert effects.emails == emails(new_link="Albi")
