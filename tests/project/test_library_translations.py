"""Tests that the French translations of third-party libraries match the site's style."""

import re

import pytest
from django.contrib.auth.models import Group
from django.forms import modelformset_factory
from django.utils.translation import gettext, trans_real

#: Matches forms such as « créé(e) » or « le/la », which offer the reader two alternatives.
CHOICE = re.compile(r"\w\((?:e|te|tte|ne|es|elle|la|le)\)|\b\w+/(?:la|elle|cette)\b")


def test_no_translation_offers_alternative_word_forms():
    french = trans_real.translation("fr")._catalog
    translations = {key: french[key] for key, _ in french.items()}  # Our translations take precedence.
    offending = {
        key: translation
        for key, translation in translations.items()
        if isinstance(translation, str) and CHOICE.search(translation)
    }
    assert not offending, "Say them otherwise in locale/fr/LC_MESSAGES/django.po"


def test_saved_settings_are_announced_without_an_adjective_that_must_agree():
    message = gettext("%(setting_type)s updated.") % {"setting_type": "Identité du réseau"}
    assert message.endswith("les modifications sont enregistrées.")


@pytest.mark.parametrize("fields", [["address"], ["course", "trainer", "role"]])
def test_duplicate_rows_are_refused_without_the_names_of_their_columns(fields):
    formset = modelformset_factory(Group, fields=["name"], max_num=2, absolute_max=2)()
    assert formset.get_unique_error_message(fields).startswith("Deux lignes font double emploi")
