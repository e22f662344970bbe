"""Browser test of a guideline from its external review to its publication and a reader's feedback."""

import re

import pytest
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from knowledge.guidelines.services import publication, reviews
from tests import factories
from tests.browser.conftest import NARROW
from tests.knowledge import factories as knowledge_factories

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def open_action(page, name):
    page.locator(".bo-record-acts, main").get_by_role("link", name=name, exact=True).first.click()


def confirm(page, name):
    page.get_by_role("button", name=name, exact=True).click()


def choose_person(page, name):
    """Select a person in the chooser modal."""
    page.get_by_role("button", name="Choisir une personne").click()
    page.get_by_role("link", name=name).click()
    expect(page.get_by_text(name).first).to_be_visible()


def test_an_editor_publishes_a_guideline(open_page, site, open_page_as_role, find_defects):
    undeclared_author = knowledge_factories.create_author(
        declared=False, first_name="Lise", last_name="Oubli"
    )
    guideline = knowledge_factories.create_draft(site, authors=[undeclared_author], title="Cancer du côlon")
    reviews.submit(lifecycle=guideline)
    review = reviews.request_review(lifecycle=guideline, stage="internal", person=factories.create_person())
    reviews.record_review_answer(lifecycle=guideline, review=review, answer="favourable")
    reviews.close_review(lifecycle=guideline)
    factories.create_person(first_name="Relectrice", last_name="Externe")  # She has no e-mail address.
    page = open_page_as_role(Role.EDITOR_IN_CHIEF)
    page.goto(guideline.get_backoffice_url())
    expect(page.locator("main")).to_contain_text("Lise Oubli n’a pas de déclaration d’intérêts à jour.")

    open_action(page, "Demander une relecture")
    page.get_by_label("Relecture", exact=False).first.select_option(label="Relecture externe")
    choose_person(page, "Relectrice Externe")
    confirm(page, "Demander une relecture")
    expect(page.get_by_role("alert")).to_contain_text("n’a pas d’adresse e-mail")
    page.get_by_label("Lui envoyer un e-mail").uncheck()
    confirm(page, "Demander une relecture")
    open_action(page, "Enregistrer l’avis d’un relecteur")
    page.locator("select[name=review]").select_option(index=1)
    confirm(page, "Enregistrer l’avis d’un relecteur")
    open_action(page, "Clore la relecture")
    confirm(page, "Clore la relecture")

    open_action(page, "Valider")
    page.get_by_label("Instance de validation").fill("Conseil scientifique d’essai")
    knowledge_factories.declare_interests(person=undeclared_author, nothing_to_declare=True, source="paper")
    confirm(page, "Valider")
    open_action(page, "Publier")
    confirm(page, "Publier")
    expect(page.locator("main")).to_contain_text("En vigueur")

    reader = open_page(NARROW)
    reader.goto("/referentiels/")
    reader.get_by_role("link", name="Cancer du côlon").click()
    expect(reader.locator("main")).to_contain_text("Conseil scientifique d’essai")
    reader.get_by_text("Votre avis sur ce texte").scroll_into_view_if_needed()
    reader.get_by_role("link", name="Donner votre avis").click()
    reader.get_by_label("Vous êtes").select_option("professional")
    reader.get_by_label(re.compile("aide-t-il")).select_option("yes")
    reader.get_by_label("Votre avis", exact=True).fill("Très clair.")
    assert find_defects(reader) == []
    reader.get_by_role("button", name="Envoyer").click()
    expect(reader.get_by_role("heading", level=1)).to_have_text("Merci de votre avis")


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
    page.wait_for_timeout(200)
    assert page.evaluate("getSelection().toString()").endswith("dose]")
