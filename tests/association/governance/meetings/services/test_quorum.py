"""The quorum of a meeting as it stands, as it is expected, and as it is recorded."""

from django.utils import timezone

from association.governance.meetings.rules.proxies import GivenProxy
from association.governance.meetings.services import quorum
from association.governance.models import QuorumRecord
from tests.association.governance.meetings.scenes import (
    MINUTE,
    actions,
    add_answer,
    add_guest,
    add_item,
    add_past_presence,
    add_proxy,
    add_text,
    add_written_vote,
    arrive,
    flatten,
    set_open,
    update,
)
from tests.effects import record_effects


def count(meeting, get_quorums=quorum.get_current_quorums):
    """Return the members present, represented and entitled."""
    (status,) = get_quorums(meeting)
    whole = status.quorum.whole
    return whole.present, whole.represented, whole.entitled


def add_extraordinary_item(meeting, kind="decision"):
    meeting.rule_set.decision_rules.create(regime="extraordinary", quorum_denominator=1)
    return add_item(meeting, "Statuts", kind, regime="extraordinary")


def test_the_snapshot_has_the_members_who_is_in_the_room_and_the_active_proxies(
    assembly, albi, brive, cahors, dax
):
    add_guest(assembly)
    update(dax, no_vote_reason="Cotisation impayée")
    arrive(albi)
    add_past_presence(brive)
    add_proxy(brive, cahors, end_reason="revoked")
    add_proxy(brive, albi)
    add_proxy(cahors, albi, assigned_at=timezone.now())
    add_written_vote(cahors, add_text(assembly.items.get()))

    snapshot = quorum.get_attendance_snapshot(assembly)

    weights = {key: member.vote_weight for key, member in snapshot.roll.items()}
    assert weights == {albi.pk: 1, brive.pk: 1, cahors.pk: 1, dax.pk: 0}
    assert snapshot.present == {albi.pk}
    assert snapshot.given == [
        GivenProxy(brive.pk, albi.pk),
        GivenProxy(cahors.pk, albi.pk, auto_assigned=True),
    ]
    assert snapshot.written == set()
    assert count(assembly) == (1, 2, 3)


def test_who_withdraws_from_the_current_item_leaves_its_quorum_if_the_statutes_say_so(
    assembly, albi, brive, cahors
):
    item = assembly.items.get()
    item.interests.create(participant=albi, withdraws=True)
    item.interests.create(participant=brive, withdraws=False)
    add_item(assembly).interests.create(participant=cahors, withdraws=True)
    arrive(albi)
    assert count(update(assembly, current_item=item)) == (1, 0, 4)

    update(assembly.rule_set, withdrawn_count_in_quorum=False)

    assert count(assembly) == (0, 0, 3)
    assert count(update(assembly, current_item=None)) == (1, 0, 4)


def test_votes_by_correspondence_count_for_the_text_that_is_next(assembly, albi, brive, cahors):
    def get_voters(text=None):
        return quorum.get_attendance_snapshot(assembly, text).written

    update(assembly.rule_set, advance_voting=True)
    item = assembly.items.get()
    add_text(item, state="withdrawn")
    decided = add_text(item, state="adopted", decided_at=timezone.now())
    add_written_vote(albi, decided)
    add_written_vote(brive, add_text(item))
    add_written_vote(cahors, add_text(item))
    assert get_voters() == {albi.pk, brive.pk, cahors.pk}

    update(assembly, current_item=item)
    assert (get_voters(), get_voters(decided)) == ({brive.pk}, {albi.pk})

    update(assembly, current_item=add_item(assembly, kind="information"))
    assert count(assembly) == (0, 3, 4)


def test_a_consultation_counts_its_voters_as_present(assembly, albi):
    add_written_vote(albi, add_text(assembly.items.get()))

    assert count(update(assembly, is_consultation=True)) == (1, 0, 4)


def test_only_the_parts_that_decide_something_have_a_quorum(assembly):
    def get_regimes():
        return [status.regime for status in quorum.get_current_quorums(assembly)]

    item = add_extraordinary_item(assembly, "information")
    assert get_regimes() == ["ordinary"]

    assembly.items.update(kind="information")
    assert get_regimes() == ["ordinary"]

    update(item, kind="decision")
    assert get_regimes() == ["extraordinary"]


def test_a_second_call_needs_only_one_voter(assembly, neighbour, albi):
    update(assembly, first_call=neighbour)
    assert not quorum.get_current_quorums(assembly)[0].reached

    arrive(albi)
    assert quorum.get_current_quorums(assembly)[0].reached


def test_the_expected_quorum_adds_the_answers_and_the_blank_proxies_to_the_room(
    assembly, albi, brive, cahors, dax
):
    add_answer(albi, "absent")
    add_answer(albi, "present")
    add_answer(brive, "present")
    add_answer(brive, "absent")
    add_proxy(cahors)
    arrive(dax)

    assert quorum.get_latest_answers(assembly) == {albi.pk: "present", brive.pk: "absent"}
    assert count(assembly, quorum.get_expected_quorums) == (2, 1, 4)
    assert quorum.is_quorum_expected(assembly)

    add_extraordinary_item(assembly)
    assert not quorum.is_quorum_expected(assembly)


def test_a_snapshot_that_the_caller_has_is_the_one_counted(assembly, albi):
    snapshot = quorum.get_attendance_snapshot(assembly)
    arrive(albi)

    for get_quorums in (quorum.get_current_quorums, quorum.get_expected_quorums):
        assert get_quorums(assembly, snapshot)[0].quorum.whole.present == 0


def test_a_double_click_records_the_quorum_once_with_its_colleges(assembly, albi, brive, time_machine):
    time_machine.move_to(timezone.now(), tick=False)
    arrive(albi)
    add_proxy(brive, albi)

    with record_effects() as effects:
        for _ in range(2):
            quorum.record_quorum(meeting=set_open(assembly))

    record = assembly.quorum_records.get()
    assert (record.reached, record.present, record.represented, record.required) == (True, 1, 1, 2)
    assert record.colleges == [["Hôpitaux", 1, 1, 0, 3], ["Cliniques", 0, 0, 0, 1]]
    assert (effects.actions, effects.emails) == (actions("stamp_quorum"), [])


def test_the_quorum_is_recorded_again_later_after_an_arrival_or_for_an_item(assembly, albi, time_machine):
    time_machine.move_to(timezone.now(), tick=False)
    set_open(assembly)
    (first,) = quorum.record_quorum(meeting=assembly)
    update(first, recorded_at=timezone.now() - MINUTE)

    quorum.record_quorum(meeting=assembly)
    quorum.record_quorum(meeting=assembly, item=assembly.items.get())
    arrive(albi)
    quorum.record_quorum(meeting=assembly)

    assert list(assembly.quorum_records.values_list("present", flat=True)) == [0, 0, 0, 1]


def test_an_item_records_its_own_part_or_else_all_of_them(assembly):
    item = add_extraordinary_item(set_open(assembly))
    undecided = add_item(assembly, kind="information", regime="dissolution")

    own = quorum.record_quorum_locked(assembly, item=item)
    others = quorum.record_quorum(meeting=assembly, item=undecided)

    assert [(record.regime, record.item) for record in own] == [("extraordinary", item)]
    assert [(record.regime, record.item) for record in others] == [
        ("ordinary", None),
        ("extraordinary", None),
    ]


def test_a_quorum_is_described_for_each_kind_of_decision():
    records = [
        QuorumRecord(regime="ordinary", reached=True),
        QuorumRecord(regime="dissolution", reached=False),
    ]

    assert flatten(quorum.describe_quorum(records)) == (
        "le quorum est atteint pour les décisions ordinaires ; "
        "le quorum n’est pas atteint pour la dissolution"
    )


def test_seats_outside_the_colleges_are_counted_under_their_own_heading(board):
    (status,) = quorum.get_current_quorums(board)

    assert [(name, part.entitled) for name, part in status.colleges] == [("Sièges de droit", 3)]


def test_an_excused_member_and_a_guest_are_not_expected_in_the_quorum(assembly, albi, brive, cahors):
    add_answer(albi, "absent")
    add_answer(brive, "absent")
    add_answer(cahors, "remote")
    add_answer(add_guest(assembly), "present")

    assert count(assembly, quorum.get_expected_quorums) == (1, 0, 4)
