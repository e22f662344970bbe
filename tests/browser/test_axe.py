"""Tests that the accessibility checks still find a fault in a page that resembles one that has passed."""

import pytest

from tests.browser import axe

pytestmark = pytest.mark.browser

PAGE = """<!doctype html><html lang="fr"><title>Essai</title><main><h1>Titre</h1><h2>Partie</h2>
<p style="color: #000">Un</p><p style="color: #000">Deux</p><p style="color: #000">Trois</p>
<label for="nom">Nom</label> <input id="nom" style="height: 30px">
<p><button style="width: 30px; height: 30px">A</button><button style="width: 30px; height: 30px">B</button>
</p><ul><li>Élément</li></ul>
<nav aria-label="Pages"><a href="/">Suite</a></nav><nav aria-label="Années">2026</nav></main>"""
#: {rule of axe: (text of the page, its faulty replacement)}
FAULTS = {
    "color-contrast": ("#000", "#bbb"),
    "document-title": ("Essai", ""),
    "heading-order": ("h2>", "h4>"),
    "label": ('for="nom"', 'for="autre"'),
    "landmark-unique": ("Années", "Pages"),
    "link-name": ("Suite", ""),
    "list": ("</li>", "</li><p>Intrus</p>"),
    "region": ("</main>", "</main><p>Hors de tout</p>"),
    "target-size": ("width: 30px; height: 30px", "width: 10px; height: 10px; padding: 0"),
}


def test_template_is_checked_once_and_again_for_each_new_fault(chromium, monkeypatch):
    monkeypatch.setattr(axe, "passed_shapes", set())
    with chromium.new_context() as context:

        def check(html):
            page = context.new_page()
            page.set_content(html)
            rules = {violation["id"] for violation in axe.find_violations(page)}
            return rules, page.evaluate("'axe' in window")

        assert check(PAGE) == (set(), True)
        assert check(PAGE.replace("Deux", "Un autre texte")) == (set(), False)
        greyed_out = '<p aria-disabled="true" role="button" style="color: #bbb">Inactif</p></main>'
        assert check(PAGE.replace("</main>", greyed_out))[0] == set()  # This does not clear its colour.
        for rule, (assert_accessible, faulty) in FAULTS.items():
            assert rule in check(PAGE.replace(assert_accessible, faulty))[0]
        assert check(PAGE.replace("#000", "#bbb"))[0] == {"color-contrast"}
