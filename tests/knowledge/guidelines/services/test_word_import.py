"""Tests of what a new Word version keeps of the blocks of the previous one."""

from knowledge.guidelines.services.word_import import merge_blocks


def build_block(text, kind="paragraph", **fields):
    return {"type": kind, "value": text, **fields}


def get_ids(imported, previous, kept_ids=()):
    return [block.get("id") for block in merge_blocks(imported, previous, kept_ids)]


def test_id_goes_once_to_the_closest_block_of_its_type():
    previous = [build_block("a b c d", id="old")]
    imported = [build_block("a b c d", "notes"), build_block("a b"), build_block("a b c")]
    assert get_ids(imported, previous) == [None, None, "old"]


def test_blocks_are_the_same_from_a_quarter_of_their_words():
    previous = [build_block("a b c d", id="old")]
    assert [get_ids([build_block(text)], previous) for text in ("a", "a e")] == [["old"], [None]]


def test_kept_block_follows_the_same_block_as_before():
    previous = [
        build_block("a", id="a"),
        build_block("b", id="b"),
        build_block("c", id="c"),
        build_block("d", id="d"),
    ]
    assert get_ids([build_block(text) for text in "abcd"], previous, {"c"}) == ["a", "b", "c", None, "d"]
