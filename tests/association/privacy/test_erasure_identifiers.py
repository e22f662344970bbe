"""The names, addresses and numbers that an erasure treats as identifying a person."""

import pytest

from cms.privacy.mentions import Mentions
from cms.privacy.subjects import Subject

pytestmark = pytest.mark.django_db
EVA = Subject(names=(("Éva", "Durand"),))


@pytest.mark.parametrize(
    ("text", "left"),
    [
        ("<p>Éva <b>D’Arc</b></p>", "<p>[effacé]<b></b></p>"),
        ('<p><a href="/x">Éva</a>&nbsp;D&#x27;Arc</p>', '<p><a href="/x">[effacé]</a></p>'),
    ],
)
def test_name_is_matched_across_rich_text_tags_without_breaking_them(text, left):
    assert Mentions(Subject(names=(("Éva", "D’Arc"),))).redact_value(text) == left


def test_name_is_redacted_in_file_name():
    assert Mentions(EVA).redact_value("CV_Eva_Durand_2.pdf") == "CV_[effacé]_2.pdf"


@pytest.mark.parametrize("name", ["Valbrun-Quillac", "Valbrun de Quillac"])
def test_half_of_double_name_is_reported_but_not_redacted(name):
    hortense = Subject(names=(("Hortense", name),))
    assert Mentions(hortense, is_search_only=True).occurs_in("Voir Hortense Valbrun")
    assert not Mentions(hortense).occurs_in("Voir Hortense Valbrun")


def test_duplicate_json_key_does_not_hide_name():
    mentions = Mentions(Subject(names=(("Eva", "Durand"),)))
    text = r'{"a":"\u00c9va Durand","a":""}'
    assert mentions.occurs_in(text)
    assert "Durand" not in mentions.redact_value(text)
