"""Tests of elision and plurals, in Python and in templates."""

import re
from pathlib import Path

import pytest
from django.conf import settings
from django.template import Context, Template

from cms.core.french import add_article, elide, format_count

#: A preposition typed before a variable that holds the name of a person, an organisation or a town.
UNELIDED_NAME_PATTERN = re.compile(
    r"\b(?:de|que|à)\s+\{\{ (?:[\w.]+\.)?(?:person|formal_name|participant|organisation|town|town\.name) \}\}"
)


@pytest.mark.parametrize(
    ("word", "name", "expected"),
    [
        ("de", "Toulouse", "de Toulouse"),
        ("de", "Albi", "d’Albi"),
        ("de", "avril", "d’avril"),
        ("de", "Émile Roux", "d’Émile Roux"),
        ("de", "Hélène", "d’Hélène"),
        ("de", "Hyères", "d’Hyères"),
        ("de", "Haute-Garonne", "de Haute-Garonne"),
        ("de", "Yann", "de Yann"),
        ("de", "Yves", "d’Yves"),
        ("de", "Le Vigan", "du Vigan"),
        ("de", "Les Angles", "des Angles"),
        ("de", "La Rochelle", "de La Rochelle"),
        ("de", "L’Union", "de L’Union"),
        ("de", "Lescure", "de Lescure"),
        ("de", "Hôpital-Camfrout", "d’Hôpital-Camfrout"),
        ("de", "Association des usagers", "de l’Association des usagers"),
        ("de", "Centre hospitalier d’Auch", "du Centre hospitalier d’Auch"),
        ("de", "Dr Anne Martin", "du Dr Anne Martin"),
        ("de", "", "de "),
        ("à", "Albi", "à Albi"),
        ("à", "Le Havre", "au Havre"),
        ("à", "Les Sables-d’Olonne", "aux Sables-d’Olonne"),
        ("à", "Clinique Pasteur", "à la Clinique Pasteur"),
        ("à", "Institut Curie", "à l’Institut Curie"),
        ("à", "Hôpitaux de Lannemezan", "aux Hôpitaux de Lannemezan"),
        ("que", "Anne", "qu’Anne"),
        ("que", "CHU de Nîmes", "que le CHU de Nîmes"),
        ("le", "avenant", "l’avenant"),
        ("la", "hauteur", "la hauteur"),
    ],
)
def test_word_is_elided_or_contracted_before_a_name(word, name, expected):
    assert elide(word, name) == expected
    assert Template("{{ name|elide:word }}").render(Context({"name": name, "word": word})) == expected


def test_title_or_organisation_takes_an_article_and_a_plain_name_does_not():
    names = ["Dr Anne Martin", "Institut du Sein", "Mme Drouet", "Priscille Roux"]
    assert list(map(add_article, names)) == ["le Dr Anne Martin", "l’Institut du Sein", *names[2:]]


def test_elided_name_is_escaped():
    assert Template('{{ name|elide:"de" }}').render(Context({"name": "A<b>"})) == "d’A&lt;b&gt;"


@pytest.mark.parametrize(("number", "words"), [(0, "mot écrit"), (1, "mot écrit"), (2, "mots écrits")])
def test_plural_starts_at_two(number, words):
    template = Template("mot{{ number|pluralize }} {{ items|pluralize:'écrit,écrits' }}")
    assert template.render(Context({"number": number, "items": [None] * number})) == words
    assert format_count(number, "mot écrit") == f"{number} {words}"


def test_no_template_types_a_preposition_before_a_name():
    offending = [
        f"{path.name}: {words}"
        for path in Path(settings.BASE_DIR, "templates").rglob("*.html")
        for words in UNELIDED_NAME_PATTERN.findall(path.read_text())
    ]
    assert not offending, 'Write {{ name|elide:"de" }}'
