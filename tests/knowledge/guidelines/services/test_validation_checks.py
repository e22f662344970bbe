"""Tests of what is said to prevent the validation of a guideline."""

import json

from association.people.models import Specialty
from knowledge.guidelines.services import validation_checks
from tests import factories
from tests.knowledge.factories import SOURCE, TREE, create_author, create_review, set_state


def build_stream(block, **changes):
    return json.dumps([{"type": block[0], "value": block[1] | changes}])


def test_each_missing_part_gives_its_own_message(draft):
    content = draft.page.latest_revision.content
    for changes, words in [
        ({"sources": ""}, "Aucune source"),
        ({"sources": build_stream(SOURCE, level="article")}, "Aucune source"),
        ({"method": "<p></p>"}, "La méthode"),
        ({"body": build_stream(TREE, text="<p>&nbsp;</p>")}, "ni description"),
        ({"derivation": ""}, "L’origine"),
        ({"source_url": ""}, "texte d’origine"),
        ({"source_title": " "}, "texte d’origine"),
        ({"body": ""}, "Les recommandations"),
        ({"authors": []}, "Aucun auteur"),
        ({"authors": [{"person": 0}]}, "Aucun auteur"),
        ({"body": build_stream(TREE, text="<p>[à compléter]</p>")}, "complétez"),
    ]:
        [error] = validation_checks.get_validation_errors(content | changes)
        assert words in error
    for changes in (
        {"sources": "", "family": "procedure"},
        {"body": build_stream(TREE, text="", outline="Opérer")},
    ):
        assert validation_checks.get_validation_errors(content | changes) == []


def test_blockers_follow_the_steps_that_remain(draft):
    def get_blockers(state, **fields):
        set_state(draft, state, **fields)
        return validation_checks.get_blockers_by_guideline([draft])[draft.pk]

    create_review(draft, "a", answered_at=factories.now(), answer="favourable")
    create_review(draft, "b", stage="external")
    unanswered, last = get_blockers("drafting")
    assert (unanswered.startswith("Relecture externe"), "pas encore soumis" in last) == (True, True)
    assert "pas closes" in get_blockers("external_review")[-1]
    assert "pas encore validé" in get_blockers("external_review", reviews_closed_on=factories.today())[-1]
    assert get_blockers("validated") == get_blockers("published") == []


def test_authors_are_checked_for_their_declaration_and_their_specialties(db):
    declared, undeclared = create_author(), create_author(declared=False)
    covered, missing = Specialty.objects.all()[:2]
    declared.specialties.add(covered)
    factories.create_person().specialties.add(missing)
    content = {
        "authors": [{"person": person.pk} for person in (declared, undeclared)],
        "required_specialties": [covered.pk, missing.pk],
    }
    authors = validation_checks.get_authors_with_status([content])
    assert set(authors) == {declared.pk, undeclared.pk}
    assert validation_checks.get_undeclared_authors(content, authors) == [undeclared]
    assert validation_checks.missing_specialties(content) == [missing]
