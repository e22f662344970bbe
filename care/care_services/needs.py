"""What patients and relatives ask for, in their own words, and which services answer it."""

import re
from dataclasses import dataclass
from functools import cache

from care.care_services.kinds import HOME_CARE, TRIAL
from cms.search.french_words import is_french
from cms.search.words import nearest, words_of


@dataclass(frozen=True)
class Need:
    """phrases: parted by commas; one is meant where all its words are typed, in any order.

    cares, kinds: the codes of the supportive cares and of the kinds that answer it. advice: read before any
    list. everyday: among those proposed to somebody who has typed nothing. call: the number to
    call now, which is shown before everything, in the search of the site too.
    """

    code: str
    label: str
    phrases: str
    cares: tuple = ()
    kinds: tuple = ()
    advice: str = ""
    everyday: bool = True
    call: str = ""


CHEMOTHERAPY_AT_HOME = "chimio-domicile"
# fmt: off
NEEDS = {need.code: need for need in (
    Need(
        "parler", "Parler à quelqu’un",
        "parler, écoute, psy, psychologue, psychologique, psychiatre, moral, déprime, dépression, triste, "
        "angoisse, anxiété, anxieux, stress, peur, pleure, seul, solitude, craque, dormir, dors, "
        "sicologue, psicologue, insomnie, sommeil",
        ("psychologique", "groupe-parole"),
    ),
    Need(
        "fatigue", "Être moins fatigué",
        "fatigue, épuisé, épuisement, crevé, énergie, plus force, à plat",
        ("activite-physique", "hygiene-de-vie"),
        advice="Bouger un peu, en étant accompagné, aide contre la fatigue. Parlez-en aussi à votre "
        "médecin\u00a0: elle a parfois une cause qui se soigne.",
    ),
    Need(
        "douleur", "Soulager une douleur",
        "douleur, douloureux, ai mal, souffre, antalgique, morphine, hypnose, mal aux, mal au dos, mal "
        "ventre, mal tête",
        ("douleur", "hypnoanalgesie", "analgesie-intrathecale"),
    ),
    Need(
        "manger", "Mieux manger",
        "manger, appétit, nutrition, nutritionniste, diététique, diététicienne, diététicien, alimentation, "
        "poids, maigri, grossi, goût, repas",
        ("dietetique-nutrition",),
    ),
    Need(
        "bouger", "Bouger",
        "bouger, sport, activité physique, apa, gym, marche, yoga, piscine, muscle",
        ("activite-physique",),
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
        "droits, démarches, papiers, sociale, mdph, ald, indemnités, transport, taxi, logement",
        ("social",),
    ),
    Need(
        "quotidien", "Enfants, ménage, courses",
        "crèche, garde, nounou, baby sitter, ménage, courses, aide domicile, aide ménagère, auxiliaire vie",
        ("social", "acces-domicile"),
        advice="Une assistante sociale sait à quelles aides vous avez droit pour la garde des enfants et la "
        "maison.",
    ),
    Need(
        "travail", "Travailler",
        "travail, travailler, emploi, employeur, patron, boulot, chômage, mi temps, reconversion",
        ("reprise-emploi", "social"),
    ),
    Need(
        "proches", "Aider un proche",
        "proche, aidant, mon mari, ma femme, conjoint, ma mère, mon père, deuil, répit, parler enfants, "
        "annoncer enfants",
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
        everyday=False,
    ),
    Need("tabac", "Arrêter le tabac ou l’alcool", "tabac, fumer, cigarette, alcool", ("hygiene-de-vie",),
         everyday=False),
    Need("creer", "Créer", "art, peinture, dessin, musique, écriture", ("art-therapie",), everyday=False),
    Need("palliatifs", "Soins palliatifs", "palliatif, fin vie", ("soins-palliatifs",), everyday=False),
    Need(
        "heredite", "Savoir si c’est héréditaire",
        "héréditaire, hérédité, génétique, oncogénétique, brca, lynch, cancers famille",
        kinds=("genetique",), everyday=False,
    ),
    Need(
        "second-avis", "Demander un autre avis", "avis, recours, rare, spécialiste",
        kinds=("recours",), everyday=False,
    ),
    Need(
        "essai", "Participer à un essai", "essai, recherche clinique, nouveau traitement, expérimental",
        kinds=(TRIAL,), everyday=False,
    ),
    Need(
        "apprendre", "Gérer son traitement", "éducation, etp, atelier, comprimés",
        kinds=("education",), everyday=False,
    ),
    Need(
        "effets", "Supporter les traitements",
        "nausées, vomir, aphtes, diarrhée, constipation, fourmis, fourmillements, gros bras, lymphœdème, "
        "bouffées chaleur, effets secondaires",
        ("dietetique-nutrition",), ("education",),
        advice="Ces effets se soulagent\u00a0: dites-les à l’équipe qui vous soigne, sans attendre le "
        "prochain rendez-vous.",
        everyday=False,
    ),
    Need(
        "detresse", "Être aidé tout de suite",
        "suicide, suicider, suicidaire, mourir, en finir, idées noires, plus vivre, me tuer",
        ("psychologique",),
        advice="Si vous pensez à mourir, appelez le 3114 maintenant\u00a0: on vous répond jour et nuit, "
        "et c’est gratuit.",
        everyday=False, call="3114",
    ),
    Need(
        "urgence", "Une urgence",
        "urgence, urgent, fièvre, saigne, saignement, respirer, malaise, vomis, vomissements, "
        "température, ai 38, ai 39, ai 40",
        advice="Fièvre, saignement, gêne pour respirer, vomissements\u00a0: appelez sans attendre "
        "l’équipe qui vous soigne, ou le 15.",
        everyday=False, call="15",
    ),
)}
# fmt: on


def needs_in(text):
    """The Needs that a text speaks of, in the order of NEEDS. A word that exists is never corrected.

    A phrase within a longer one that is meant does not count: « parler aux enfants » is not « parler ».
    """
    typed = {_stem(_corrected(word)) for word in words_of(text)}
    meant = [(stems, need) for stems, need in _phrases() if stems <= typed]
    kept = [need for stems, need in meant if not any(stems < other for other, _ in meant)]
    return list(dict.fromkeys(kept))


def _stem(word):
    """The same for « épuisé », « épuisées » and « épuiser »."""
    return re.sub(r"(?<=\w{3})(er|e*[sx]?)$", "", word[:50], count=1)


def _corrected(word):
    """Short words are too like one another: « peux » is not « peur »."""
    is_right = len(word) < 5 or word in _vocabulary() or is_french(word)
    return word if is_right else nearest(word, _vocabulary()) or word


@cache
def _phrases():
    return [
        (frozenset(map(_stem, words_of(phrase))), need)
        for need in NEEDS.values()
        for phrase in need.phrases.split(",")
    ]


@cache
def _vocabulary():
    return {word: 1 for need in NEEDS.values() for word in words_of(need.phrases)}
