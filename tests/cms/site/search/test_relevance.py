"""Tests of the properties of the BM25 functions."""

from collections import Counter

from hypothesis import given
from hypothesis import strategies as st

from cms.site.search.relevance import (
    Section,
    build_postings,
    choose_section,
    decode_posting,
    get_frequency,
    get_rarity,
    saturate,
)

STEMS = st.sampled_from("abcd")
SECTIONS = st.lists(st.lists(STEMS, max_size=8).map(lambda stems: Section(Counter(stems))), max_size=6)


@given(st.integers(0, 5000), st.integers(0, 5000), st.integers(1, 5000))
def test_rarer_term_never_weighs_less(matching, more, total):
    assert get_rarity(matching, total) >= get_rarity(matching + more, total) > 0


@given(st.integers(0, 500))
def test_each_further_mention_adds_less(count):
    assert 0 < saturate(count + 2) - saturate(count + 1) < saturate(count + 1) - saturate(count)


@given(SECTIONS, st.sets(STEMS, min_size=1))
def test_section_with_every_term_is_chosen_if_there_is_one(sections, asked):
    postings = build_postings(title={}, keywords=(), labels=(), sections=sections)
    found = [decode_posting(postings[stem].encode()) for stem in sorted(asked) if stem in postings]
    bit = choose_section(found)
    is_complete = sum(get_frequency(posting, bit) > 0 for posting in found) == len(asked)
    assert is_complete == any(asked <= section.counts.keys() for section in sections)


@given(SECTIONS, st.integers(1, 5000))
def test_other_sections_do_not_dilute_a_term(sections, length):
    fields = {"title": {}, "keywords": (), "labels": ()}
    short = build_postings(**fields, sections=sections)
    long = build_postings(**fields, sections=[*sections, Section(Counter(z=length))])
    assert short.items() <= long.items()


@given(st.integers(1, 5000))
def test_short_title_outweighs_any_repetition(count):
    sections = [Section(Counter(b=count))]
    postings = build_postings(title={"a": 1}, keywords=(), labels=(), sections=sections)
    assert get_frequency(postings["a"], 1) > get_frequency(postings["b"], 1)
