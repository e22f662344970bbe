"""Detection of a column's type from its heading.

Whole words are matched, ignoring accents and case. Every word must be on the allow-list.
"""

from itertools import pairwise

from django.db.models import TextChoices

from association.records.names import normalize_for_search


def make_word_set(text: str) -> frozenset[str]:
    return frozenset(text.split())


class Measure(TextChoices):
    """The types of numeric column. The uploader may reassign a column from one to another."""

    CASES = "cases", "Dossiers"
    FIRST = "first_presentations", "Premières présentations"
    NEW = "new_patients", "Nouveaux patients"
    RECORDED = "recorded", "Dossiers enregistrés sans discussion"
    DISCUSSED = "discussed", "Dossiers discutés"
    PHYSICIANS = "physicians", "Médecins présents"
    MEAN_PHYSICIANS = "mean_physicians", "Médecins présents, en moyenne par séance"
    MEETINGS = "meetings", "Séances tenues"


DATE, UNTIL, BOARD, PLACE, HELD, QUORUM, TOTAL, IGNORED_COLUMN = (
    "date",
    "until",
    "board",
    "place",
    "held",
    "quorum",
    "total",
    "aside",
)

COUNTING_WORDS = {"nb", "nbr", "nbre", "nombre", "total", "somme", "nouveau", "nouveaux"}
#: A heading gets the first column type that has one of its words.
COLUMN_KEYWORDS = (
    (IGNORED_COLUMN, "heure horaire modalite visio annee mois semaine"),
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
        *COUNTING_WORDS,
        *MEETINGS,
        *SINGULARS,
        *FILLERS.split(),
        *(word for _, words in COLUMN_KEYWORDS for word in words.split()),
    }
)

FORBIDDEN_WORDS = make_word_set(
    """prenom prenoms patronyme naissance ddn ne nee age sexe civilite nir nss secu ins ipp iep nda adresse
    domicile commune cp tel telephone mail email deces diagnostic cim10 cim adicap histologie tnm stade
    traitement avis proposition conclusion commentaire commentaires observation observations referent identite
    initiales
    """
)
WORDS_ALLOWED_AFTER_NOM = {"rcp", "reunion", "etablissement", "site", "3c", "centre"}
ARTICLES = {"de", "d", "du", "des", "la", "le", "l"}


def find_forbidden_word(text: str) -> str:
    """Return the first deny-listed word that suggests patient data in a text, or ""."""
    words = [word for word in normalize_for_search(text).split() if word not in ARTICLES]
    for word, after in pairwise([*words, ""]):
        if word in FORBIDDEN_WORDS or (word == "nom" and after not in WORDS_ALLOWED_AFTER_NOM):
            return word
    for before, word in pairwise(["", *words]):
        if word in ("patient", "patients") and before not in COUNTING_WORDS:
            return word
    return ""


def detect_column_type(heading: str) -> str | None:
    """Return a Measure or another column type (DATE, BOARD…), or None if the heading is not allowed."""
    words = set(normalize_for_search(heading).split())
    if not words <= WORDS or find_forbidden_word(heading) or ("non" in words and "oui" not in words):
        return None
    if words in ({"du"}, {"seance"}):
        return DATE
    column_type = next(
        (column_type for column_type, keywords in COLUMN_KEYWORDS if words & make_word_set(keywords)), None
    )
    if (
        column_type in (None, BOARD, TOTAL)
        and words & MEETINGS
        and words & (COUNTING_WORDS | {"seances", "reunions"})
    ):
        return Measure.MEETINGS
    if column_type in (None, BOARD, TOTAL) and words & SINGULARS:  # Without « nombre », it is a case number.
        return Measure.CASES if words & COUNTING_WORDS else None
    if column_type == Measure.PHYSICIANS and words & {"moyen", "moyenne"}:
        return Measure.MEAN_PHYSICIANS
    if column_type == Measure.CASES and words & {"moyen", "moyenne"}:
        return None
    return column_type
