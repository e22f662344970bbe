"""How a version of a body's rules is drafted, edited, adopted and then frozen."""

import pytest

from association.governance.bodies.rules.wording import compare_statutes
from association.governance.bodies.services import statutes
from association.governance.models import Body, Meeting
from association.organisations.models import OrganisationType
from cms.core.dated import today
from tests.association.governance.factories import create_college
from tests.association.governance.votes.scenes import (
    create_meeting,
    get_college,
    read_refusal,
    reload,
    update,
)
from tests.association.row_factories import create_member, days_from_today
from tests.effects import record_effects


def change(rule_set, values=None, **changes):
    """Change some values of a version that has only the default rule for ordinary decisions."""
    arguments = {
        "rule_set": rule_set,
        "values": values or {},
        "decisions": {"ordinary": {"quorum_denominator": 2}},
        "college_weights": {get_college().pk: 1},
        "types": {},
    }
    return read_refusal(statutes.change_rules, **arguments | changes)


def adopt(rule_set, days, adopted_by="AGE", **options):
    arguments = {"rule_set": rule_set, "effective_on": days_from_today(days), "adopted_by": adopted_by}
    return read_refusal(statutes.adopt_rules, **arguments, **options)


def test_draft_copies_the_last_adopted_version_with_its_weights(bodies):
    assembly = bodies["assembly"]
    create_college("Ancien", in_use=False)
    first = update(assembly.rule_sets.get(), notice_days=21)
    first.college_weights.create(college=get_college(), vote_weight=3)
    first.type_weights.create(type=OrganisationType.objects.first(), vote_weight=5)
    with record_effects() as effects:
        draft = statutes.draft_rules(body=assembly)
    assert (draft.version, draft.effective_on, draft.adopted_by) == (2, None, "")
    copied = statutes.load_statutes(draft)
    assert compare_statutes(statutes.load_statutes(first), copied) == []
    assert [(weight.name, weight.number) for weight in copied.college_weights] == [("Hôpitaux", 3)]
    assert (effects.actions, effects.emails) == (["governance.draft_rules"], [])
    assert "déjà en préparation" in read_refusal(statutes.draft_rules, body=assembly)


def test_first_draft_of_a_committee_starts_from_the_proposed_rules(bodies):
    committee = Body.objects.create(name="Comité", short_name="C", slug="c", kind="committee")
    draft = statutes.draft_rules(body=committee)
    assert (draft.version, draft.notice_days, draft.speaking_slot) == (1, 8, False)
    assert list(draft.decision_rules.values_list("regime", "quorum_denominator")) == [("ordinary", 2)]
    assert list(draft.college_weights.values_list("college", "vote_weight")) == [(get_college().pk, 1)]


def test_weights_by_type_are_asked_of_an_assembly_for_the_types_that_have_a_member_or_a_weight(bodies):
    of_member, weighted = OrganisationType.objects.all()[:2]
    create_member(type=of_member)
    rule_set = bodies["assembly"].rule_sets.get()
    rule_set.type_weights.create(type=weighted, vote_weight=4)
    assert statutes.get_type_vote_weights(rule_set) == {of_member: None, weighted: 4}
    assert statutes.get_type_vote_weights(bodies["board"].rule_sets.get()) == {}


def test_previous_version_is_the_one_adopted_before(board):
    first = board.rule_sets.get()
    second = board.rule_sets.create(version=2, effective_on=today())
    draft = board.rule_sets.create(version=3)
    assert [statutes.get_previous_rule_set(row) for row in (first, second, draft)] == [None, first, second]
    board.rule_sets.exclude(pk=draft.pk).delete()
    assert statutes.get_previous_rule_set(draft) is None


def test_change_replaces_the_rules_and_logs_the_clauses_that_differ(board):
    draft = statutes.draft_rules(body=board)
    draft.type_weights.create(type=OrganisationType.objects.first(), vote_weight=5)
    with record_effects() as effects:
        assert (
            change(draft, {"notice_days": 21, "notice_article": "art. 9"}, decisions={"dissolution": {}})
            == ""
        )
    assert reload(draft).notice_days == 21
    assert [rule.regime for rule in draft.decision_rules.all()] == ["dissolution"]
    assert not draft.type_weights.exists()
    assert (effects.actions, effects.emails) == (["governance.change_rules"], [])
    values = effects.entries[0].values
    assert values["notice"][1].startswith("art. 9")
    assert "21" in values["notice"][1]
    assert (values["ordinary_quorum"][1], values["dissolution_quorum"][0]) == (None, None)


def test_saving_the_proposed_rules_unchanged_confirms_them_once(board):
    proposed = board.rule_sets.get()
    assert "Indiquez le quorum" in change(proposed, decisions={})
    assert change(proposed) == ""
    assert reload(proposed).adopted_by == "Statuts"
    assert "Rien ne change" in change(proposed)


@pytest.mark.parametrize(
    ("fields", "is_editable"),
    [
        ({"state": "draft"}, True),
        ({"state": "cancelled"}, True),
        ({"state": "approved", "is_recorded_afterwards": True}, True),
        ({"state": "convened"}, False),
    ],
)
def test_adopted_version_is_editable_until_a_meeting_is_called_under_it(bodies, board, fields, is_editable):
    create_meeting(bodies["assembly"])
    adopted = create_meeting(board, **fields).rule_set
    refusal = change(adopted, {"notice_days": 1})
    assert (reload(adopted).notice_days == 1, "plus modifiable" in refusal) == (is_editable, not is_editable)


def test_only_a_draft_is_discarded(board):
    assert "déjà adoptée" in read_refusal(statutes.discard_rules, rule_set=board.rule_sets.get())
    draft = board.rule_sets.create(version=2)
    with record_effects() as effects:
        assert statutes.discard_rules(rule_set=draft) == board
    assert board.rule_sets.get().version == 1
    assert (effects.actions, effects.emails) == (["governance.discard_rules"], [])
    assert "n’existe plus" in read_refusal(statutes.discard_rules, rule_set=draft)


def test_adopted_version_applies_to_the_first_calls_in_preparation_from_its_day(bodies, board):
    following = create_meeting(board, "draft", 10)
    create_meeting(board, "draft", 9)
    create_meeting(board, "draft", 10, first_call=create_meeting(board, "convened", 10))
    create_meeting(bodies["assembly"], "draft", 10)
    draft = statutes.draft_rules(body=board)
    with record_effects() as effects:
        statutes.adopt_rules(rule_set=draft, effective_on=following.day, adopted_by="AGE du 12 mai")
    assert (reload(draft).effective_on, reload(draft).adopted_by) == (following.day, "AGE du 12 mai")
    assert list(draft.meetings.all()) == [following]
    assert (effects.actions, effects.emails) == (["governance.adopt_rules"], [])
    assert adopt(board.rule_sets.get(version=1), -30) == ""
    assert list(draft.meetings.all()) == [following]


def test_version_is_adopted_only_if_complete_referenced_and_as_it_was_read(board):
    draft = statutes.draft_rules(body=board)
    seen_as = statutes.get_rule_set_fingerprint(draft)
    assert "Indiquez la décision" in adopt(draft, 1, " ", seen_as=seen_as)
    change(draft, decisions={})
    assert "entre-temps" in adopt(draft, 1, seen_as=seen_as)
    assert "Indiquez le quorum" in adopt(draft, 1)


def test_date_of_a_version_stays_between_its_neighbours_and_not_after_its_meetings(bodies, board):
    first = board.rule_sets.get()
    meeting = create_meeting(board, "convened", 10)
    create_meeting(board, "cancelled", 1)
    bodies["assembly"].rule_sets.create(version=2, effective_on=days_from_today(-5))
    second = statutes.draft_rules(body=board)
    assert adopt(second, 30) == ""
    assert "date antérieure" in adopt(first, 30)
    assert "applique ces règles" in adopt(first, 11)
    assert adopt(first, 10) == ""
    assert adopt(first, 10) == ""
    assert "date postérieure" in adopt(second, 10)
    assert Meeting.objects.get(pk=meeting.pk).rule_set == first
