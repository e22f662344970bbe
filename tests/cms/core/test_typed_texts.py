"""Normalization of typed and pasted text in all fields."""

import unicodedata

import pytest
from django import forms
from django.forms import modelform_factory
from hypothesis import given
from hypothesis import strategies as st

from association.people.models import Person
from cms.core.cleaners import normalize_text
from cms.site.pages.models import NetworkSettings
from tests import factories


@pytest.mark.parametrize(
    ("pasted", "expected"),
    [
        ("\ufeffTe\u0301le\u0301radiologie\u200b ", "Téléradiologie"),
        ("Invi\u00adsible\u200d", "Invisible"),
        ("Octobre rose 🩷 👩\u200d⚕️", "Octobre rose 🩷 👩\u200d⚕️"),
        ("Ligne 1\r\nligne 2", "Ligne 1\r\nligne 2"),
    ],
)
def test_text_field_keeps_only_visible_text(pasted, expected):
    assert forms.CharField().clean(pasted) == expected


def test_field_with_only_invisible_characters_is_empty():
    with pytest.raises(forms.ValidationError, match="requis"):
        forms.CharField().clean("\u200b\ufeff")


def test_unstripped_field_such_as_password_is_not_normalized():
    assert forms.CharField(strip=False).clean(" e\u0301\u200b ") == " e\u0301\u200b "


@given(st.text(st.sampled_from("aé\u0301\u200b\u200d\u00ad\ufeff\u212a中🩷 \n\x00") | st.characters()))
def test_normalization_is_idempotent_and_returns_nfc(text):
    normalized = normalize_text(text)
    assert normalize_text(normalized) == normalized == unicodedata.normalize("NFC", normalized)


@pytest.mark.parametrize(("typed", "expected"), [("356 000 000", "356000000"), ("123 456 7", None), ("", "")])
def test_network_siren_field_accepts_spaces(typed, expected):
    form = modelform_factory(NetworkSettings, fields=["siren"])({"siren": typed})
    assert form.is_valid() == (expected is not None)
    assert expected in (None, form.instance.siren)


@pytest.mark.parametrize("asked", ["Helene", "Hélène", "He\u0301le\u0300ne", "Hé\u00adlène"])
def test_name_search_ignores_unicode_form(db, asked):
    factories.create_person(first_name="He\u0301le\u00ad\u0300ne", last_name="Exemple")
    assert Person.objects.matching(asked).exists()
