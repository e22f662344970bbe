"""Tests of the links made from typed addresses."""

from html import escape, unescape

import pytest
from django.utils.html import strip_tags
from hypothesis import given
from hypothesis import strategies as st
from wagtail.rich_text import RichText

from cms.core.typed_links import link_addresses
from cms.site.pages.link_extraction import extract_rich_text_links
from newsletter.issues.issue_content import _render_rich_text


@pytest.mark.parametrize(
    ("text", "url"),
    [
        ("Voir https://a.invalid/b?c=1&d=2.", "https://a.invalid/b?c=1&d=2"),
        ("(www.exemple.invalid/aide), puis", "https://www.exemple.invalid/aide"),
        ("« e-cancer.fr »", "https://e-cancer.fr"),
        ("Sur sante.gouv.fr/soins !", "https://sante.gouv.fr/soins"),
        ("<https://a.invalid/Cancer_de_l'os_(enfant)>", "https://a.invalid/Cancer_de_l'os_(enfant)"),
        ("Écrire à jean.roux+rcp@chu.invalid.", "mailto:jean.roux+rcp@chu.invalid"),
        ('https://a.invalid/"onclick="x', "https://a.invalid/"),
    ],
)
def test_address_becomes_a_link_without_its_punctuation(text, url):
    assert [link.target for link in extract_rich_text_links(escape(text))] == [url]


@pytest.mark.parametrize(
    "html",
    [
        "2 mg/h p.o., 1.5 mg i.v. puis s.c. ; c.35G&gt;A, p.V600E, 2@8h, 5@1.5",
        "bilan.pdf, à jeun.Commencer, fin.comme, www.",
        '<a href="/aide/"><b>ameli.fr</b></a><img alt="ameli.fr">',
    ],
)
def test_medical_text_and_existing_links_are_unchanged(html):
    assert link_addresses(html) == html


@given(st.lists(st.sampled_from(["https://", "www.", "ab", ".fr", "mg", *" /@.,;()[]&<>'’\""])).map("".join))
def test_words_never_change(text):
    html = link_addresses(escape(text))
    assert unescape(strip_tags(html)) == text


def test_pages_and_newsletters_show_the_link():
    text = RichText("<p>Voir ameli.fr.</p>")
    expected = '<p>Voir <a href="https://ameli.fr">ameli.fr</a>.</p>'
    assert str(text) == _render_rich_text(text) == expected
