"""Browser tests of the tables of a guideline, and of the scripts that its editor uses."""

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from knowledge.guidelines.services import publication
from tests.browser.conftest import NARROW
from tests.knowledge import factories as knowledge_factories

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def open_action(page, name):
    page.locator(".bo-record-acts, main").get_by_role("link", name=name, exact=True).first.click()


def test_guideline_table_does_not_break_words_on_mobile(open_page, site):
    cells = "Quand\tQuoi\nTraitements\t" + "Le calendrier et la lettre de liaison. " * 4
    guideline = knowledge_factories.create_published_guideline(
        site, body=[("table", {"caption": "Suivi", "cells": cells})]
    )
    page = open_page(NARROW)
    page.goto(guideline.page.url)
    count_lines = """cell => {
        const range = document.createRange();
        range.selectNodeContents(cell);
        return range.getClientRects().length;
    }"""
    assert page.get_by_text("Traitements", exact=True).evaluate(count_lines) == 1


def test_wide_table_shows_every_row_and_keeps_its_header_and_labels(open_page, site, find_defects):
    rows = ("\t".join([f"Ligne {row}", *["Oxaliplatine"] * 6]) for row in range(60))
    cells = "\n".join(["Nom\tA\tB\tC\tD\tE\tF", *rows, "Un libellé très long. " * 8])
    page = open_page(NARROW)
    page.goto(
        knowledge_factories.create_published_guideline(site, body=[("table", {"cells": cells})]).page.url
    )
    expect(page.get_by_text("Tableau large").first).to_be_visible()
    frame = page.locator(".table-scroll--framed")
    assert frame.evaluate("frame => frame.scrollHeight - frame.clientHeight") == 0
    assert find_defects(page) == []
    page.get_by_text("Ligne 50").scroll_into_view_if_needed()
    frame.evaluate("frame => frame.scrollTo(2000, 0)")
    expect(page.get_by_text("Ligne 50")).to_be_in_viewport()
    expect(page.get_by_role("columnheader", name="F", exact=True)).to_be_in_viewport()


def test_editor_is_led_to_each_mark_and_sees_only_what_changed(site, open_page_as_role):
    same = "<p>Une phrase qui ne change pas.</p>" * 30
    text = f"<h2>Bilan</h2>{same}<p>Milieu.</p>{same}<p>Donner 85 mg.</p>"
    guideline = knowledge_factories.create_published_guideline(
        site, body=[("paragraph", text), ("paragraph", "<p>Intact.</p>")]
    )
    publication.revise(lifecycle=guideline, trigger="evidence", sentence="Nouvel essai")
    draft = guideline.page.get_latest_revision_as_object()
    first, second = draft.body.raw_data
    marks = "<p>[à vérifier : dose]</p><h2>Suivi</h2><p>[à compléter : rythme]</p>"
    draft.body = [first | {"value": text.replace("85", "65") + marks}, second]
    draft.save_revision()
    page = open_page_as_role(Role.EDITOR_IN_CHIEF)
    page.goto(guideline.get_backoffice_url())
    open_action(page, "Voir les modifications")
    expect(page.get_by_label("Afficher aussi le texte inchangé")).to_be_visible()
    shown = page.locator("main").inner_text()
    assert [word in shown for word in ("Bilan", "65", "Milieu", "Intact")] == [True, True, False, False]
    page.get_by_label("Afficher aussi le texte inchangé").check()
    expect(page.get_by_text("Intact.")).to_be_visible()

    page.go_back()
    page.get_by_role("link", name="Ouvrir ce passage").last.click()
    expect(page.locator("[contenteditable]").get_by_text("rythme]")).to_be_in_viewport()
    page.get_by_role("button", name="Mention à compléter suivante (2 en tout)").click()
    page.evaluate("new Promise(requestAnimationFrame)")  # The script selects the text in the next frame.
    assert page.evaluate("getSelection().toString()").endswith("dose]")
