"""Tests of French typography, phone number formatting and initials."""

import pytest
from django.template import Context, Template
from django.utils.safestring import SafeString

from cms.site.pages.templatetags.typography import initials, link_phones, phone, tel, typographic


@pytest.mark.parametrize(
    ("typed", "printed"),
    [
        ("l'hôpital", "l’hôpital"),
        ("Pourquoi ?", "Pourquoi\u202f?"),
        ("Pourquoi?", "Pourquoi\u202f?"),
        ("Horaires : 9 h", "Horaires : 9 h"),
        ("« mot »", "« mot »"),
        ("https://exemple.invalid/?a=1;b=2", "https://exemple.invalid/?a=1;b=2"),
        ("déjà\u202f!", "déjà\u202f!"),
        ("4 cm, 4 gélules", "4\u00a0cm, 4 gélules"),
    ],
)
def test_spaces_and_apostrophes(typed, printed):
    assert typographic(typed) == printed


def test_markup_is_escaped():
    assert typographic("<b>R&D</b> !") == "&lt;b&gt;R&amp;D&lt;/b&gt;\u202f!"


@pytest.mark.parametrize("written", ["0561000000", "05 61 00 00 00", "+33 5 61 00 00 00", "05.61.00.00.00"])
def test_phone_number_is_shown_in_pairs_with_international_link(written):
    assert phone(written) == "05 61 00 00 00"
    assert tel(written) == "+33561000000"


def test_other_numbers_are_unchanged():
    assert phone("3631") == "3631"
    assert tel("3631") == "3631"


@pytest.mark.parametrize(
    ("name", "seen"),
    [("Florence Delmas", "FD"), ("Dr Anne de La Tour", "AT"), ("Émile ROQUES", "ÉR"), ("", "")],
)
def test_person_without_photo_gets_initials(name, seen):
    assert initials(name) == seen


@pytest.mark.parametrize(
    ("html", "links"),
    [
        ("<p>Appelez le 05 36 49 10 01, du lundi au vendredi.</p>", 1),
        ("<p>05.36.49.10.01 ou 05\u00a036\u00a049\u00a010\u00a001.</p>", 2),
        ('<a href="/contact/">05 36 49 10 01</a><img alt="05 36 49 10 01">', 0),
        ("<p>Jours 01 08 15 22 29 36 ; RIB 12 05 36 49 10 01</p>", 0),
    ],
)
def test_phone_number_in_a_text_can_be_dialled(html, links):
    linked = link_phones(SafeString(html))
    assert linked.count('<a href="tel:+33536491001">') == linked.count("tel:") == links


@pytest.mark.parametrize(
    ("name", "role", "printed"),
    [
        ("Anne", "", "Anne&nbsp;: oui."),
        ("Anne", "trésorière", "Anne, trésorière&nbsp;: oui."),
        ("<b>Un\u00a0fichier .pdf", "", "&lt;b&gt;Un\u00a0fichier .pdf&nbsp;: oui."),
    ],
)
def test_sentence_leaves_no_space_before_its_punctuation(name, role, printed):
    source = """{% load typography %}{% sentence %}
      {{ name }}
      {% if role %}
        , {{ role }}
      {% endif %}&nbsp;: oui.
    {% endsentence %}"""
    assert Template(source).render(Context({"name": name, "role": role})) == printed
