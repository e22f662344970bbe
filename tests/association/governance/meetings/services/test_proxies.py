"""Giving, taking back, declining and assigning proxies."""

from django.utils import timezone

from association.governance.meetings.services import proxies
from association.governance.meetings.services.meeting_emails import ConvocationLink
from cms.core.dated import today
from cms.mail import services as outbox
from cms.mail.models import Message
from tests.association.governance.meetings.scenes import (
    HOUR,
    MINUTE,
    actions,
    add_answer,
    add_participant,
    add_proxy,
    arrive,
    assert_untouched,
    create_seat,
    emails,
    get_member,
    read_email,
    refusal,
    reload,
    replace_holder,
    set_open,
    update,
)
from tests.association.life_events.helpers import record_departure
from tests.effects import record_effects


def get_given(giver):
    return list(giver.given_proxies.order_by("pk").values_list("holder", "end_reason"))


def test_a_proxy_is_an_answer_and_both_members_hear_of_it_once(albi, brive):
    with record_effects() as effects:
        proxy = proxies.give_proxy(giver=albi, holder=brive, instruction="Pour.", via="link", by=albi.person)
        assert proxies.give_proxy(giver=albi, holder=brive, via="link", by=albi.person) == proxy

    assert albi.given_proxies.values_list("holder", "instruction", "via").get() == (brive.pk, "Pour.", "link")
    assert albi.answers.get().kind == "proxy"
    assert effects.actions == actions("give_proxy")
    assert effects.emails == emails(acted_for_you="Albi", proxy_received="Brive")
    assert "Vous venez de donner" in read_email(effects, "Albi")


def test_another_holder_replaces_the_first_and_inherits_the_instruction(albi, brive, cahors):
    add_proxy(albi, cahors, end_reason="revoked")
    add_proxy(albi, brive, instruction="Contre.")
    add_answer(albi, "proxy")

    with record_effects() as effects:
        proxy = proxies.give_proxy(giver=albi, holder=cahors, via="staff")

    assert get_given(albi) == [(cahors.pk, "revoked"), (brive.pk, "replaced"), (cahors.pk, "")]
    assert proxy.instruction == "Contre."
    assert albi.answers.count() == 2
    assert effects.emails == emails(acted_for_you="Albi", proxy_taken_back="Brive", proxy_received="Cahors")


def test_a_proxy_confirmed_on_paper_becomes_the_latest_answer(albi, brive):
    add_proxy(albi, brive)
    add_answer(albi, "absent")

    proxies.give_proxy(giver=albi, holder=brive, via="staff")

    assert albi.answers.latest("pk").kind == "proxy"


def test_a_proxy_given_in_session_is_no_answer_and_only_its_giver_is_told(assembly, albi, brive):
    set_open(assembly)

    with record_effects() as effects:
        proxies.give_proxy(giver=albi, holder=brive, via="staff")

    assert not albi.answers.exists()
    assert effects.emails == emails(acted_for_you="Albi")


def test_naming_the_holder_of_an_assigned_proxy_makes_it_a_personal_choice(albi, brive):
    add_proxy(albi, brive, assigned_at=timezone.now())

    proxy = proxies.give_proxy(giver=albi, holder=brive, via="link")

    assert (proxy.assigned_at, proxy.instruction) == (None, "")
    assert get_given(albi) == [(brive.pk, "replaced"), (brive.pk, "")]


def test_a_blank_proxy_needs_statutes_that_allow_it(assembly, albi, brive, cahors):
    with record_effects() as effects:
        assert proxies.give_proxy(giver=albi, via="link").holder is None
    assert effects.emails == emails(acted_for_you="Albi")

    update(assembly.rule_set, blank_proxies="refused")

    with refusal("pouvoirs en blanc"):
        proxies.give_proxy(giver=brive, via="staff")
    with refusal("pouvoirs en blanc"):
        proxies.assign_blank_proxies(meeting=assembly)
    assert proxies.give_proxy(giver=brive, holder=cahors, via="staff")


def test_a_proxy_that_the_statutes_forbid_is_refused_even_to_staff(
    assembly, neighbour, albi, brive, cahors, dax
):
    update(assembly.rule_set, proxy_cap=1)
    add_proxy(brive, cahors)
    arrive(dax)

    for giver, holder, words in [
        (albi, get_member(neighbour, "Voisin"), "pas convoqué"),
        (dax, albi, "dans la salle"),
        (albi, dax, "même collège"),
        (albi, cahors, "déjà reçu 1"),
    ]:
        with refusal(words):
            proxies.give_proxy(giver=giver, holder=holder, via="staff")


def test_a_seat_gives_no_proxy_after_its_holder_changed_or_for_somebody_who_counts_already(
    board, petit, roux, vidal
):
    replace_holder(vidal)
    with refusal("changé de titulaire"):
        proxies.give_proxy(giver=vidal, holder=roux, via="staff")

    second_seat = add_participant(board, seat=create_seat(board.body, petit.person, "deputy"))
    with refusal("compte déjà"):
        proxies.give_proxy(giver=second_seat, holder=roux, via="staff")

    assert proxies.give_proxy(giver=petit, holder=roux, via="staff")


def test_only_staff_can_give_a_proxy_to_a_member_who_is_not_coming(albi, brive, cahors):
    add_answer(brive, "absent")
    add_answer(cahors, "absent")
    arrive(cahors)

    with refusal("ne vient pas"):
        proxies.give_proxy(giver=albi, holder=brive, via="link")

    assert proxies.give_proxy(giver=albi, holder=cahors, via="link")
    assert proxies.give_proxy(giver=albi, holder=brive, via="staff")


def test_a_holder_who_declined_twice_is_not_asked_again(albi, brive, cahors):
    add_proxy(albi, cahors, end_reason="declined")
    add_proxy(albi, brive, end_reason="revoked")
    add_proxy(albi, brive, end_reason="declined")

    update(
        proxies.give_proxy(giver=albi, holder=brive, via="link"),
        end_reason="declined",
        ended_at=timezone.now(),
    )

    with refusal("déjà refusé"):
        proxies.give_proxy(giver=albi, holder=brive, via="link")


def test_each_channel_has_a_limited_number_of_proxies_until_the_link_is_replaced(
    assembly, albi, brive, cahors, monkeypatch
):
    monkeypatch.setattr(proxies, "MAX_PROXY_CHANGES", 1)
    set_open(assembly)
    add_proxy(albi, via="staff", end_reason="revoked")
    add_proxy(albi, brive)

    with refusal("trop souvent"):
        proxies.give_proxy(giver=albi, holder=cahors, via="link")
    assert albi.given_proxies.get(ended_at=None).holder == brive

    assert proxies.give_proxy(giver=albi, holder=cahors, via="space")
    assert proxies.give_proxy(giver=albi, holder=brive, via="staff")
    ConvocationLink.revoke(assembly, [albi.person])
    assert proxies.give_proxy(giver=albi, holder=cahors, via="link")


def test_the_giver_is_told_of_each_instruction_that_staff_change(albi, brive, monkeypatch):
    monkeypatch.setattr(proxies, "MAX_PROXY_CHANGES", 1)
    proxy = add_proxy(albi, brive, instruction="Pour.")

    with record_effects() as effects:
        for instruction in ("Contre.", "Contre.", "Abstention."):
            proxies.give_proxy(giver=albi, holder=brive, instruction=instruction, via="staff")

    assert reload(proxy).instruction == "Abstention."
    assert effects.actions == actions("give_proxy", "give_proxy")
    assert effects.emails == emails(acted_for_you="Albi Albi")


def test_each_channel_changes_an_instruction_a_limited_number_of_times(
    assembly, albi, brive, cahors, monkeypatch
):
    def instruct(giver, text, via):
        proxy = proxies.give_proxy(giver=giver, holder=brive, instruction=text, via=via, by=giver.person)
        return proxy.instruction

    monkeypatch.setattr(proxies, "MAX_PROXY_CHANGES", 1)
    add_proxy(albi, brive)
    add_proxy(cahors, brive)
    instruct(cahors, "Pour.", "link")
    instruct(albi, "Pour.", "link")

    with refusal("trop souvent"):
        instruct(albi, "Contre.", "link")

    assert instruct(albi, "Contre.", "space") == "Contre."
    ConvocationLink.revoke(assembly, [albi.person])
    assert instruct(albi, "Abstention.", "link") == "Abstention."


def test_a_revoked_proxy_ends_once_and_both_members_are_told(albi, brive):
    add_proxy(albi, brive)

    with record_effects() as effects:
        assert [proxies.revoke_proxy(giver=albi) for _ in range(2)] == [True, False]

    assert get_given(albi) == [(brive.pk, "revoked")]
    assert effects.actions == actions("end_proxy")
    assert effects.emails == emails(acted_for_you="Albi", proxy_taken_back="Brive")


def test_a_holder_declines_one_proxy_and_keeps_the_other(albi, brive, cahors):
    add_proxy(albi, brive)
    add_proxy(cahors, brive)

    with record_effects() as effects:
        assert [proxies.decline_proxy(holder=brive, giver=albi) for _ in range(2)] == [True, False]

    assert (get_given(albi), get_given(cahors)) == ([(brive.pk, "declined")], [(brive.pk, "")])
    assert effects.actions == actions("end_proxy")
    assert effects.emails == emails(proxy_refused="Albi")


def test_only_the_proxy_that_a_mistaken_arrival_ended_is_reinstated(assembly, albi, brive, cahors):
    arrived_at = timezone.now() - MINUTE
    add_proxy(albi, cahors, end_reason="giver_came", ended_at=arrived_at - HOUR)
    add_proxy(albi, cahors, end_reason="revoked")
    proxies.reinstate_proxy(assembly, albi, ended_since=arrived_at)
    assert not albi.given_proxies.filter(ended_at=None).exists()
    proxy = add_proxy(albi, brive, end_reason="giver_came")

    with record_effects() as effects:
        proxies.reinstate_proxy(assembly, albi, ended_since=arrived_at)

    assert albi.given_proxies.get(ended_at=None, end_reason="") == proxy
    assert effects.emails == emails(acted_for_you="Albi")


def test_a_proxy_is_not_reinstated_beyond_the_cap_or_beside_a_newer_one(assembly, albi, brive, cahors):
    arrived_at = timezone.now() - MINUTE
    update(assembly.rule_set, proxy_cap=1)
    ended = add_proxy(albi, brive, end_reason="giver_came")
    later = add_proxy(cahors, brive)

    proxies.reinstate_proxy(assembly, albi, ended_since=arrived_at)
    update(later, giver=albi, holder=cahors)
    proxies.reinstate_proxy(assembly, albi, ended_since=arrived_at)

    assert reload(ended).end_reason == "giver_came"


def test_a_blank_proxy_goes_to_an_attendee_and_to_another_when_the_first_leaves(
    assembly, neighbour, albi, brive, cahors
):
    add_proxy(albi, cahors, end_reason="revoked")
    add_proxy(albi)
    with refusal("Aucun membre présent"):
        proxies.assign_blank_proxies(meeting=assembly)
    presence = arrive(brive)

    with record_effects() as effects:
        assert proxies.assign_blank_proxies(meeting=assembly) == 1
    update(presence, left_at=timezone.now())
    arrive(cahors)
    proxies.assign_blank_proxies(meeting=assembly)

    assert get_given(albi) == [(cahors.pk, "revoked"), (brive.pk, "replaced"), (cahors.pk, "")]
    assert (effects.actions, effects.emails) == (actions("assign_proxies"), [])
    assert_untouched(neighbour)


def test_possible_holders_are_the_eligible_members_who_have_not_excused_themselves(
    assembly, albi, brive, cahors
):
    def get_offer():
        return {member: member.is_attending for member in proxies.get_possible_holders(albi)}

    assert get_offer() == {brive: False, cahors: False}

    arrive(brive)
    add_answer(cahors, "present")
    assert get_offer() == {brive: True, cahors: True}

    add_answer(cahors, "absent")
    assert get_offer() == {brive: True}


def test_a_giver_who_has_left_their_post_is_still_warned_that_the_proxy_is_declined(albi, brive):
    add_proxy(albi, brive)
    record_departure(person=albi.person, reason="left", on=today())

    with record_effects() as effects:
        proxies.decline_proxy(holder=brive, giver=albi)

    assert effects.emails == emails(acted_for_you="Albi")


def test_staff_cannot_cancel_the_email_that_returns_a_proxy(albi, brive):
    add_proxy(albi, brive)
    proxies.decline_proxy(holder=brive, giver=albi)

    with refusal("alerte de sécurité"):
        outbox.cancel(message=Message.objects.get(), user=None)


def test_within_another_service_a_proxy_is_given_without_an_answer_and_ends_quietly_for_its_holder(
    assembly, albi, brive
):
    proxies.give_proxy_locked(assembly, albi, brive, None, "staff", None)

    with record_effects() as effects:
        assert proxies.end_proxy_locked(assembly, albi, "giver_came", None, albi.person)

    assert (get_given(albi), albi.answers.count()) == ([(brive.pk, "giver_came")], 0)
    assert (effects.actions, effects.emails) == (actions("end_proxy"), [])


def test_declining_several_proxies_leaves_those_that_had_ended(assembly, albi, brive, cahors):
    active = add_proxy(albi, brive)
    add_proxy(cahors, brive, end_reason="revoked")

    with record_effects() as effects:
        assert proxies.decline_proxies_locked(assembly, brive.held_proxies.all(), None) == [active]

    assert (get_given(albi), get_given(cahors)) == ([(brive.pk, "declined")], [(brive.pk, "revoked")])
    assert (effects.actions, effects.emails) == (actions("end_proxy"), emails(proxy_refused="Albi"))


def test_a_member_gives_no_proxy_to_itself_or_to_a_member_that_gave_its_own(albi, brive, cahors):
    add_proxy(brive, cahors)

    for holder, words in [(albi, "à lui-même"), (brive, "lui-même donné pouvoir")]:
        with refusal(words):
            proxies.give_proxy(giver=albi, holder=holder, via="link")


def test_a_proxy_that_a_merge_makes_void_ends_and_nobody_is_told(albi, brive):
    proxy = add_proxy(albi, brive)

    with record_effects() as effects:
        proxies.end_duplicate_proxy(proxy, None)

    assert get_given(albi) == [(brive.pk, "replaced")]
    assert (effects.actions, effects.emails) == (actions("end_proxy"), [])
