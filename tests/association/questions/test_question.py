import json
from datetime import date

import pytest

from association.involvements.asking import NOW, Period, QuestionError
from association.questions import editing
from association.questions.question import MAX_CONDITIONS, Condition, Group, dump_question, load_question

A, B, C = map(Condition, "abc")


def either(*parts):
    return Group(list(parts), is_any=True)


def link(*parts):
    return Condition("post", linked=Group(list(parts)))


def test_question_comes_back_whole_from_its_address():
    question = Group(
        [
            Condition("a", {"x": ["é", "2"]}, Period(months=24), is_negated=True),
            either(Group([Condition("b", period=NOW), C]), either()),
            Condition("c", period=Period(first_day=date(2025, 1, 1), last_day=date(2025, 3, 1))),
            link(A),
            link(),
        ]
    )

    assert load_question(dump_question(question)) == question


@pytest.mark.parametrize(
    "text",
    [
        '[{"is":"a"',
        "null",
        '{"is":"a"}',
        "[1]",
        '[{"is":1}]',
        '[{"is":"\\u0000"}]',
        '[{"is":"\\ud800"}]',
        '[{"is":"a","where":{"\\ud800":["x"]}}]',
        '[{"is":"a","other":1}]',
        '[{"is":"a","not":"yes"}]',
        '[{"is":"a","where":"x"}]',
        '[{"is":"a","where":[[1,["x"]]]}]',
        '[{"is":"a","where":{"x":[]}}]',
        '[{"is":"a","where":{"x":[1]}}]',
        '[{"is":"a","months":0}]',
        '[{"is":"a","months":true}]',
        '[{"is":"a","months":601}]',
        '[{"is":"a","months":6,"now":true}]',
        '[{"is":"a","from":3}]',
        '[{"is":"a","from":"0001-01-01"}]',
        '[{"is":"a","from":"2025-02-01","to":"2025-01-01"}]',
        '[{"is":"a","that":3}]',
        '{"any":[],"is":"a"}',
        "[" * 7 + "]" * 7,
        pytest.param("[" * 8000, id="brackets"),
    ],
)
def test_malformed_question_is_refused(text):
    with pytest.raises(QuestionError, match=r"illisible|dates"):
        load_question(text)


def test_question_has_at_most_twenty_conditions():
    load_question(json.dumps([{"is": "a"}] * MAX_CONDITIONS))

    with pytest.raises(QuestionError, match="en a 21"):
        load_question(dump_question(Group([link(A, B), *[C] * 19])))
    with pytest.raises(QuestionError, match="en a 21"):
        load_question(dump_question(Group([link(Group())] * 21)))


def test_editor_refuses_a_question_that_no_address_holds():
    def naming(count):
        return Group([Condition("a", {"x": [str(1000 + rank) for rank in range(count)]})])

    editing.check_fits(naming(300))
    with pytest.raises(QuestionError, match="trop longue"):
        editing.check_fits(naming(400))


@pytest.mark.parametrize(
    ("parts", "path", "left"),
    [
        ([A, B], (0,), [B]),
        ([either(A), B], (0, 0), [B]),
        ([either(Group([A]), B)], (0, 0, 0), [either(B)]),
        ([link(A)], (0, 0), [link()]),
        ([either()], (0,), []),
    ],
)
def test_removing_a_condition_leaves_no_empty_group(parts, path, left):
    assert editing.replace_part(Group(parts), path, None) == Group(left)


def test_added_condition_must_hold_with_the_others():
    assert editing.add_condition(Group([link(A)]), (0,), B) == (Group([link(A, B)]), (0, 1))
    assert editing.add_condition(either(A, B), (), C) == (Group([either(A, B), C]), (1,))


def test_alternative_joins_those_of_a_condition():
    assert editing.add_alternative(Group([A, B]), (0,), C) == (Group([either(A, C), B]), (0, 1))
    assert editing.add_alternative(Group([either(A, B)]), (0, 0), C) == (Group([either(A, B, C)]), (0, 2))


def test_values_picked_in_a_row_make_one_condition_of_the_same_sense():
    first = Condition("a", {"x": ["1"]})

    assert editing.merge_values(first, Condition("a", {"x": ["2"]})) == Condition("a", {"x": ["1", "2"]})
    assert editing.merge_values(first, Condition("a", {"x": ["2"]}, is_negated=True)) is None
    lacks = [Condition("a", {code: ["1"]}, is_negated=True) for code in "xy"]
    assert editing.merge_values(*lacks) is None
    assert editing.merge_values(first, Condition("b", {"x": ["2"]})) is None
