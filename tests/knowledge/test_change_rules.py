"""The comparison of two versions, the rule of minor corrections, and the replacement of a few words."""

from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st
from wagtail.admin.compare import StructBlockComparison

from cms.site.pages.blocks import BODY_BLOCKS
from knowledge.changes.comparison import compare
from knowledge.changes.leftovers import find_leftovers
from knowledge.changes.minor_corrections import get_text_refusal
from knowledge.changes.passages import ChangedPassage, mark_words, shorten
from knowledge.changes.replacement import Replacement
from knowledge.changes.texts import get_body_sections
from knowledge.guidelines.word.formats import format_number


def compare_bodies(*bodies):
    """Compare two bodies, each given as HTML or as (block type, value) pairs."""
    pairs = ([("paragraph", body)] if isinstance(body, str) else body for body in bodies)
    return compare(
        *(get_body_sections({"type": kind, "value": value} for kind, value in body) for body in pairs)
    )


def describe(comparison):
    return [(passage.before_html, passage.after_html) for passage in comparison.passages]


def test_changed_dose_is_given_with_its_section_and_its_whole_number():
    text = "<h2>4.4 Chimiothérapie</h2><p>Intact.</p><p>Oxaliplatine {} mg/m² à J1.</p>"
    [passage] = compare_bodies(text.format("1,5"), text.format("1,25")).passages
    assert (passage.section_label, passage.section_url) == ("§ 4.4 Chimiothérapie", "#s-chimiotherapie")
    assert passage.shorthand == "1,5 → 1,25 mg/m²"
    assert passage.after_html == "Oxaliplatine <ins>1,25</ins> mg/m² à J1."


@pytest.mark.parametrize(
    ("text", "shorthand"),
    [
        ("5-FU {} 000 mg/m²/j, à J1", "2 000 → 4 000 mg/m²/j"),
        ("Dose : {} mg par jour [1].", "2 → 4 mg par jour"),
        ("FOLFOX | {} | 5", "2 → 4"),
        *(
            (text, "")
            for text in (
                "1/{} comprimé", "{}/5", "1-{} mg", "{}-5 mg", "{} x 500 mg", "2 x {} mg", "< {} ans", "J{}",
                "10^{}/L", "{} × 10⁹/L", "1 à {} mg", "{} à 5 mg", "{} mg à 5 mg", "1 mg à {} mg", "{} h 30",
                "moins de {} ans", "{} mg x 2",
            )
        ),
    ],
)  # fmt: skip
def test_shorthand_is_a_whole_quantity_or_nothing(text, shorthand):
    assert ChangedPassage("", "", *mark_words(text.format(2), text.format(4), "")).shorthand == shorthand


def test_renumbering_alone_is_no_change():
    text = (
        "{new}<h2>{0}. Bilan</h2><p>Scanner [{0}], voir § {1} et tableau {0} [note {0}].</p>"
        "<p>{0}) Peser.</p><h2>{1} Suivi</h2><p>Tableau {0}. Rythme</p><p>Donner {dose} mg [{0}].</p>"
    )

    def build(first, **words):
        return [
            ("paragraph", text.format(first, first + 1, **words)),
            ("references", f"<p>{first}. Dupont, 2020.</p>"),
            ("notes", f"<p>{first}. Hors AMM.</p>"),
        ]

    assert describe(
        compare_bodies(build(1, new="", dose=85), build(2, new="<h2>1. Objet</h2>", dose=65))
    ) == [
        ("", "<ins>Objet</ins>"),
        ("Donner <del>85</del> mg [1].", "Donner <ins>65</ins> mg [2]."),
    ]


@pytest.mark.parametrize(
    "text",
    [
        "<h2>{} mois de FOLFOX</h2><p>Texte.</p>",
        "<h2>{} EC puis paclitaxel</h2><p>Texte.</p>",
        "<h2>{} Gy</h2><p>Texte.</p>",
        "<p>Survie de 15 mois [{}-18].</p>",
        "<h2>3 Bilan</h2><h2>6 Suivi</h2><p>Voir § {}.</p>",
        "<h2>{}-FU</h2><p>Texte.</p>",
        "<h2>{}-8 cycles</h2><p>Texte.</p>",
        "<h2>1/{} dose</h2><p>Texte.</p>",
        "<h2>{},5 Gy</h2><p>Texte.</p>",
        "<h2>2 Doses</h2><h3>2.{} mg</h3><p>Texte.</p>",
        "<h2>Selon le grade</h2><h3>{} : arrêter</h3><p>Texte.</p>",
        "<h2>Neuropathie</h2><h3>{} : arrêter</h3><p>Texte.</p><h3>4 : hospitaliser</h3>",
        "<h2>{}-7 : arrêter</h2><p>Texte.</p>",
        "<p>{} cycles.</p>",
        "<p>10<sup>{}</sup>/L</p>",
    ],
)
def test_number_that_only_looks_like_numbering_is_a_change(text):
    assert len(compare_bodies(text.format(6), text.format(3)).passages) == 1


HEADINGS = [
    "Chapitre {} : {}", "PARTIE {} – {}", "Fiche n°{}. {}", "{}- {}", "{}/ {}", "{}.{}", "{}-{}", "({}) {}",
    "{}°) {}", "{} {}", "{} | {}", "{} : {}", "§ {} {}",
]  # fmt: skip
REFERENCES = [
    "Voir les doses au point {}.", "Le chapitre {} donne les doses.", "Doses (cf. {}).", "Se reporter au {}.",
    "La rubrique n° {} est à lire.",
]  # fmt: skip
CLINICAL_HEADINGS = ["Stade {} : {}", "Grade {} – {}", "Ligne {}. {}", "Palier {} {}", "{} cycles de {}"]
CLINICAL_SENTENCES = [
    "Arrêter au grade {}.", "Voir le stade {}.", "En ligne {}.", "Donner {} mg.", "Voir {} fois par an.",
    "Faire le point {} mois après.", "Réduire en partie {} à 9 jours.",
]  # fmt: skip


def compare_after_insertion(random, heading, sentence):
    """Insert a chapter that shifts the last one, whose number the sentence has. Return the other changes."""
    kind = random.choice(["decimal", "upperRoman", "upperLetter", "lowerLetter"])
    titles = random.sample(["Bilan", "Chimiothérapie", "Suivi", "IRM", "Évaluation"], random.randint(2, 5))
    place = random.randrange(len(titles))
    bodies = []
    for version in (titles, [*titles[:place], "Nouveauté", *titles[place:]]):
        numbers = [format_number(rank + 1, kind) for rank in range(len(version))]
        headings = map(heading.format, numbers, version, strict=True)
        chapters = map("<h2>{}</h2><p>{}</p>".format, headings, version, strict=True)
        bodies.append(f"<p>{sentence.format(numbers[-1])}</p>{''.join(chapters)}")
    return [passage for passage in compare_bodies(*bodies).passages if "Nouveauté" not in passage.after_html]


@pytest.mark.parametrize("heading", HEADINGS)
def test_inserted_chapter_changes_no_other_but_hides_no_clinical_number(heading):
    random = Random(heading)
    for sentence in REFERENCES * 3:
        assert not compare_after_insertion(random, heading, sentence), sentence
    for sentence in CLINICAL_SENTENCES * 2:
        assert len(compare_after_insertion(random, heading, sentence)) == 1, sentence


@pytest.mark.parametrize("heading", CLINICAL_HEADINGS)
def test_shifted_stage_grade_or_line_is_a_change(heading):
    random = Random(heading)
    for _ in range(10):
        assert compare_after_insertion(random, heading, "Texte.")


@pytest.mark.parametrize(
    "text",
    [
        "<h2>{ordinal} partie : Doses</h2><p>Texte.</p>",
        "<h2>{0}. Doses</h2><h3>{0}.1 posologie</h3><p>Décrit en {0}.1.</p>",
        "<h2>{0}. Doses</h2><h3>a) Adulte</h3><p>Voir {0}.a.</p><p>{0}- Peser.</p>",
        "<h2>Annexe n°{0} : Doses</h2><h2>Suivi</h2><p>Selon l’annexe {0}.</p>",
        "<h2>Partie 2 : Côlon</h2><h3>Chapitre {0} : Doses</h3><p>Voir la partie 2, chapitre {0}.</p>",
    ],
)
def test_other_ways_to_number_are_no_change(text):
    assert not compare_bodies(text.format(2, ordinal="Deuxième"), text.format(3, ordinal="3e")).passages


@pytest.mark.parametrize(
    ("parent", "before", "after"),
    [
        ("", "I : Chirurgie|II : Curie|III : Chimio", "I : Chirurgie|II : Curie|IV : Chimio"),
        ("", "1 : poursuivre|2 : arrêter", "1 : poursuivre|2 : réduire|3 : arrêter"),
        ("Traitement", "I : Chirurgie|II : Chimio", "I : Chirurgie|II : Curie|III : Chimio"),
    ],
)
def test_changed_stage_is_reported_without_its_word(parent, before, after):
    chapter = f"<h2>{parent}</h2>" if parent else ""
    bodies = [
        chapter + "".join(f"<h3>{title}</h3><p>{title.split()[-1]}.</p>" for title in titles.split("|"))
        for titles in (before, after)
    ]
    stage = after.split("|")[-1].split()[0]
    assert f"<ins>{stage}" in compare_bodies(*bodies).passages[-1].after_html


def test_first_word_of_a_title_is_not_a_part_of_its_number():
    assert compare_bodies(
        "<h2>1.IRM Abdominale</h2><p>Oui.</p>", "<h2>1.TEP Abdominale</h2><p>Oui.</p>"
    ).passages


def test_row_and_branch_come_with_their_table_and_their_question():
    def build(dose):
        rows = f'<tr><td rowspan="2">FOLFOX</td><td>400</td></tr><tr><td>{dose}</td></tr>'
        cells = f"<table><tr><th>Protocole</th><th>Dose</th></tr>{rows}</table>"
        outline = f"Âgé ?\n- Oui -> Donner {dose} mg.\n- Non -> Opérer."
        return [
            ("table", {"caption": "Doses", "cells": cells}),
            ("tree", {"title": "Choix", "outline": outline}),
        ]

    assert [
        (passage.context, passage.after_html) for passage in compare_bodies(build(85), build(65)).passages
    ] == [
        ("Doses", "Protocole : FOLFOX ; Dose : <ins>65</ins>"),
        ("Arbre « Choix » : Âgé ?", "• Oui → Donner <ins>65</ins> mg."),
    ]


def test_cell_that_no_longer_spans_two_columns_is_a_change():
    table = "<table><tr><th>J1</th><th>J8</th></tr><tr>{}</tr></table>"
    rows = ('<td colspan="2">85</td>', "<td>85</td><td></td>")
    assert compare_bodies(*([("table", {"cells": table.format(row)})] for row in rows)).passages


def test_item_moved_under_another_is_a_change():
    before = "<ul><li>Si N+</li><li>Irradier</li></ul>"
    [passage] = compare_bodies(before, "<ul><li>Si N+<ul><li>Irradier</li></ul></li></ul>").passages
    assert (passage.context, passage.after_html) == ("Si N+", "<ins>•</ins> Irradier")


@pytest.mark.parametrize(
    ("link", "is_change"),
    [('href="https://a.fr/{}"', True), ('linktype="document" id="{}"', True), ('href="#s-{}"', False)],
)
def test_link_to_another_target_is_a_change(link, is_change):
    comparison = compare_bodies(*(f"<p><a {link.format(rank)}>Fiche</a></p>" for rank in (1, 2)))
    assert describe(comparison) == [("Fiche", "Fiche <ins>(lien modifié)</ins>")] * is_change


def test_exchanged_sections_are_a_move():
    text = "<h2>1 {}</h2><h2>2 {}</h2>"
    [passage] = compare_bodies(
        text.format("Chirurgie", "Chimio"), text.format("Chimio", "Chirurgie")
    ).passages
    assert (passage.context, passage.after_html) == ("Section déplacée", "<ins>Avant</ins> « Chirurgie »")


@pytest.mark.parametrize(
    ("text", "is_change"),
    [("({})", True), ("<sup>({})</sup>", False), ('(<a href="#ref-{0}">{0}</a>)', False)],
)
def test_round_brackets_are_a_citation_only_when_raised_or_linked(text, is_change):
    bodies = (
        [("paragraph", f"<p>Grade {text.format(rank)}</p>"), ("references", f"<p>{rank}. Dupont.</p>")]
        for rank in (2, 3)
    )
    assert bool(compare_bodies(*bodies).passages) == is_change


def test_replaced_image_is_a_change():
    assert compare_bodies(*([("picture", {"image": {"image": pk}})] for pk in (1, 2))).passages


def test_texts_exchanged_between_two_chapters_are_changes():
    text = "<h2>Stade I</h2><h3>Suivi</h3><p>{}</p><h2>Stade II</h2><h3>Suivi</h3><p>{}</p>"
    passages = compare_bodies(text.format("Scanner", "Rien"), text.format("Rien", "Scanner")).passages
    assert [passage.section_label for passage in passages] == ["Stade I › Suivi", "Stade II › Suivi"]


def test_anchors_follow_sections_that_are_renamed_repeated_or_removed():
    before = "<h2>Côlon</h2><h3>Bilan</h3><p>Un scanner.</p><h3>Suivi</h3><h3>Essais</h3><p>Aucun.</p>"
    after = "<h2>Rectum</h2><h3>Suivi</h3><h2>Côlon</h2><h3>Examens</h3><p>Un scanner.</p><h3>Suivi</h3>"
    comparison = compare_bodies(before, after)
    assert comparison.moved_anchors == {
        "s-bilan": "s-examens",
        "s-suivi": "s-colon-suivi",
        "s-essais": "s-colon",
    }
    assert describe(comparison)[-1] == ("<del>Aucun.</del>", "")


def test_long_paragraph_is_cut_between_sentences():
    text = "Une phrase sans rapport. " * 20 + "Donner {} mg. " + "Une autre phrase. " * 20
    _, after = mark_words(text.format(85), text.format(65), "")
    start, dose, end = shorten(after)
    assert start.text.startswith("[…] Une phrase")
    assert end.text.endswith("phrase. […]")
    assert len(start.text + dose.text + end.text) < 250


TEXTS = st.text("ab 12,.<-", max_size=25).map(str.strip)


@given(TEXTS, TEXTS)
def test_segments_spell_each_text(before, after):
    spelled = ["".join(segment.text for segment in side) for side in mark_words(before, after, before)]
    assert spelled == [before, after]


@pytest.mark.parametrize(
    ("wrong", "right"),
    [
        ("chimiotérapie de 85 mg", "chimiothérapie de 85 mg"),
        ("la dose de de départ", "la dose de départ"),
        ("un tumeur", "une tumeur"),
        ("A discuter", "À discuter"),
        ("dela tumeur ,", "de la tumeur,"),
        ("post opératoire", "post-opératoire"),
        ("le cas ou", "le cas où"),
        ("les patient", "les patients"),
        ("traitemnet", "traitement"),
        ("le examen", "l’examen"),
        ("recomandé", "recommandé"),
        ("a jeun", "à jeun"),
        ("oxaliplatien", "oxaliplatine"),
        ("il est recommander", "il est recommandé"),
    ],
)
def test_typing_error_is_minor(wrong, right):
    assert get_text_refusal(wrong, right) == ""


@pytest.mark.parametrize(
    "change",
    [
        "1,5 mg>15 mg", "2 mg>2 g", "2 mg/h>2 mg/j", "1 G/L>1 g/L", "2 µg>2 mg", "10⁹>10⁶", "HER2->HER2+",
        "RH- et>RH et", "≤ 3>≥ 3", "six cycles>dix cycles", "stade II>stade III", "grade A>grade B",
        "il est indiqué>il n’est indiqué", "est utile>est inutile", "avec>sans", "et>ou", "plus de>moins de",
        "hypertension>hypotension", "vincristine>vinblastine", "voie IV>voie IM", "recommandé>déconseillé",
        "sixième>dixième", "symptomatique>asymptomatique", "préopératoire>peropératoire", "par jour>par mois",
        "adjuvant>néoadjuvant", "le bilan>le bilan complet", "réduire de 50 mg>réduire à 50 mg",
        "maximale>minimale", "majorer>minorer", "inclus>exclus", "stade IIIa>stade IIIb", "iiia>iia",
        "grade a>grade b", "voie iv>voie im", "sc>iv", "imatinib>afatinib", "folique>folinique", "sein>rein",
        "prednisone>prednisolone", "colectomie>colostomie", "unilatérale>bilatérale", "fébrile>afébrile",
        "ne prendre que le matin>ne prendre le matin", "de moitié>à moitié", "dos>dose", ",5 mg>5 mg",
        "néphrotomie>néphrostomie", "des 50 ans>dès 50 ans",
    ],
)  # fmt: skip
def test_change_of_meaning_is_never_minor(change):
    before, after = change.split(">")
    assert get_text_refusal(before, after)
    assert get_text_refusal(after, before)


@given(st.integers(), st.integers())
def test_only_the_same_number_is_minor(first, second):
    assert bool(get_text_refusal(f"soit {first} mg", f"soit {second} mg")) == (first != second)


def test_replacement_keeps_links_and_formatting_and_takes_whole_words():
    replacement = Replacement("l'exam clinque : a", "l'examen clinique : à")
    html = '<p>l’<b>exam</b> <a href="/clinque">clinque</a>: a &lt; 2, l&#x27;exam clinque: aussi</p>'
    assert replacement.apply_to_blocks([{"type": "paragraph", "value": html}])[0]["value"] == (
        '<p>l’<b>examen</b> <a href="/clinque">clinique </a>: à &lt; 2, l&#x27;exam clinque: aussi</p>'
    )
    assert replacement.count == 1


def test_comparison_of_revisions_writes_a_box_in_french():
    block = dict(BODY_BLOCKS)["table"]
    before, after = (block.to_python({"cells": "", "row_titles": ticked}) for ticked in (False, True))
    html = StructBlockComparison(block, True, True, before, after).htmldiff()
    assert '<span class="deletion">Non</span><span class="addition">Oui</span>' in html


def test_new_section_is_named_once():
    [passage] = compare_bodies("", "<h2>Sujet âgé</h2><p>Évaluer.</p>").passages
    assert (passage.section_label, passage.after_html) == (
        "Sujet âgé (nouvelle section)",
        "<ins>Évaluer.</ins>",
    )


@pytest.mark.parametrize(
    ("old", "new", "elsewhere", "is_left"),
    [
        ("1250 mg/m²", "1000 mg/m²", "1 250 mg/m²/j", True),
        ("1250 mg/m²", "1000 mg/m²", "1250 en deux prises", True),
        ("1,5 G/L", "1 G/L", "1.5 G/L", True),
        ("J1 à J14", "J1 à J21", "jusqu’à J14", True),
        ("3 mois", "6 mois", "3 mois", True),
        ("3 mois", "6 mois", "3 cycles, stade 3", False),
        ("25 %", "50 %", "25 mg", False),
        ("25 mg", "50 mg", "125 mg ou 0,25 mg [25]", False),
        ("25 mg à J1", "25 mg à J2", "25 mg", False),
    ],
)
def test_changed_quantity_that_stands_elsewhere_is_found(old, new, elsewhere, is_left):
    box = {"type": "callout", "value": {"title": "L’essentiel", "text": f"<p>{elsewhere}</p>"}}
    before, after = (
        get_body_sections([{"type": "paragraph", "value": f"<h2>Doses</h2><p>Donner {dose}.</p>"}, box])
        for dose in (old, new)
    )
    lines = [leftover.lines for leftover in find_leftovers(compare(before, after).passages, after)]
    assert lines == ([[("Doses › Encadré « L’essentiel »", elsewhere)]] if is_left else [])
