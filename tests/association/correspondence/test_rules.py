"""Tests of the pure rules of a message."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from association.correspondence.rules import (
    MAX_ATTACHED_BYTES,
    choose_linked_files,
    clean_body,
    split_addresses,
    starts_with_greeting,
)


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("a <b>\r\nc", "<p>a &lt;b&gt;<br>c</p>"),
        ('<p onclick="x" style="x"><b>a</b><script>x</script><img src=x></p>', "<p><b>a</b></p>"),
        ('<p><a href="javascript:x">a</a></p>', "<p><a>a</a></p>"),
        ("<p>&nbsp;<br></p>", ""),
    ],
)
def test_body_keeps_only_simple_formatting(typed, expected):
    assert clean_body(typed) == expected


def test_addresses_are_read_as_outlook_copies_them():
    typed = "Martin, Anne <A@chu.invalid>; b@chu.invalid, Léa <c@chu.invalid> a@chu.invalid; paul"
    assert split_addresses(typed) == ["a@chu.invalid", "b@chu.invalid", "c@chu.invalid", "paul"]


@given(st.lists(st.integers(1, 2 * MAX_ATTACHED_BYTES), max_size=6))
def test_attached_files_fit_and_no_linked_file_would(sizes):
    linked = choose_linked_files(sizes)
    attached = sum(size for position, size in enumerate(sizes) if position not in linked)
    assert attached <= MAX_ATTACHED_BYTES
    assert all(attached + sizes[position] > MAX_ATTACHED_BYTES for position in linked)


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ("<div><b>Bonjour</b></div><div>Voici</div>", True),
        ("<p>Chères collègues,</p>", True),
        ("<p>Madame, Monsieur,</p>", True),
        ("<p>Madame Martin nous rejoint.</p>", False),
        ("<p>Cherchez la salle 2.</p>", False),
    ],
)
def test_own_greeting_is_recognised(body, expected):
    assert starts_with_greeting(body) is expected
