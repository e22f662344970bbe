"""The needs that patients and relatives search for in everyday words, and the services that meet them."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache

from care.care_services.kinds import HOME_CARE, TRIAL
from cms.core.words import find_closest_word, tokenize_text
from cms.site.search.french_words import is_french_word
from cms.site.search.synonyms import Synonym


@dataclass(frozen=True)
class Need:
    """A heading of the directory, and the search phrases that select it.

    A need only selects services. It never carries advice: a word list cannot tell a symptom that can wait
    from one that cannot.

    Attributes:
        phrases: Comma-separated. A phrase matches when all its words are typed, in any order.
        care_types: Codes of the supportive cares that answer the need.
        kinds: Codes of the kinds of services that answer the need.
        is_common: Whether it is suggested to a visitor who has typed nothing.
        symptoms: More phrases, which may describe a symptom. They match only a text that is fully understood:
            « fatiguée et essoufflée » must not list sports classes.
    """

    code: str
    label: str
    phrases: str
    care_types: tuple = ()
    kinds: tuple = ()
    is_common: bool = True
    symptoms: str = ""


CHEMOTHERAPY_AT_HOME = "chimio-domicile"
#: Words that add nothing to a symptom.
FILLER_WORDS = (
    "je j n ne me m suis sens être ai a tout le la les l temps très trop un une de des d du et contre"
)
# fmt: off
NEEDS_BY_CODE = {need.code: need for need in (
    Need(
        "parler", "Parler à quelqu’un",
        "parler, écoute, psy, psychologue, psychologique, psychiatre, moral, déprime, dépression, triste, "
        "angoisse, anxiété, anxieux, stress, peur, pleure, seul, solitude, craque, dormir, dors, "
        "sicologue, psicologue, insomnie, sommeil, suicide, suicider, suicidaire, mourir, en finir, "
        "idées noires, plus vivre, me tuer",
        ("psychologique", "groupe-parole"),
    ),
    Need(
        "fatigue", "Être moins fatigué",
        "moins fatigué",
        ("activite-physique", "hygiene-de-vie"),
        symptoms="fatigue, épuisé, épuisement, crevé, énergie, plus force, à plat",
    ),
    Need(
        "douleur", "Soulager une douleur",
        "consultation douleur, centre douleur, hypnose",
        ("douleur", "hypnoanalgesie", "analgesie-intrathecale"),
        symptoms="douleur, soulager douleur, douloureux, ai mal, souffre, antalgique, morphine",
    ),
    Need(
        "manger", "Mieux manger",
        "mieux manger, nutrition, nutritionniste, diététique, diététicienne, diététicien, alimentation",
        ("dietetique-nutrition",),
        symptoms="manger, appétit, plus appétit, poids, perds poids, maigri, grossi, goût, repas",
    ),
    Need(
        "bouger", "Bouger",
        "sport, activité physique, apa, gym, yoga, piscine",
        ("activite-physique",),
        symptoms="bouger, marche, muscle",
    ),
    Need(
        "image", "Cheveux, peau, image de soi",
        "perruque, cheveux, foulard, turban, sourcils, ongles, peau sèche, maquillage, esthéticienne, "
        "esthétique, prothèse, alopécie, image soi",
        ("socio-esthetique",),
    ),
    Need(
        "demarches", "Argent, droits, démarches",
        "argent, financier, financière, loyer, factures, payer, crédit, emprunt, prêt, assurance, mutuelle, "
        "droits, démarches, papiers, sociale, mdph, ald, indemnités, logement",
        ("social",),
    ),
    Need(
        "transport", "Transport, hébergement",
        "transport, taxi, vsl, trajet, emmener, emmène, amener, conduire, véhicule, voiture, hébergement, "
        "héberger, hôtel, loger, où dormir, dormir près, dormir sur place, maison parents",
        ("social",), is_common=False,
    ),
    Need(
        "quotidien", "Enfants, ménage, courses",
        "crèche, garde, nounou, baby sitter, ménage, courses, aide domicile, aide ménagère, auxiliaire vie",
        ("social", "acces-domicile"),
    ),
    Need(
        "travail", "Travailler",
        "travail, travailler, emploi, employeur, patron, boulot, chômage, mi temps, reconversion",
        ("reprise-emploi", "social"),
    ),
    Need(
        "proches", "Aider un proche",
        "proche, aidant, mon mari, ma femme, conjoint, ma mère, mon père, deuil, répit, parler enfants, "
        "annoncer enfants, dire enfants, expliquer enfants",
        ("soutien-proches",),
    ),
    Need(
        "rencontrer", "Rencontrer d’autres malades",
        "association, rencontrer, groupe parole, autres malades, autres patients, bénévole, témoignage",
        ("groupe-parole",), ("associations",),
    ),
    Need(
        "informer", "S’informer",
        "information, informer, comprendre, renseignement, brochure, eri, kiosque, ligue",
        kinds=("information",),
    ),
    Need(
        "intimite", "Vie intime",
        "sexualité, sexuel, sexuelle, sexologue, libido, intime, intimité, couple, érection",
        ("sexualite",),
    ),
    Need(
        "fertilite", "Avoir un enfant plus tard",
        "fertilité, stérile, stérilité, bébé, grossesse, enceinte, avoir enfant, ovocytes, sperme, cecos",
        ("preservation-fertilite",), ("fertilite",),
    ),
    Need(
        "domicile", "Être soigné chez soi",
        "had, domicile, rester maison, soigné maison, chez moi, rentrer maison",
        ("acces-domicile",), (HOME_CARE,),
    ),
    Need(
        CHEMOTHERAPY_AT_HOME, "Chimiothérapie à domicile",
        "chimio domicile, chimio maison, chimio chez moi, chimiothérapie domicile, chimiothérapie maison",
        is_common=False,
    ),
    Need("tabac", "Arrêter le tabac ou l’alcool", "tabac, fumer, cigarette, alcool", ("hygiene-de-vie",),
         is_common=False),
    Need("creer", "Créer", "art, peinture, dessin, musique, écriture", ("art-therapie",), is_common=False),
    Need("palliatifs", "Soins palliatifs", "palliatif, fin vie", ("soins-palliatifs",), is_common=False),
    Need(
        "heredite", "Savoir si c’est héréditaire",
        "héréditaire, hérédité, génétique, oncogénétique, brca, lynch, cancers famille, "
        "antécédents familiaux, ont eu cancer, ma mère ont eu cancer, mon père ont eu cancer",
        kinds=("genetique",), is_common=False,
    ),
    Need(
        "second-avis", "Demander un autre avis", "avis, recours, rare, spécialiste",
        kinds=("recours",), is_common=False,
    ),
    Need(
        "essai", "Participer à un essai", "essai, recherche clinique, nouveau traitement, expérimental",
        kinds=(TRIAL,), is_common=False,
    ),
    Need(
        "apprendre", "Gérer son traitement", "éducation, etp, atelier, comprimés",
        kinds=("education",), is_common=False,
    ),
    Need(
        "effets", "Supporter les traitements", "effets secondaires",
        ("dietetique-nutrition",), ("education",), is_common=False,
    ),
)}
# fmt: on


def find_needs(text: str, synonyms: Iterable[Synonym]) -> list[Need]:
    """Return the needs that a search text mentions, or else those that one of its synonyms names.

    The synonym must be declared with « = » and be a whole phrase of the need, other than a symptom:
    « newsletter = lettre d’information » does not select « S’informer ».
    """
    if needs := detect_needs(text):
        return needs
    equivalents = {frozenset(map(_stem, synonym.found)) for synonym in synonyms if synonym.is_equivalent}
    needs = [
        need for stems, need, is_symptom in _get_phrase_index() if stems in equivalents and not is_symptom
    ]
    return list(dict.fromkeys(needs))


def detect_needs(text: str) -> list[Need]:
    """Return the needs that a search text mentions, in the order of NEEDS_BY_CODE.

    Typos are corrected, but real French words never are. A phrase contained in a longer matching phrase is
    ignored: « parler aux enfants » does not match « parler ».
    """
    text_stems = {_stem(_correct_spelling(word)) for word in tokenize_text(text)}
    matches = [
        (stems, need, is_symptom) for stems, need, is_symptom in _get_phrase_index() if stems <= text_stems
    ]
    matched = [stems for stems, _, _ in matches]
    unknown = text_stems.difference(map(_stem, tokenize_text(FILLER_WORDS)), *matched)
    needs = (
        need
        for stems, need, is_symptom in matches
        if not (is_symptom and unknown) and not any(stems < other for other in matched)
    )
    return list(dict.fromkeys(needs))


def _stem(word: str) -> str:
    """Strip common endings, so that « épuisé », « épuisées » and « épuiser » have the same stem."""
    return re.sub(r"(?<=\w{3})(er|e*[sx]?)$", "", word[:50], count=1)


def _correct_spelling(word: str) -> str:
    """Correct a typo. Short words are left alone as they are too similar: « peux » is not « peur »."""
    is_right = len(word) < 5 or word in _get_vocabulary() or is_french_word(word)
    return word if is_right else find_closest_word(word, _get_vocabulary()) or word


@cache
def _get_phrase_index() -> list[tuple[frozenset[str], Need, bool]]:
    """Return (word stems, need, whether it is a symptom) for every search phrase."""
    return [
        (frozenset(map(_stem, tokenize_text(phrase))), need, is_symptom)
        for need in NEEDS_BY_CODE.values()
        for phrases, is_symptom in ((need.phrases, False), (need.symptoms, True))
        for phrase in filter(None, phrases.split(","))
    ]


@cache
def _get_vocabulary() -> dict[str, int]:
    return {
        word: 1
        for need in NEEDS_BY_CODE.values()
        for word in tokenize_text(f"{need.phrases} {need.symptoms}")
    }
