"""Patterns that would run for ever: a long text sent on purpose is read in a moment, wherever it goes."""

import time

import pytest

from cms.backoffice.security.export_counts import Tally
from cms.logs import without_personal_data
from cms.pages.templatetags.typography import typographic
from cms.pages.text_marks import unfinished
from cms.privacy.mentions import Mentions
from cms.privacy.subjects import Subject
from observatory.reports.rules.marks import filled

LONG = 60_000


@pytest.mark.parametrize(
    ("read", "text"),
    [
        (without_personal_data, "a" * LONG),
        (without_personal_data, "DETAIL: " * (LONG // 8)),
        (lambda text: Tally().add([text]), "a" * LONG + " @"),
        (typographic, "!" * LONG + "x"),
        (typographic, "a" + " " * LONG + "x"),
        (unfinished, "[à vérifier" * LONG),
        (lambda text: filled(text, {}), "[[" + " " * LONG),
        (Mentions(Subject(names=(("Éva", "Durand"),))).blanked, "Éva" + "<a />" * 26 + "x"),
    ],
    ids=["log", "details", "export", "marks", "spaces", "to complete", "figures", "tags in a name"],
)
def test_a_long_text_is_read_in_a_moment(read, text):
    began = time.process_time()
    read(text)
    assert time.process_time() - began < 2
