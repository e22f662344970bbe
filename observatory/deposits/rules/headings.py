"""What a column is, from its heading: whole words, without accents or case, all of them known."""

from itertools import pairwise

from django.db.models import TextChoices

from association.records.names import folded


def words_of(text):
    return frozenset(text.split())


class Measure(TextChoices):
    """The columns of numbers, which whoever deposits may exchange."""

    CASES = "cases", "Dossiers"
    FIRST = "first_presentations", "Premières présentations"
    NEW = "new_patients", "Nouveaux patients"
    RECORDED = "recorded", "Dossiers enregistrés sans discussion"
    DISCUSSED = "discussed", "Dossiers discutés"
    PHYSICIANS = "physicians", "Médecins présents"
    MEAN_PHYSICIANS = "mean_physicians", "Médecins présents, en moyenne par séance"
    MEETINGS = "meetings", "Séances tenues"


DATE, UNTIL, BOARD, PLACE, HELD, QUORUM, TOTAL, ASIDE = (
    "date",
    "until",
    "board",
    "place",
    "held",
    "quorum",
    "total",
    "aside",
)

COUNTING = {"nb", "nbr", "nbre", "nombre", "total", "somme", "nouveau", "nouveaux"}
#: The first meaning of which the heading has a word is its own.
MEANINGS = (
    (ASIDE, "heure horaire modalite visio annee mois semaine"),
    (UNTIL, "fin au"),
    (DATE, "date jour debut"),
    (QUORUM, "quorum"),
    (Measure.PHYSICIANS, "medecin medecins praticiens participants"),
    (Measure.NEW, "nouveau nouveaux"),
    (Measure.FIRST, "premiere premieres 1ere 1eres 1re 1res"),
    (Measure.RECORDED, "enregistres enregistrees standard standards simple simples"),
    (Measure.DISCUSSED, "discutes discutees"),
    (Measure.CASES, "dossiers fiches patients inscrits presentations"),
    (HELD, "tenue realisee statut"),
    (PLACE, "3c etablissement site finess centre lieu localisation specialite organe departement"),
    (BOARD, "rcp reunion etiquettes"),
    (TOTAL, "total"),
)
SINGULARS = {"dossier", "fiche", "patient", "cas"}
MEETINGS = {"reunion", "reunions", "seance", "seances", "rcp"}
FILLERS = """de d des du la le les l en par a dont nom code libelle intitule periode general lignes atteint
    respecte presents presentes presentees examines examinees passes vus cas presentation soumission
    soumissions moyen moyenne tenues realisees organisateur oui non o n concertation pluridisciplinaire"""
WORDS = frozenset(
    {
        *COUNTING,
        *MEETINGS,
        *SINGULARS,
        *FILLERS.split(),
        *(word for _, words in MEANINGS for word in words.split()),
    }
)

FORBIDDEN = words_of(
    """prenom prenoms patronyme naissance ddn ne nee age sexe civilite nir nss secu ins ipp iep nda adresse
    domicile commune cp tel telephone mail email deces diagnostic cim10 cim adicap histologie tnm stade
    traitement avis proposition conclusion commentaire commentaires observation observations referent identite
    initiales
    """
)
NAMED = {"rcp", "reunion", "etablissement", "site", "3c", "centre"}
ARTICLES = {"de", "d", "du", "des", "la", "le", "l"}


def forbidden_word(text):
    """The word of our own list by which a text speaks of patients; empty where it has none."""
    words = [word for word in folded(text).split() if word not in ARTICLES]
    for word, after in pairwise([*words, ""]):
        if word in FORBIDDEN or (word == "nom" and after not in NAMED):
            return word
    for before, word in pairwise(["", *words]):
        if word in ("patient", "patients") and before not in COUNTING:
            return word
    return ""


def meaning_of(heading):
    """A Measure or one of the other kinds of columns; None for a heading that is not allowed."""
    words = set(folded(heading).split())
    if not words <= WORDS or forbidden_word(heading) or ("non" in words and "oui" not in words):
        return None
    if words in ({"du"}, {"seance"}):
        return DATE
    meaning = next((meaning for meaning, signs in MEANINGS if words & words_of(signs)), None)
    if meaning in (None, BOARD, TOTAL) and words & MEETINGS and words & (COUNTING | {"seances", "reunions"}):
        return Measure.MEETINGS
    if meaning in (None, BOARD, TOTAL) and words & SINGULARS:  # without « nombre », the number of a file
        return Measure.CASES if words & COUNTING else None
    if meaning == Measure.PHYSICIANS and words & {"moyen", "moyenne"}:
        return Measure.MEAN_PHYSICIANS
    if meaning == Measure.CASES and words & {"moyen", "moyenne"}:
        return None
    return meaning
