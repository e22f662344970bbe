"""The sections of a guideline, and the addresses of its headings, references and notes."""

from knowledge.guidelines.sections import add_anchors, get_sections


def paragraph(html):
    return {"type": "paragraph", "value": html}


def get_anchors(html):
    return [section.anchor for section in get_sections([paragraph(html)])[1:]]


def test_address_of_a_section_survives_renumbering():
    assert get_anchors("<h3>3.1. Chirurgie</h3>") == ["s-chirurgie"]
    assert (
        get_anchors('<h2>I Bilan</h2><h4 data-block-key="a">IV.2 <b>Chirurgie</b></h4>')[1] == "s-chirurgie"
    )


def test_recurring_title_is_named_after_its_parent():
    html = "<h2>Stade I</h2><h3>Suivi</h3><h2>Stade II</h2><h3>Suivi</h3><h3>Suivi</h3>"
    assert get_anchors(html)[1:] == [
        "s-stade-i-suivi",
        "s-stade-ii",
        "s-stade-ii-suivi",
        "s-stade-ii-suivi.2",
    ]


def test_section_holds_the_text_of_the_blocks_up_to_the_next_heading():
    table = {"caption": "PNN <b", "cells": "<table><tr><td>10<sup>9</sup></td><td>2</td></tr></table>"}
    blocks = [paragraph("<p>Avant</p><h2>Doses</h2><p>Voir</p>"), {"type": "table", "value": table}]
    sections = get_sections([*blocks, paragraph("<p>Fin</p><h3>Suite</h3>")])
    assert [(section.title, section.text) for section in sections] == [
        ("", "Avant"),
        ("Doses", "Voir PNN <b 10⁹ | 2 Fin"),
        ("Suite", ""),
    ]


def test_entries_take_the_number_that_their_authors_wrote():
    blocks = [
        {"type": "references", "value": '<p data-block-key="a">[12] Un</p><p>suite</p><p><b>3.</b> Deux</p>'},
        {"type": "notes", "value": "<h2>Notes</h2><p>1. Hors AMM</p>"},
    ]
    assert [block["value"] for block in add_anchors(blocks, get_sections(blocks))] == [
        '<p id="ref-12">[12] Un</p><p>suite</p><p id="ref-3"><b>3.</b> Deux</p>',
        '<h2 id="s-notes">Notes</h2><p id="note-1">1. Hors AMM</p>',
    ]
    assert "id=" not in blocks[1]["value"]
