"""Answers to a convocation, and who hears of them."""

import re

import pytest
from django.utils import timezone

from association.governance.meetings.services import answers
from association.governance.meetings.services.delegates import DelegateLink
from association.governance.meetings.services.meeting_emails import ConvocationLink
from association.governance.models import Body, Delegate, Meeting, RuleSet
from association.people.models import Person
from tests.association.governance.meetings.scenes import (
    DELEGATE,
    actions,
    add_answer,
    add_delegate,
    add_deputy,
    add_guest,
    add_past_presence,
    add_proxy,
    arrive,
    emails,
    get_address,
    invite,
    read_email,
    refusal,
    reload,
    share_representative,
    update,
)
from tests.calendar_client import CalendarClient
from tests.effects import record_effects


def test_every_change_of_answer_is_kept_and_a_repeated_one_is_not(albi):
    with record_effects() as effects:
        for kind in ("present", "present", "absent"):
            answers.record_answer(participant=albi, kind=kind, via="link")

    assert list(albi.answers.values_list("kind", "via")) == [("present", "link"), ("absent", "link")]
    assert effects.actions == actions("answer", "answer")
    assert effects.emails == []


def test_the_same_answer_is_a_new_one_after_the_date_changed(assembly, albi):
    first = add_answer(albi)
    update(assembly, answers_reset_at=timezone.now())

    assert answers.record_answer(participant=albi, kind="present", via="link") != first


def test_answering_with_a_proxy_gives_it_and_coming_takes_it_back(albi, brive, cahors):
    for holder in (cahors, brive, brive):
        answers.record_answer(participant=albi, kind="proxy", holder=holder, via="link", by=albi.person)
    assert albi.answers.count() == 2
    assert albi.given_proxies.get(ended_at=None).holder == brive

    with record_effects() as effects:
        answers.record_answer(participant=albi, kind="present", via="link", by=albi.person)

    assert albi.given_proxies.get(holder=brive).end_reason == "revoked"
    assert effects.actions == actions("end_proxy", "answer")
    assert effects.emails == emails(proxy_taken_back="Brive")


def test_only_an_absence_returns_the_proxies_received(albi, brive):
    proxy = add_proxy(brive, albi)
    answers.record_answer(participant=albi, kind="present", via="link")
    assert reload(proxy).ended_at is None

    with record_effects() as effects:
        answers.record_answer(participant=albi, kind="absent", via="link")

    assert reload(proxy).end_reason == "declined"
    assert effects.emails == emails(proxy_refused="Brive")


def test_each_channel_takes_a_limited_number_of_answers_until_the_link_is_replaced(
    assembly, albi, monkeypatch
):
    monkeypatch.setattr(answers, "MAX_ANSWERS", 1)
    add_answer(albi, via="staff")
    add_answer(albi, via="link")
    add_proxy(albi, end_reason="revoked")

    with refusal("trop souvent"):
        answers.record_answer(participant=albi, kind="absent", via="link")

    assert answers.record_answer(participant=albi, kind="absent", via="space").via == "space"
    assert answers.record_answer(participant=albi, kind="present", via="staff").via == "staff"
    ConvocationLink.revoke(assembly, [albi.person])
    assert answers.record_answer(participant=albi, kind="absent", via="link").via == "link"


def test_a_proxy_can_be_taken_back_beyond_the_limit_but_not_changed(albi, brive, monkeypatch):
    monkeypatch.setattr(answers, "MAX_ANSWERS", 1)
    add_answer(albi, "proxy")
    proxy = add_proxy(albi)

    with refusal("trop souvent"):
        answers.record_answer(participant=albi, kind="proxy", holder=brive, via="link")
    answers.record_answer(participant=albi, kind="present", via="link", by=albi.person)

    assert reload(proxy).end_reason == "revoked"


def test_a_deputy_is_told_when_expected_and_when_released(albi):
    first = add_deputy(albi, "Second")
    other = add_deputy(albi, "Tiers")

    with record_effects() as announced:
        for _ in range(2):
            answers.record_answer(participant=albi, kind="deputy", deputy=first, via="link")
    with record_effects() as replaced:
        answers.record_answer(participant=albi, kind="deputy", deputy=other, via="link")
    with record_effects() as released:
        answers.record_answer(participant=albi, kind="present", via="link")

    assert announced.emails == emails(deputy_expected="Second")
    assert replaced.emails == emails(deputy_released="Second", deputy_expected="Tiers")
    assert released.emails == emails(deputy_released="Tiers")
    assert not CalendarClient.from_outbox(get_address("Tiers")).events


def test_an_expected_deputy_withdraws_once_and_the_member_keeps_its_proxies(albi, brive):
    deputy = add_deputy(albi)
    add_answer(albi, "deputy", deputy=deputy)
    invite(albi, deputy)
    proxy = add_proxy(brive, albi)

    with record_effects() as effects:
        for _ in range(2):
            answer = answers.withdraw_deputy(participant=albi, deputy=deputy, via="link")

    assert (answer.kind, answer.deputy, albi.answers.count()) == ("absent", deputy, 2)
    assert reload(proxy).ended_at is None
    assert effects.actions == actions("answer")
    assert effects.emails == emails(deputy_away="Albi", invitation_withdrawn="Second")

    with record_effects() as later:
        answers.record_answer(participant=albi, kind="present", via="link")
    assert later.emails == []


def test_a_deputy_who_is_not_expected_cannot_withdraw(albi):
    deputy = add_deputy(albi)
    other = add_deputy(albi, "Tiers")

    for kind, named in [(None, None), ("absent", None), ("deputy", other), ("present", deputy)]:
        if kind:
            add_answer(albi, kind, deputy=named)
        with refusal("plus attendue"):
            answers.withdraw_deputy(participant=albi, deputy=deputy, via="link")


def test_a_delegate_gets_a_link_once_and_no_record_and_the_member_a_receipt(albi):
    with record_effects() as effects:
        for _ in range(2):
            answers.record_answer(
                participant=albi, kind="delegate", delegate=DELEGATE, via="link", by=albi.person
            )

    assert albi.answers.get().delegate == DELEGATE
    assert not Person.objects.filter(last_name__contains="Noyer").exists()
    assert effects.emails == emails(delegate="Noyer", acted_for_you="Albi")
    assert "/seances/" in read_email(effects, "Noyer")
    assert "Inès Noyer" in read_email(effects, "Albi")


def test_a_replaced_delegate_is_released_unless_only_the_name_is_corrected(albi, brive):
    add_delegate(brive)
    add_delegate(albi, Delegate("Inès Noyé", email=DELEGATE.email))
    other = Delegate("Léo Blanc", email=get_address("Blanc"))

    with record_effects() as corrected:
        answers.record_answer(participant=albi, kind="delegate", delegate=DELEGATE, via="staff")
    with record_effects() as replaced:
        answers.record_answer(participant=albi, kind="delegate", delegate=other, via="staff")

    assert corrected.emails == emails(delegate="Noyer", acted_for_you="Albi")
    assert replaced.emails == emails(delegate="Blanc Noyer", acted_for_you="Albi")
    assert "plus attendue" in read_email(replaced, "Noyer")


def test_the_delegate_of_two_members_gets_one_email_and_keeps_a_link_for_the_second(albi, brive, cahors):
    share_representative(albi, brive)
    add_delegate(cahors, Delegate("Léo Blanc", email=get_address("Blanc")))

    with record_effects() as announced:
        answers.record_answer(
            participant=brive, others=[albi], kind="delegate", delegate=DELEGATE, via="link", by=albi.person
        )
    with record_effects() as changed:
        answers.record_answer(participant=albi, kind="present", via="link")

    assert announced.emails == emails(delegate="Noyer", acted_for_you="Albi")
    assert "CH Albi et CH Brive" in read_email(announced, "Albi")
    assert changed.emails == emails(delegate="Noyer Noyer")
    token = re.search(r"/seances/\S+", changed.messages[-1].text)[0].split("/")[3]
    assert DelegateLink.load(token).target.participant == brive


def test_a_delegate_whose_link_was_withheld_gets_one_when_announced_again(albi):
    DelegateLink.revoke(add_delegate(albi))

    with record_effects() as effects:
        answers.record_answer(participant=albi, kind="delegate", delegate=DELEGATE, via="link")

    assert albi.answers.count() == 2
    assert effects.emails == emails(delegate="Noyer", acted_for_you="Albi")


def test_only_a_link_is_limited_in_the_addresses_that_it_writes_to(albi):
    for number in range(5):
        add_delegate(albi, Delegate("Léo Blanc", email=f"{number}@essais.invalid"))

    with refusal("demandez au secrétariat"):
        answers.record_answer(participant=albi, kind="delegate", delegate=DELEGATE, via="link")

    assert answers.record_answer(participant=albi, kind="delegate", delegate=DELEGATE, via="staff").delegate


@pytest.mark.parametrize(
    ("mode", "rules", "allowed"),
    [
        ("on_site", {"remote_attendance": True}, "present deputy delegate proxy absent"),
        ("mixed", {"proxy_cap": 0}, "present deputy delegate absent"),
        (
            "mixed",
            {"remote_attendance": True, "allows_delegates": False},
            "present remote deputy proxy absent",
        ),
        ("remote", {"remote_attendance": True}, "remote deputy delegate proxy absent"),
    ],
)
def test_possible_answers_follow_the_mode_and_the_rules(mode, rules, allowed):
    meeting = Meeting(mode=mode, rule_set=RuleSet(body=Body(kind="assembly"), **rules))

    assert answers.get_allowed_answers(meeting) == allowed.split()


def test_an_impossible_answer_is_refused(assembly, albi, brive):
    guest = add_guest(assembly)
    add_past_presence(albi)
    arrive(brive)

    for participant, kind, deputy, words in [
        (albi, "remote", None, "pas possible"),
        (guest, "proxy", None, "Un invité"),
        (albi, "deputy", None, "Indiquez le suppléant"),
        (albi, "deputy", brive.person, "pas suppléante"),
        (brive, "absent", None, "dans la salle"),
    ]:
        with refusal(words):
            answers.record_answer(participant=participant, kind=kind, deputy=deputy, via="link")

    assert answers.record_answer(participant=guest, kind="present", via="link")
    assert answers.record_answer(participant=albi, kind="absent", via="link")


def test_a_member_who_announces_its_deputy_again_through_staff_releases_nobody(albi):
    deputy = add_deputy(albi)
    add_answer(albi, "deputy", deputy=deputy)
    add_proxy(albi)

    with record_effects() as effects:
        answers.record_answer(participant=albi, kind="deputy", deputy=deputy, via="staff", by=albi.person)

    assert effects.emails == emails(deputy_expected="Second")
