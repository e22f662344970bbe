"""Drafting and adopting the charter text."""

from datetime import timedelta
from functools import partial

import pytest

from cms.core.dated import today
from tests.effects import record_effects
from tests.training.factories import get_or_adopt_text
from tests.training.rows import refused, reload, update
from training.charter.models import CharterText
from training.charter.services import texts

DAY = timedelta(days=1)

pytestmark = pytest.mark.django_db


def test_next_text_is_one_draft_that_copies_the_last():
    last = get_or_adopt_text()
    with record_effects() as effects:
        text = texts.prepare()
        assert texts.prepare() == text
    assert (text.version, texts.hash_text(text), effects.actions) == (
        last.version + 1,
        texts.hash_text(last),
        ["charter.prepare_text"],
    )


def test_whole_text_is_adopted_once_as_it_was_read_and_after_the_previous_one():
    previous = get_or_adopt_text()
    text = texts.prepare()
    adopt = partial(texts.adopt, text=text, on=today(), decision=" CA ")
    for values, words in (
        ({"read_as": "autre"}, "être modifié"),
        ({"decision": " "}, "décision"),
        ({"on": previous.adopted_on}, "postérieure"),
        ({"on": today() + DAY}, "date d’adoption"),
    ):
        with refused(words):
            adopt(**values)
    with record_effects() as effects:
        adopt(read_as=texts.hash_text(text))
    assert (reload(text).adopted_on, reload(text).decision, effects.actions) == (
        today(),
        "CA",
        ["charter.adopt_text"],
    )
    with refused("déjà adoptée"):
        adopt()


def test_text_needs_a_body_and_a_commitment():
    for text in (update(texts.prepare(), body=" "), CharterText.objects.create(version=9, body="Texte")):
        with refused("Écrivez le texte"):
            texts.adopt(text=text, on=today(), decision="CA")
