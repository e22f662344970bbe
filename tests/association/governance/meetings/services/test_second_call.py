"""A second call covers only what lacked a quorum, after the delay of the statutes."""

import pytest
from django.utils import timezone

from association.governance.meetings.services import second_call
from tests.association.governance.meetings.scenes import (
    HOUR,
    actions,
    add_document,
    add_guest,
    add_item,
    add_quorum_record,
    add_rules,
    add_text,
    get_times,
    read_file,
    refusal,
    reload,
    update,
)
from tests.association.row_factories import days_from_today, noon_in_days
from tests.effects import record_effects


@pytest.fixture
def first(assembly):
    """An assembly that was closed today for lack of a quorum."""
    return update(assembly, state="closed", without_quorum=True, called_by="board", **get_times(0))


def call_again(meeting, in_days=15):
    return second_call.plan_second_call(meeting=meeting, starts_at=noon_in_days(in_days))


def test_a_second_call_is_a_draft_with_the_roll_the_rules_and_the_agenda_of_the_first(first, albi, dax):
    item = update(first.items.get(), audience="confidential")
    document = add_document(item, "Comptes")
    add_text(item, "Le bail est signé.")
    add_item(first, "Actualité", "information")
    add_guest(first)
    update(albi, vote_weight=3)
    update(dax, removed_at=timezone.now())
    add_rules(first.body)

    with record_effects() as effects:
        second = reload(call_again(first))

    assert (second.state, second.first_call, second.rule_set) == ("draft", first, first.rule_set)
    assert (second.ends_at, second.called_by) == (noon_in_days(15) + 2 * HOUR, "board")
    roll = [(str(row), row.vote_weight, row.invited_at) for row in second.participants.all()]
    assert roll == [("CH Albi", 3, None), ("CH Brive", 1, None), ("CH Cahors", 1, None)]
    assert list(second.items.values_list("title", "audience")) == [
        ("Budget", "confidential"),
        ("Actualité", "body"),
    ]
    copy = second.items.first().documents.get()
    assert copy.file.name != document.file.name
    assert read_file(copy.file) == read_file(document.file)
    assert second.items.first().resolutions.get().text == "Le bail est signé."
    assert (effects.actions, effects.emails) == (actions("call_again"), [])


def test_only_the_undecided_items_and_the_slot_of_the_patients_are_carried_over(first):
    update(first, without_quorum=False)
    add_quorum_record(first, item=first.items.get())
    slot = add_item(first, kind="patients")
    add_item(first, kind="information")
    assert second_call.get_second_call_items(first) == []
    with refusal("était atteint"):
        call_again(first)

    undecided = add_item(first)
    add_quorum_record(first, item=undecided, reached=False)

    assert second_call.get_second_call_items(first) == [slot, undecided]


def test_the_delay_is_the_longest_among_the_decisions_carried_over(first):
    first.rule_set.decision_rules.create(regime="dissolution", second_call_days=60)
    item = add_item(first, kind="information", regime="dissolution")
    assert second_call.get_earliest_day_for_items(first, first.items.all()) == days_from_today(15)

    update(item, kind="decision")
    with refusal("au plus tôt"):
        call_again(first, 59)

    assert second_call.get_earliest_day_after_first_call(call_again(first, 60)) == days_from_today(60)


def test_a_meeting_is_called_again_once_unless_that_call_is_cancelled(first):
    second = call_again(first)
    with refusal("déjà préparée"):
        call_again(first)

    update(second, state="cancelled")

    assert call_again(first) == first.second_call
