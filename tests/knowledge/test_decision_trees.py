"""Tests of the outline of a decision tree, of its PDF, and of the move of earlier trees into the text."""

from importlib import import_module

import pytest
from django.core.exceptions import ValidationError
from hypothesis import given
from hypothesis import strategies as st
from lxml.html import fromstring

from knowledge.changes.comparison import compare
from knowledge.changes.texts import get_body_sections
from knowledge.guidelines.blocks import OUTLINE_EXAMPLE, DecisionTreeBlock
from knowledge.guidelines.tree_outline import MAX_TREE_DEPTH, hide_outline_syntax, parse_outline
from tests.cms.documents.pdf_parser import parse_pdf
from tests.knowledge import factories as knowledge_factories

#: A conclusion is None, and a question is the list of what follows each answer.
SHAPES = st.recursive(st.none(), lambda shapes: st.lists(shapes, min_size=2, max_size=3), max_leaves=10)


def write_answers(shape, depth=1):
    for rank, child in enumerate(shape):
        yield f"{'-' * depth} Cas {rank} -> {'Et ensuite ?' if child else 'Fin.'}"
        yield from write_answers(child or (), depth + 1)


def get_shape(node):
    return [get_shape(branch) for branch in node.branches] or None


def make_deep_outline(depth):
    shape = None
    for _ in range(depth):
        shape = [shape, None]
    return "\n".join(["Début ?", *write_answers(shape)])


@given(SHAPES.filter(bool))
def test_each_answer_belongs_to_the_question_it_was_written_under(shape):
    assert get_shape(parse_outline("\r\n\r\n".join(["Début ?", *write_answers(shape)]))) == shape


def test_signs_of_an_answer_are_kept():
    root = parse_outline("Score ?\n- -2 DS --> A -> B\n  - > 5 ou => 3→C")
    assert [(node.answer, node.text) for node in root.branches] == [("-2 DS", "A -> B"), ("> 5 ou => 3", "C")]


def render_tree(outline):
    block = DecisionTreeBlock()
    return fromstring(block.render(block.to_python({"title": "Arbre", "outline": outline})))


def get_texts(element, path):
    return [" ".join(match.text_content().split()) for match in element.xpath(path)]


def test_common_part_follows_each_branch_in_the_steps_and_is_drawn_once():
    tree = render_tree(
        "Inclusion.\nBras ?\n- A -> 60 mg [3] -> [Suivi]\n- B → [ suivi ].\n- C -> Fin [3]\n"
        "[Suivi]\nVisite 1.\nVisite 2. -> [Fin]\n[Fin] Guéri ?\n- Oui -> Sortie.\n- Non -> RCP."
    )
    steps, whole = tree.xpath("div | details")
    common = ["Ensuite : Suivi", "Visite 1.", "Visite 2.", "Ensuite : Fin", "Guéri ?"]
    assert get_texts(steps, "p") == ["Inclusion.", "Bras ?"]
    assert [get_texts(answer, "p") for answer in steps.xpath("div/details")] == [
        ["60 mg [3]", *common],
        common,
        ["Fin [3]"],
    ]
    assert whole.text_content().count("Visite 1.") == 1
    targets = [get_texts(whole, f"div/p[@id='{href[1:]}']") for href in whole.xpath(".//a/@href")]
    assert targets == [[f"Partie commune «\x20{name}\x20»"] for name in ("Suivi", "Suivi", "Fin")]


def test_stored_tree_keeps_brackets_that_name_no_part():
    assert "[à compléter]" in render_tree("Q ?\n- Oui -> [à compléter]\n- Non -> B").text_content()


def test_excerpt_reads_without_the_syntax():
    text = hide_outline_syntax("Q ?\n- Oui -> A [3] -> [Suivi]\n- Non -> [Suivi]\n[Suivi]\nB")
    assert text == "Q ?\n• Oui → A [3] → Suivi\n• Non → Suivi\nSuivi :\nB"


def test_change_in_a_common_part_is_listed_once_under_its_name():
    before, after = (
        get_body_sections([{"type": "tree", "value": {"title": "Arbre", "outline": outline}}])
        for outline in (OUTLINE_EXAMPLE, OUTLINE_EXAMPLE.replace("trois mois", "six mois"))
    )
    (passage,) = compare(before, after).passages
    assert passage.context.endswith("partie commune « Suivi »")


def test_compared_lines_name_the_common_parts_without_brackets():
    outline = "Q ?\n- Oui -> A [3] -> [Suivi]\n- Non -> [Suivi]\n[Suivi] B"
    (section,) = get_body_sections([{"type": "tree", "value": {"title": "Arbre", "outline": outline}}])
    assert [line.text for line in section.lines[2:]] == [
        "• Oui → A [3] (continuer à « Suivi »)",
        "• Non (continuer à « Suivi »)",
        "Partie commune « Suivi » : B",
    ]


def make_chain(length, answers):
    parts = (f"[{rank}]\nQ ?\n{answers.format(rank + 1)}" for rank in range(length))
    return "\n".join([*parts, f"[{length}] Fin."]).removeprefix("[0]")


@pytest.mark.parametrize(
    ("outline", "message"),
    [
        ("Q ?", "d’abord une question"),
        ("- Oui -> A\n- Non -> B", "d’abord une question"),
        ("Q ?\n\nOui -> A", "Ligne 3.*un ou plusieurs tirets"),
        ("Q ?\n- Oui : A", "Ligne 2.*réponse -> suite"),
        ("Q ?\n- HER2+->A\n- HER2-->B", "Ligne 3.*réponse -> suite"),
        ("Q ?\n- Oui ->", "Ligne 2.*réponse -> suite"),
        ("Q ?\n-  -> A", "Ligne 2.*réponse -> suite"),
        ("Q ?\n-- Oui -> A", "Ligne 2.*qu’un tiret de plus"),
        ("Q ?\n- Oui -> R ?\n-- 1 -> A\n- 2 -> B", "Ligne 2.*au moins deux réponses"),
        ("Q ?\n- Oui -> A\n-- 1 -> B\n- Non -> C", "Ligne 2.*ôtez un tiret"),
        ("Q ?\n- Oui -> A\n- oui -> B", "Ligne 1.*deux fois la même réponse"),
        ("Q ?\n- Oui -> A -> [Suivi]\n- Non -> B", "Ligne 2.*aucune partie commune"),
        ("Q ?\n- Oui -> A [S]\n- Non -> B\n[S] C", "Ligne 4.*aucune branche ne mène"),
        ("Q ?\n- Oui -> [S]\n- Non -> B\n[S]", "Ligne 4.*écrivez le texte"),
        ("Q ?\n- Oui -> [S]\n- Non -> B\n[S] C\n[s] D", "Ligne 5.*deux parties"),
        ("Q ?\n- Oui -> [S]\n- Non -> B\n[S] C -> [T]\n[T] D -> [S]", "Ligne 5.*une boucle"),
        ("Q ?\n- Oui -> [S]\n- Non -> [T]\n[S] C -> [T]\nD\n[T] E", "Ligne 4.*dernière ligne"),
        ("Q ?\n- Oui -> [S]\n-- 1 -> A\n- Non -> B\n[S] C", "Ligne 2.*après un renvoi"),
        (make_chain(9, "- A -> [{0}]\n- B -> [{0}]"), "trop de parcours"),
        (make_chain(14, "- A -> Fin.\n- B -> [{0}]"), "trop longs"),
        (make_deep_outline(MAX_TREE_DEPTH + 1), "Ligne 12.*un second arbre"),
    ],
)
def test_editor_names_the_malformed_line(outline, message):
    with pytest.raises(ValidationError, match=message):
        DecisionTreeBlock().child_blocks["outline"].clean(outline)


def test_tree_is_in_its_place_on_the_page_and_whole_in_the_pdf(site, client):
    long = "\n".join(f"- Réponse {rank} -> Conclusion {rank} <b> #x." for rank in range(80))
    trees = [
        ("tree", {"title": "Arbre", "outline": outline})
        for outline in (OUTLINE_EXAMPLE, f"{make_deep_outline(MAX_TREE_DEPTH)}\n{long}")
    ]
    page = knowledge_factories.create_published_guideline(
        site, body=[*trees, ("paragraph", "<p>Après les arbres</p>")]
    ).page
    html = client.get(page.url).text
    assert html.index("Compléter le bilan") < html.index("Après les arbres")
    assert "79 &lt;b&gt;" in html
    words = parse_pdf(client.get(f"{page.url}a-imprimer/").content).words
    assert [words.count(f"Conclusion {rank} <b> #x.") for rank in range(80)] == [1] * 80
    assert (words.count("Continuer à"), words.count("Consultation à trois mois")) == (2, 1)
    assert words.index("Conclusion 79") < words.index("Après les arbres")


def test_earlier_trees_follow_the_text_under_their_heading():
    migration = import_module("knowledge.migrations.0005_move_trees_and_mark_withdrawn")
    text = {"type": "paragraph", "value": "<p>Texte</p>", "id": "a"}
    tree = {"type": "tree", "value": {"title": "Bilan", "image": 4, "text": "<p>Si A</p>"}, "id": "b"}
    first, heading, last = migration.append_trees(1, [text], [tree])
    assert (first, heading["value"]) == (text, "<h2>Arbre décisionnel</h2>")
    assert last == tree | {"value": tree["value"] | {"outline": ""}}
