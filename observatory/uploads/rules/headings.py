"""Detection of a column's type from its heading.

Whole words are matched, ignoring accents and case. Every word must be on the allow-list.
"""

from django.db.models import TextChoices

from association.records.names import normalize_for_search
from observatory.uploads.rules.patient_data_words import COUNTING_WORDS, find_forbidden_word, make_word_set


class ColumnMeasure(TextChoices):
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

#: A heading gets the first column type that has one of its words.
COLUMN_KEYWORDS = (
    (IGNORED_COLUMN, "heure horaire modalite visio annee mois semaine"),
    (UNTIL, "fin au"),
    (DATE, "date jour debut"),
    (QUORUM, "quorum"),
    (ColumnMeasure.PHYSICIANS, "medecin medecins praticiens participants"),
    (ColumnMeasure.NEW, "nouveau nouveaux"),
    (ColumnMeasure.FIRST, "premiere premieres 1ere 1eres 1re 1res"),
    (ColumnMeasure.RECORDED, "enregistres enregistrees standard standards simple simples"),
    (ColumnMeasure.DISCUSSED, "discutes discutees"),
    (ColumnMeasure.CASES, "dossiers fiches patients inscrits presentations"),
    (HELD, "tenue realisee statut"),
    (PLACE, "3c etablissement site finess centre lieu localisation specialite organe departement"),
    (BOARD, "rcp reunion etiquettes"),
    (TOTAL, "total"),
)
SINGULAR_CASE_WORDS = {"dossier", "fiche", "patient", "cas"}
MEETING_WORDS = {"reunion", "reunions", "seance", "seances", "rcp"}
FILLER_WORDS = """de d des du la le les l en par a dont nom code libelle intitule periode general lignes
    atteint respecte presents presentes presentees examines examinees passes vus cas presentation soumission
    soumissions moyen moyenne tenues realisees organisateur oui non o n concertation pluridisciplinaire"""
HEADING_WORDS = frozenset(
    {
        *COUNTING_WORDS,
        *MEETING_WORDS,
        *SINGULAR_CASE_WORDS,
        *FILLER_WORDS.split(),
        *(word for _, words in COLUMN_KEYWORDS for word in words.split()),
    }
)


def detect_column_type(heading: str) -> str | None:
    """Return a ColumnMeasure or another column type (DATE, BOARD…), or None if the heading is not allowed."""
    words = set(normalize_for_search(heading).split())
    if not words <= HEADING_WORDS or find_forbidden_word(heading) or ("non" in words and "oui" not in words):
        return None
    if words in ({"du"}, {"seance"}):
        return DATE
    column_type = next(
        (column_type for column_type, keywords in COLUMN_KEYWORDS if words & make_word_set(keywords)), None
    )
    if (
        column_type in (None, BOARD, TOTAL)
        and words & MEETING_WORDS
        and words & (COUNTING_WORDS | {"seances", "reunions"})
    ):
        return ColumnMeasure.MEETINGS
    if (
        column_type in (None, BOARD, TOTAL) and words & SINGULAR_CASE_WORDS
    ):  # Without « nombre », it is a case number.
        return ColumnMeasure.CASES if words & COUNTING_WORDS else None
    if column_type == ColumnMeasure.PHYSICIANS and words & {"moyen", "moyenne"}:
        return ColumnMeasure.MEAN_PHYSICIANS
    if column_type == ColumnMeasure.CASES and words & {"moyen", "moyenne"}:
        return None
    return column_type
